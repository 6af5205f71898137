/** Runs in virtual time, long enough for failure detection: single links are cut in one or both directions, and messages are lost. */
import { expect } from 'vitest';
import { RUNS, testRandomRuns } from '../../../tools/testing/random-runs.ts';
import { mixedOptions } from '../../features/checker/logic/models.ts';
import { act, advance, latest, startRun } from '../../simulator/drivers/run.ts';
import { setupOf } from '../../simulator/drivers/setup.ts';
import { roll } from '../../engine/random.ts';
import { groups } from './groups.ts';
import { type Member, membersOf, waiting } from './properties.ts';

/** A process that rejoins counts as a new member, so only its deliveries since then are compared. */
const deliveredBy = ({ state: { log } }: Member): string[] =>
  log
    .slice(log.findLastIndex(({ view }) => view.n === 0) + 1)
    .filter(({ isView }) => !isView)
    .map(({ text }) => text);

function troubledRun(seed: number) {
  const setup = setupOf(groups, {
    nodes: { member: 2 + (seed % 4) },
    seed,
    options: mixedOptions(groups, seed),
    network: { loss: 0.3 * roll(seed, 99), duplication: 0.05, latencyMax: seed % 5 === 0 ? 150 : 30 },
  });
  const run = startRun(groups, setup);
  const members = (): readonly Member[] => membersOf(latest(run).world);
  const wait = (ms: number): void => void advance(run, latest(run).world.now + ms);
  const sent: { readonly by: string; readonly text: string; readonly causes: readonly string[] }[] = [];
  for (let n = 0; n < 40; n++) {
    const [one, other] = members().toSorted(
      (a, b) => roll(seed, n, a.id.charCodeAt(1)) - roll(seed, n, b.id.charCodeAt(1)),
    ) as [Member, Member];
    const { id: node } = one;
    const chance = roll(seed, n, 1);
    if (!one.up) act(run, { kind: 'restart', node });
    else if (chance < 0.15) act(run, { kind: 'cut', links: [[node, other.id]] });
    else if (chance < 0.3)
      act(run, {
        kind: 'cut',
        links: [
          [node, other.id],
          [other.id, node],
        ],
      });
    else if (chance < 0.42) act(run, { kind: 'heal' });
    else if (chance < 0.55 && seed % 3 === 0) act(run, { kind: 'crash', node });
    else if (!one.state.closed) {
      const own = sent.filter(({ by }) => by === node).map(({ text }) => text);
      sent.push({
        by: node,
        text: `m${n}`,
        causes: setup.options.order === 'sender' ? own : [...own, ...deliveredBy(one)],
      });
      act(run, { kind: 'command', node, command: `m${n}` });
    }
    wait(200 * roll(seed, n, 2) ** 2);
  }
  act(run, { kind: 'heal' });
  act(run, { kind: 'network', ...groups.network });
  for (const { id: node, up } of members()) if (!up) act(run, { kind: 'restart', node });
  wait(2000);
  return { ...latest(run), sent };
}

testRandomRuns(
  'reunites and delivers every multicast once and in order',
  RUNS.liveness,
  ({ first, last }) => {
    let rejoined = 0;
    for (let seed = first; seed <= last; seed++) {
      const { world, broken, sent } = troubledRun(seed);
      expect([broken, waiting(world)], `seed ${seed}`).toEqual([[], []]);
      const survivors = membersOf(world).filter(({ state }) => state.log.every(({ view }) => view.n > 0));
      if (survivors.length < world.nodes.length) rejoined += 1;
      for (const member of membersOf(world)) {
        const delivered = deliveredBy(member);
        expect(delivered, `seed ${seed}`).toEqual([...new Set(delivered)]);
        const wrong = sent.filter(({ by, text, causes }) =>
          delivered.includes(text)
            ? causes.some((cause) => delivered.indexOf(cause) > delivered.indexOf(text))
            : survivors.includes(member) && survivors.some(({ id }) => id === by),
        );
        expect(wrong, `seed ${seed}, ${member.id}`).toEqual([]);
      }
    }
    expect(rejoined).toBeGreaterThanOrEqual((last - first) / 4);
  },
);
