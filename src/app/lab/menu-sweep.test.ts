/** Whatever a lab's menus offer can be done, and the run that follows can be played, drawn and explained. */
import { describe, expect, it } from 'vitest';
import { diceOf, type Dice, pick } from '../../../tools/testing/dice.ts';
import { type Offer, offersIn } from '../../../tools/testing/menu-offers.ts';
import { advanceSome, randomOffer } from '../../../tools/testing/random-faults.ts';
import {
  type NamedSetup,
  randomSetup,
  setupChoicesOf,
  submitSetup,
} from '../../../tools/testing/random-setup.ts';
import { markupAt, wordsOfEvents, wordsOfExplanations } from '../../../tools/testing/show-run.tsx';
import type { Protocol } from '../../engine/protocol.ts';
import { workloadOf } from '../../playback/lab/workload.ts';
import { allProtocols } from '../../protocols/index.ts';
import { act, advance, forkRun, latest } from '../../simulator/drivers/run.ts';
import { userActionsOf, writeUserActions } from '../../simulator/timeline/user-actions.ts';
import { completeViewModel } from '../../views/shared/drawing/complete-view-model.ts';
import { loadWithFigure } from '../course/loaded-lesson.ts';
import { preloadLazyParts } from '../../views/ui/lazy.tsx';

const protocols = await allProtocols();
for (const { id, viewModel } of Object.values(protocols))
  await Promise.all([loadWithFigure(id), completeViewModel(viewModel)]);
await preloadLazyParts();

const SEED = Number(process.env.PARLEY_SWEEP_SEED ?? 1);
const ACTIONS_PER_RUN = 5;
/** The most runs that may be added in order to reach items that are rarely on offer. */
const EXTRA_RUNS = 200;
/** PBFT has a null request, and Raft's pseudocode shows a vote that is null. */
const BROKEN_WORD = /undefined|NaN|\[object|(?!^null$)(?<!votedFor (?:is|←) )\bnull\b(?! request)/;
const BROKEN_TEXT = new RegExp(`.{0,80}(${BROKEN_WORD.source}).{0,40}`);

/** Makes runs that prefer the items not yet taken. `itemOf` says which offers count as the same item. */
function createSweep(protocol: Protocol, below: Dice, itemOf: (offer: Offer) => string) {
  /** Each item, with a way to take it at a moment that offered it. */
  const offered = new Map<string, () => Promise<void>>();
  const taken = new Set<string>();
  const workload = workloadOf(protocol);

  function nextOffer({ run, name }: NamedSetup, start: number): Offer {
    advanceSome(run, 80, below, workload);
    const [offers, { index }] = [offersIn(run, below), latest(run)];
    const fresh = offers.filter((offer) => !taken.has(itemOf(offer)));
    for (const offer of fresh)
      offered.set(itemOf(offer), () => playRun({ run: forkRun(run, index, 0), name }, start, offer));
    return randomOffer(fresh.length > 0 ? fresh : offers, below);
  }

  async function playRun({ run, name }: NamedSetup, start = latest(run).index, only?: Offer): Promise<void> {
    const { world } = latest(run);
    try {
      let index = start;
      for (let left = only ? 1 : ACTIONS_PER_RUN; left > 0; left--) {
        const offer = only ?? nextOffer({ run, name }, start);
        ({ index } = act(run, offer.action));
        taken.add(itemOf(offer));
      }
      advance(run, Infinity, 150, workload);
      const markup = await markupAt(run, index + below(latest(run).index - index + 1));
      expect(markup).toContain('data-node=');
      const shown = [
        markup,
        ...wordsOfEvents(run, start),
        ...wordsOfExplanations({ run, index, start, workload, hidden: protocol.viewModel.hidden }),
      ];
      expect(
        shown
          .filter((text) => BROKEN_WORD.test(text))
          .map((text) => BROKEN_TEXT.exec(text)![0])
          .join('\n'),
      ).toBe('');
    } catch (cause) {
      const actions = writeUserActions(world.setup.cluster, userActionsOf(run.branch, start));
      const link = `#/lab/${name}${name.includes('?') ? '&' : '?'}workload=on&do=${actions}`;
      throw new Error(`in ${link}`, { cause });
    }
  }

  const missing = (): readonly string[] => [...offered.keys()].filter((item) => !taken.has(item));
  /** Returns the items that were taken. */
  return async (setups: readonly (() => NamedSetup)[]): Promise<readonly string[]> => {
    for (const open of setups) await playRun(open());
    for (let i = 0; i < EXTRA_RUNS && missing().length > 0; i++) await playRun(setups[i % setups.length]!());
    for (const item of missing()) await offered.get(item)!();
    expect(missing(), 'offered, but never taken').toEqual([]);
    return [...taken].sort();
  };
}

it('takes every family of actions in Multi-Paxos', async () => {
  const protocol = protocols['multi-paxos']!;
  const sweep = createSweep(protocol, diceOf(1, protocol.id), ({ family }) => family);
  const families = await sweep([() => submitSetup(protocol, protocol.scenarios[0]!, {})]);
  expect(families.join(', ')).toMatchInlineSnapshot(
    `"bug, clock, command, crash, cut link, delay, deliver, disk, drop, drop link, duplicate, fire, fix, heal, heal link, isolate, network, partition, pause, reconnect, restart, resume, slow link, switch, turn"`,
  );
});

describe.each(Object.values(protocols))('the lab of $id', { tags: 'slow' }, (protocol) => {
  it('takes every item of its menus, and opens every scenario and every value in Setup', async () => {
    const below = diceOf(SEED, protocol.id);
    const { scenarios } = protocol;
    const byValue = new Map(
      scenarios
        .toReversed()
        .flatMap((scenario) =>
          setupChoicesOf(protocol, scenario).flatMap(([name, values]) =>
            values.map(
              (value) =>
                [`${name} ${value}`, () => submitSetup(protocol, scenario, { [name]: value })] as const,
            ),
          ),
        ),
    );
    const taken = await createSweep(
      protocol,
      below,
      ({ family, variant }) => `${family} ${variant}`,
    )([
      ...scenarios.map((scenario) => () => submitSetup(protocol, scenario, {})),
      ...byValue.values(),
      ...Array.from({ length: 10 }, () => () => randomSetup(protocol, pick(scenarios, below), below)),
    ]);
    expect(taken).toEqual(
      expect.arrayContaining([
        'cut link there',
        'network loss',
        ...Object.keys(protocol.switches).map((rule) => `switch ${rule}`),
      ]),
    );
  });
});
