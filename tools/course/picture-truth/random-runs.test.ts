/** In runs with random faults from the menus, the picture agrees with an independent reading of the raw state. */
import { expect } from 'vitest';
import type { Protocol } from '../../../src/engine/protocol.ts';
import { workloadOf } from '../../../src/playback/lab/workload.ts';
import { openScenario } from '../../../src/playback/player/scenario.ts';
import { allProtocols } from '../../../src/protocols/index.ts';
import { act, advance, latest, type Run } from '../../../src/simulator/drivers/run.ts';
import { userActionsOf, writeUserActions } from '../../../src/simulator/timeline/user-actions.ts';
import { diceOf, pick } from '../../testing/dice.ts';
import { offersIn } from '../../testing/menu-offers.ts';
import { randomOffer } from '../../testing/random-faults.ts';
import { testRandomRuns } from '../../testing/random-runs.ts';
import { generals } from './generals.ts';
import { logReaders } from './logs.ts';
import { messages } from './messages.ts';
import { paxos } from './paxos.ts';
import { pictureAt } from './picture.ts';
import type { Reader } from './reader.ts';
import { register } from './registers.ts';
import { twoPhaseCommit } from './two-phase-commit.ts';

const READERS: Readonly<Record<string, Reader>> = {
  ...logReaders,
  paxos,
  register,
  'two-phases': register,
  'two-phase-commit': twoPhaseCommit,
  generals,
  signed: generals,
};

/** These change what the words of a protocol's paper mean, such as "committed". */
const BEYOND_THE_MODEL = /switch|disk|forge|alter/;

function faultyRun(
  protocol: Protocol,
  seed: number,
): { readonly run: Run; readonly linkTo: (index: number) => string } {
  const below = diceOf(seed, protocol.id);
  const scenario = seed % 2 === 1 ? protocol.scenarios[0]! : pick(protocol.scenarios, below);
  const { run, start } = openScenario(protocol, scenario);
  const workload = workloadOf(protocol);
  if (latest(run).world.held) act(run, { kind: 'hold', held: false });
  // A protocol that decides once is done after a few dozen events.
  const pace = protocol.commitment ? 70 : 12;
  for (let left = 3 + below(6); left > 0; left--) {
    advance(run, Infinity, below(pace), workload);
    const offers = offersIn(run, below).filter(
      ({ family, action }) => !BEYOND_THE_MODEL.test(`${family} ${action.kind}`),
    );
    act(run, randomOffer(offers, below).action);
  }
  advance(run, Infinity, 150, workload);
  const linkTo = (index: number): string => {
    const actions = userActionsOf(run.branch, start).filter(({ after }) => after < index);
    return `#/lab/${protocol.id}/${scenario.id}?do=${writeUserActions(latest(run).world.setup.cluster, actions)}&at=${index}`;
  };
  return { run, linkTo };
}

for (const protocol of Object.values(await allProtocols())) {
  const reader = READERS[protocol.id];
  const counts = !reader
    ? { all: 10, quick: 1 }
    : protocol.commitment
      ? { all: 63, quick: 3, batch: 20 }
      : { all: 206, quick: 6, batch: 100 };
  testRandomRuns(`the picture of ${protocol.id} is true`, counts, ({ first, last }) => {
    const checked = new Set<string>();
    const failures = new Map<string, string>();
    for (let seed = first; seed <= last; seed++) {
      const { run, linkTo } = faultyRun(protocol, seed);
      const { moments } = run.branch;
      let now = 0;
      const readers = [messages, ...(reader && latest(run).world.off.length === 0 ? [reader] : [])].map(
        (start) =>
          start((statement, holds, where) => {
            checked.add(statement);
            if (!holds && !failures.has(statement))
              failures.set(statement, `${where}, in run ${seed}: ${linkTo(now)}`);
          }),
      );
      for (; now < moments.length; now++) {
        const picture = pictureAt(run, now);
        for (const read of readers) read(moments[now]!, picture, moments[Math.max(0, now - 1)]!.world);
      }
    }
    expect(Object.fromEntries(failures)).toEqual({});
    // An adapter that finds nothing in the picture must not pass.
    expect(checked.size).toBeGreaterThan(protocol.commitment && reader ? 9 : reader ? 5 : 0);
  });
}
