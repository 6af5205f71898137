import { describe, expect, it } from 'vitest';
import type { LinkFixture } from '../../../tools/release/fixtures.ts';
import { observe } from '../../../tools/release/observe.ts';
import {
  fixture,
  openLink,
  parsed,
  protocols,
  releases,
  releasesWith,
  routeOf,
  sourceOf,
  sourceWith,
  onOwnRun,
} from '../../../tools/release/test-support.ts';
import type { WhyFixture } from '../../../tools/release/why-links.ts';
import { answerTo } from '../../playback/explanation/answers/questions.ts';
import { addressOf, type LessonRoute } from '../links/open-lesson.ts';
import { namesMoment } from '../../playback/links/route.ts';
import { atOnce } from '../../simulator/drivers/replay.ts';
import { editionIn, plainId } from '../../course/lesson/ids/id.ts';
import type { Lesson } from '../../course/lesson/lesson.ts';
import type { LessonPlayer } from '../../playback/player/lesson-player.ts';
import type { ReleasedLesson } from '../../../tools/release/scripts.ts';
import { currentStop } from '../ids/redirects.ts';
import { isOnScript } from '../../../tools/testing/players.ts';
import { restoreLabLink } from '../links/lab-link.ts';

function byLesson(release: string) {
  const groups = new Map<string, LinkFixture[]>();
  for (const entry of fixture<LinkFixture[]>(release, 'lesson-links')) {
    const { lesson } = routeOf(entry[0]) as LessonRoute;
    groups.set(lesson, [...(groups.get(lesson) ?? []), entry]);
  }
  return [...groups];
}

function seenOn(lessonPlayer: LessonPlayer) {
  const { player, beside } = onOwnRun(lessonPlayer);
  const { current, runs } = player.store.getState();
  if (current !== 0) return [observe(player, player.task() && beside)];
  const seen = [observe(player, beside)];
  for (let i = 1; i < runs.length; i++) {
    player.goTo(i);
    seen.push(observe(player));
  }
  return seen;
}

const CORRECTED = 'was corrected after this link was made';

/** The links of 11bb933 whose moment a correction changed: a read of the two-phase write can now take a second round. */
const CHANGED_BY_CORRECTION = /^#\/lesson\/quorums-two-phases\/(now\?beat=1$|worst)/;

/** Miners did not relay in 45e823ff, so its runs differ from the first block on. */
function isChangedByRelaying(release: string, link: string): boolean {
  const route = routeOf(link);
  if (release !== '45e823ff') return false;
  if (route.page === 'lab') return route.protocol === 'nakamoto';
  const { lesson, step, stop } = route as LessonRoute;
  return lesson === 'nakamoto' && step !== 'names' && stop !== 'work';
}

/** A rewrite that keeps nothing of a lesson except its id. */
const stub = parsed('## New\n\nS1 crashes.\n=> crash S1\n');
const rewritten = sourceWith((lesson): Lesson => ({ ...stub, id: lesson.id }));

describe.each(releases.filter((release) => release !== '4cb0802'))('lesson links of %s', (release) => {
  describe.each([
    ['today', sourceWith()],
    ['after a complete rewrite', rewritten],
  ])('%s', (_, source) => {
    for (const [i, [id, links]] of byLesson(release).entries())
      it(
        `${id}: open the same moment, except for listed corrections, which show a notice`,
        { tags: i % (source === rewritten ? 12 : release === releases[0] ? 1 : 4) > 0 ? ['slow'] : [] },
        async () => {
          for (const [link, ...seen] of links.filter(([one]) => namesMoment(routeOf(one) as LessonRoute))) {
            const { lessonPlayer, warning } = await openLink(link, source);
            const { lesson, also } = routeOf(link) as LessonRoute;
            // The short link carries the changed what-if as a second branch.
            const isChanged =
              isChangedByRelaying(release, link) ||
              (release === '11bb933' &&
                (CHANGED_BY_CORRECTION.test(link) ||
                  (lesson === 'quorums-two-phases' && also?.startsWith('23.') === true)));
            if (!isChanged) expect(seenOn(lessonPlayer), link).toEqual(seen);
            if (isChanged || warning !== undefined) expect(warning, link).toContain(CORRECTED);
          }
        },
      );
  });
});

it.each(releases)(
  'a link without a query to any step of %s opens the current lesson, with no notice',
  async (release) => {
    for (const { id, steps } of fixture<ReleasedLesson[]>(release, 'scripts'))
      for (const step of steps) {
        const { lessonPlayer, warning } = await openLink(`#/lesson/${id}/${step.id}`);
        const [lesson, stepId, stop] = currentStop(id, step.id);
        const shown = lessonPlayer.lesson.steps[lessonPlayer.currentStop().step]!;
        expect([
          lessonPlayer.lesson.id,
          shown.id,
          shown.stops![lessonPlayer.currentStop().stopNumber],
          warning,
        ]).toEqual([lesson, stepId, stop ?? shown.stops![0], undefined]);
      }
  },
);

