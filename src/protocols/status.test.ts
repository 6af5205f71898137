/** A protocol's table, fault count and key events must not contradict its properties. */
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { act, advance, latest } from '../simulator/drivers/run.ts';
import type { Protocol } from '../engine/protocol.ts';
import { openScenario } from '../playback/player/scenario.ts';
import { allProtocols } from './index.ts';

const protocols = await allProtocols();

const moves = fc.array(
  fc.record({ kind: fc.constantFrom('toggle', 'toggle', 'turn', 'run', 'run'), n: fc.nat(30) }),
  { minLength: 2, maxLength: 8 },
);

function play(protocol: Protocol, choice: number, list: readonly { kind: string; n: number }[]) {
  const { run } = openScenario(protocol, protocol.scenarios[choice % protocol.scenarios.length]!);
  for (const { kind, n } of list) {
    const { nodes, byzantine } = latest(run).world;
    const { id: node, up } = nodes[n % nodes.length]!;
    if (kind === 'toggle') act(run, { kind: up ? 'crash' : 'restart', node });
    if (kind === 'turn' && protocol.viewModel.scenery === 'camp')
      act(run, { kind: 'turn', node, way: node in byzantine ? '' : 'says EAT' });
    if (kind === 'run') advance(run, Infinity, n);
  }
  advance(run, Infinity, 300);
  return run.branch.moments;
}

it.each(Object.values(protocols).filter(({ viewModel }) => 'heard' in viewModel))(
  'the table of $id reports only violations that the properties report',
  { tags: 'slow' },
  (protocol) => {
    fc.assert(
      fc.property(fc.nat(20), moves, (choice, list) => {
        const { world, history, broken } = play(protocol, choice, list).at(-1)!;
        const says = protocol.viewModel.received!(world, history)?.says ?? '';
        if (broken.length === 0) expect(says).not.toMatch(/disagree|violated|but every loyal/);
      }),
      { seed: 1, numRuns: 150 },
    );
  },
);

it.each(['generals', 'signed'])('%s blames crashes on generals, never on links', { tags: 'slow' }, (id) => {
  const protocol = protocols[id]!;
  fc.assert(
    fc.property(moves, (list) => {
      const { world, history } = play(protocol, 0, list).at(-1)!;
      const faulty = protocol.viewModel.faulty!(world, history).length;
      expect(protocol.viewModel.faultBound!(world, history)!.says).toMatch(
        new RegExp(`there (is|are) ${faulty || 'none'}( faulty generals?)?[.,]`),
      );
    }),
    { seed: 1, numRuns: 150 },
  );
});

it('marks a lieutenant that restarted as faulty in the table, the fault count and its key event', () => {
  const protocol = protocols.generals!;
  const { viewModel } = protocol;
  const { run } = openScenario(
    protocol,
    protocol.scenarios.find(({ id }) => id === 'loyal')!,
  );
  for (const kind of ['crash', 'restart'] as const) {
    act(run, { kind, node: 'L1' });
    advance(run, Infinity, 100);
  }
  const [was, { world, history, broken, action, fired }] = [run.branch.moments.at(-2)!, latest(run)];
  expect(broken).toEqual([]);
  expect(viewModel.faulty!(world, history)).toEqual(['L1']);
  expect(viewModel.received!(world, history)!.says).toMatch(
    /^Both loyal lieutenants decide ATTACK.* L1 failed earlier, so IC1 does not cover it\.$/,
  );
  expect(viewModel.faultBound!(world, history)!.says).toBe(
    '4 generals tolerate 1 traitor; there is 1 faulty general.',
  );
  const event = { before: was.world, after: world, action: action!, fired };
  const key = protocol.facts.keyEvent(event, history, was.history)!;
  expect(key).toEqual({ kind: 'decided while faulty', subject: 'L1', value: 'RETREAT' });
  expect(viewModel.keyEventText!(key, event, history, was.history)).toBe(
    'L1 decides RETREAT: faulty, so IC1 does not cover it.',
  );
});
