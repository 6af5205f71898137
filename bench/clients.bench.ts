/** The engine's speed while three clients read and write one key, which is when judging their replies costs most. */
import { act, advance, latest, startRun } from '../src/simulator/drivers/run.ts';
import { setupOf } from '../src/simulator/drivers/setup.ts';
import type { Protocol } from '../src/engine/protocol.ts';
import { pbft } from '../src/protocols/pbft/pbft.ts';
import { raft } from '../src/protocols/raft/raft.ts';
import { register } from '../src/protocols/register/register.ts';
import { vr } from '../src/protocols/vr/vr.ts';
import { cpuSeconds, median, report } from './measure.ts';

/** As many as a lab's workload sends. */
const COMMANDS = 500;

function eventsPerSecond(protocol: Protocol): number {
  const run = startRun(
    protocol,
    setupOf(protocol, { nodes: { server: protocol.tolerates ? 4 : 3, client: 3 } }),
  );
  const seconds = cpuSeconds(() => {
    for (let n = 0; n < COMMANDS; n++) {
      act(run, { kind: 'command', node: `C${1 + (n % 3)}`, command: n % 2 === 0 ? `X=${n}` : 'X?' });
      if (n % 3 === 2) advance(run, latest(run).world.now + 250);
    }
  });
  if (latest(run).broken.length > 0) throw new Error('a property was violated while measuring');
  return latest(run).index / seconds;
}

report(
  [raft, vr, pbft, register].map((protocol) => ({
    figure: `events/s, ${protocol.title}`,
    ours: median(Array.from({ length: 7 }, () => eventsPerSecond(protocol)).slice(2)),
    unit: 'per CPU s',
  })),
);