// Where the two releases disagree about the moment, 11bb933 takes precedence.
it.each(byLesson('4cb0802'))('links of 4cb0802 to %s open their step', async (lesson, links) => {
  for (const [link] of links) {
    const { step } = routeOf(link) as LessonRoute;
    const { lessonPlayer } = await openLink(link);
    const expected = editionIn(lessonPlayer.lesson.id)
      ? [lesson, step]
      : currentStop(lesson, step!).slice(0, 2);
    expect(
      [plainId(lessonPlayer.lesson.id), lessonPlayer.lesson.steps[lessonPlayer.currentStop().step]!.id],
      link,
    ).toEqual(expected);
  }
});

it.each(releases)('lab links of %s open the same moment', (release) => {
  const links = ['lab-links', 'setup-links', 'fault-links', 'by-hand-links']
    .filter((name) => releasesWith(name).includes(release))
    .flatMap((name) => fixture<LinkFixture[]>(release, name));
  const different = links.flatMap(([link, seen]) => {
    const route = routeOf(link);
    if (route.page !== 'lab') return [link];
    const { player, warnings } = atOnce(restoreLabLink(protocols[route.protocol]!, route));
    // In this run of Tangaroa, retries from before an election counted against the new leader.
    const isRecounted = release === '08e4688c' && route.protocol === 'tangaroa' && route.at === 229;
    const isFine =
      isChangedByRelaying(release, link) || isRecounted
        ? warnings.some((warning) => warning.includes(CORRECTED))
        : observe(player) === seen &&
          warnings.every((warning) => warning.includes(CORRECTED) || warning.includes('was set directly'));
    return isFine ? [] : [`${route.protocol}/${route.scenario}`];
  });
  // These scenarios changed between the two releases, and 11bb933 takes precedence.
  const superseded = release === '4cb0802' ? /^(paxos\/|raft\/figure-7$)/ : /^$/;
  expect(different.filter((scenario) => !superseded.test(scenario))).toEqual([]);
});

it.each(releasesWith('why-links'))(
  '“Why?” links of %s open their moment, and an answer that cites the same rule',
  async (release) => {
    for (const { link, seen, rule } of fixture<WhyFixture[]>(release, 'why-links')) {
      const route = routeOf(link);
      const { player, warnings } =
        route.page === 'lab'
          ? atOnce(restoreLabLink(protocols[route.protocol]!, route))
          : await openLink(link).then(({ lessonPlayer, warning }) => ({
              player: lessonPlayer.player,
              warnings: [warning],
            }));
      if (isChangedByRelaying(release, link)) {
        expect.soft(warnings.join(), link).toContain(CORRECTED);
        continue;
      }
      const { index, why = '' } = player.store.getState();
      const answer = answerTo(player.run(), index, why);
      // Up to 0.10.0, the answer about an entry of Tangaroa cited no rule.
      const added = player.protocol.id === 'tangaroa' && why.startsWith('entry.') ? 'CM.1' : undefined;
      expect
        .soft([observe(player), answer !== undefined, answer?.rule?.id], link)
        .toEqual([seen, true, rule ?? added]);
    }
  },
);

describe('a link to a lesson that has changed', () => {
  const link = '#/lesson/raft-log-repair/nap?beat=4&from=106&do=106.280.crash.S2&at=107';

  it('can be shared again from its edition', async () => {
    const { lessonPlayer } = await openLink(link, rewritten);
    expect(lessonPlayer.lesson.id).toBe('raft-log-repair.0.7.0');
    const again = await openLink(addressOf(lessonPlayer), rewritten);
    expect(seenOn(again.lessonPlayer)).toEqual(seenOn(lessonPlayer));
  });

  it('opens the current lesson with a notice where an earlier edition would not do', async () => {
    const { lessonPlayer, warning } = await openLink(link, rewritten, false);
    expect([lessonPlayer.lesson.id, isOnScript(lessonPlayer)]).toEqual(['raft-diverging-logs', true]);
    expect(warning).toContain('nearest moment');
  });

  it('opens the nearest moment and says so if the released script can no longer be played', async () => {
    const raft = protocols.raft!;
    const rules = Object.entries(raft.kinds).map(([name, kind]) => [name, { ...kind, rules: {} }] as const);
    const inert = { ...raft, kinds: Object.fromEntries(rules) };
    const { lessonPlayer, warning } = await openLink(link, {
      ...sourceOf(stub),
      protocol: () => Promise.resolve(inert),
    });
    expect(lessonPlayer.lesson.title).toBe('New');
    expect(warning).toContain('nearest moment');
  });
});

it.each(['all', 'works', 'crash', 'one-round'])('redirects consensus-problem/%s', async (step) => {
  const { lessonPlayer } = await openLink(`#/lesson/consensus-problem/${step}`);
  expect([lessonPlayer.lesson.id, lessonPlayer.lesson.steps[lessonPlayer.currentStop().step]!.id]).toEqual(
    currentStop('deciding-in-rounds', step).slice(0, 2),
  );
});
