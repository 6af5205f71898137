/** What accepting an update does to each step of each release. */
import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { course } from '../../../tools/release/test-support.ts';
import { changesIn } from '../lectures/changes.ts';
import { emptyLecture, isFromLesson, newItem } from '../../course/lecture/lecture.ts';
import { parseLecture } from '../../course/lecture/parse.ts';
import { findStep } from '../../course/lecture/targets.ts';
import { currentQuestion } from '../ids/redirects.ts';
import { currentPlace, releasedOutlines } from '../editions/released-steps.ts';
import { outlineOf } from '../editions/step-outline.ts';
import { CURRENT_RELEASE } from '../../course/lesson/course/version.ts';
import { WITH_LECTURES } from '../editions/releases.ts';

/** The course still asks these, but a step or demonstration that keeps its subject no longer does. */
const DETACHED_QUESTIONS: readonly string[] = [
  'dead-or-slow/unknown-bound',
  'generals-camp/which-condition',
  'generals-signed/lone-relay',
  'generals-signed/unconfirmed',
  'linearizability/unfinished',
  'quorums-reading/skip',
  'raft-figure-8/safe',
  'raft-log-repair/extra',
  'raft-membership/hurry',
  'raft-membership/new',
  'raft-one-leader/conclude',
  'raft-reading/earlier',
  'raft-replication/own-disk',
  'two-machines/divided',
  'two-phase-commit-blocks/shard-down',
];

const outlines = new Map([...course].map(([id, lesson]) => [id, outlineOf(lesson)]));
const library = { ids: [...outlines.keys()], load: (id: string) => Promise.resolve(outlines.get(id)!) };
const asked = new Set([...outlines.values()].flatMap(({ steps }) => steps.flatMap(({ asks }) => asks)));

describe.each(WITH_LECTURES)('the steps of %s', async (release) => {
  const steps = await Promise.all(
    (await releasedOutlines('step', release)).map(async (then) => {
      const item = { ...newItem('step', then.id), release };
      const { lesson, index } = await findStep(currentPlace(item), library);
      const [change] = await changesIn({ ...emptyLecture(''), items: [item] }, library);
      return { then, now: lesson.steps[index]!, change };
    }),
  );

  it('lead to the step that now asks their question', () => {
    const astray = steps.filter(({ then, now }) =>
      then.asks
        .map(currentQuestion)
        .some((name) => asked.has(name) && !now.asks.includes(name) && !DETACHED_QUESTIONS.includes(name)),
    );
    expect(
      astray.map(({ then }) => then.id),
      'add these to MOVED_CONTENT in released-steps.ts',
    ).toEqual([]);
  });

  // Read the differences before you update this file: a step that now teaches something else needs a new id.
  it('have changed only as listed', () =>
    expect(
      steps
        .flatMap(({ then, change }) => {
          const place = change?.accepted!.target === then.id ? '' : ` -> ${change?.accepted!.target}`;
          return change ? `${then.id}${place}: ${change.says.replace(/^Since \S+ /, '')}\n` : [];
        })
        .join(''),
    ).toMatchFileSnapshot(`changes/since-${release}.txt`));
});

it('the ready-made lectures record this release, which has no snapshot yet', () => {
  const releases = readdirSync('lectures')
    .filter((name) => name.endsWith('.md'))
    .flatMap((name) => parseLecture(readFileSync(`lectures/${name}`, 'utf8')).lecture!.items)
    .flatMap(({ kind, release }) => (isFromLesson(kind) ? [release] : []));
  expect(new Set(releases)).toEqual(new Set([CURRENT_RELEASE]));
  expect(WITH_LECTURES).not.toContain(CURRENT_RELEASE);
});

it.each([
  [{}, true],
  [{ title: 'What a promise forbids' }, true],
  [{ title: 'My title' }, false],
  [{ text: 'My text' }, false],
  [{ notes: 'My notes' }, false],
])('an item that now repeats another and has %j is redundant: %s', async (own, isRedundant) => {
  const step = (id: string) => ({ ...newItem('step', `paxos-four-phases/${id}`), release: '0.8.0' });
  const items = [step('promise'), { ...step('forbids'), ...own }];
  expect(await changesIn({ ...emptyLecture(''), items }, library)).toMatchObject([
    { isRedundant: false },
    { isRedundant },
  ]);
});
