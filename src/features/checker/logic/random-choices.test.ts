/** A rule's random choice is a way in which runs differ, so a search must vary it or say that it did not. */
import { expect, it } from 'vitest';
import { defineProtocol, type Kind, rulesFor, set, start } from '../../../api/index.ts';
import { latest } from '../../../simulator/drivers/run.ts';
import type { Protocol } from '../../../engine/protocol.ts';
import { openRun } from '../../../playback/lab/open-run.ts';
import { benOr } from '../../../protocols/consensus/ben-or.ts';
import { DEFAULT_BOUNDS } from './exhaustive/bounds.ts';
import { scopeOf, withChoicesFixed } from './report.ts';
import { type Search, searching, type Start } from './search.ts';

type State = { value: number | null };
const { onBoot, onTimer } = rulesFor<State, { type: string }>();
const about = { says: 'Decide by flipping a coin.', cite: 'None' };

/** Two servers decide by independent coins, which agree under the scenario's seed. */
function coins(when: string): Protocol {
  const flip = (c: { roll(key: number): number }) => [set<State>({ value: c.roll(5) < 0.5 ? 0 : 1 })];
  const server: Kind<State, { type: string }> = {
    letter: 'S',
    initial: () => ({ value: null }),
    durable: () => ['value'],
    timers: () => ({ flip: 10 }),
    rules: {
      boot: onBoot({
        ...about,
        then: (c) => (when !== 'boot' ? [start('flip')] : c.self.value === null ? flip(c) : []),
      }),
      flip: onTimer('flip', { ...about, then: flip }),
    },
  };
  return defineProtocol({
    id: 'coins',
    title: 'Coins',
    cite: 'None',
    kinds: { server },
    scenarios: [{ id: 'post', title: 'Two servers', says: 'Each flips a coin.', nodes: { server: 2 } }],
    properties: {
      AGREE: {
        name: 'Agreement',
        says: 'No two servers decide differently.',
        violation: ({ nodes }) =>
          new Set(nodes.flatMap(({ state }) => state.value ?? [])).size > 1 ? 'They disagree.' : undefined,
      },
    },
  });
}

const START = { scenario: 'post', seed: 1, options: '', userActions: '' };

function search(protocol: Protocol, changes: Partial<Search>) {
  const open = (from: Start) => openRun(protocol, { protocol: protocol.id, ...from }).run;
  const settings: Search = {
    protocol: protocol.id,
    start: START,
    off: [],
    seek: [],
    search: 'random',
    elsewhere: false,
    bounds: DEFAULT_BOUNDS,
    seed: 1,
    seconds: 1,
    states: 10_000,
    share: { index: 0, of: 1 },
    ...changes,
  };
  let time = 0;
  const steps = searching(protocol, settings, open, [], () => (time += 2));
  let step = steps.next();
  while (!step.done) step = steps.next();
  return { ...step.value, open, scope: new Map(scopeOf(protocol, step.value.progress)[0]!.rows) };
}

it.each(['timer', 'boot'])('random runs vary a coin at %s, and the link replays it', (when) => {
  const { found, open } = search(coins(when), {});
  expect(found!.start.seed).not.toBe(1);
  expect(latest(open(found!.start)).broken).toMatchObject([{ property: 'AGREE' }]);
});

it.each(['timer', 'boot'])('exhaustive search says that it did not vary a coin at %s', (when) => {
  const { ending, scope, progress } = search(coins(when), { search: 'exhaustive', seconds: 100 });
  expect(ending).toBe('exhausted');
  expect(scope.get('Not explored')).toContain('other outcomes of random choices');
  expect(withChoicesFixed(progress)).toContain('one outcome');
});

it.each([{ keepsSeed: true }, { start: { ...START, userActions: '0.0.fire.S1.flip' } }])(
  'random runs that must keep their seed say so: %j',
  (changes) => {
    const { found, scope } = search(coins('timer'), changes);
    expect(found).toBeUndefined();
    expect(scope.get('Not explored')).toContain('other outcomes of random choices');
  },
);

it('varies the coin of Ben-Or, and does not mention one that is switched off', () => {
  const choicesIn = (scenario: string) =>
    search(benOr, { start: { ...START, scenario }, seconds: 0.4 }).progress.explored.random!.randomChoices;
  expect([choicesIn('coin'), choicesIn('post')]).toEqual(['varied', undefined]);
});
