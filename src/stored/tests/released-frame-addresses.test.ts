/** Every step, range and stop of every release, in a frame without saved work. What to expect comes from the releases' own records. */
import { describe, expect, it } from 'vitest';
import { archived } from '../../../tools/release/archive.ts';
import type { ReleasedLesson, ReleasedStep } from '../../../tools/release/scripts.ts';
import { fixture, play, releasesWith } from '../../../tools/release/test-support.ts';
import { answerAll, goTo, openFrame } from '../../../tools/testing/frames.ts';
import { rearranged, reviseCourse } from '../../../tools/testing/revised-course.ts';
import type { LessonFrame } from '../../features/teach/embed/lesson-frame.ts';
import type { Demo } from '../../course/lesson/course/demo.ts';
import { questionsOf } from '../../course/lesson/questions.ts';
import { EARLIER_RELEASES } from '../editions/releases.ts';

/** The order that docs/reference/embedding.md promises. */
const ORDER = new Set([
  ...'1.0.0 1.1.0 0.10.0 0.9.0 0.8.0 0.7.0 0.6.0'.split(' '),
  ...EARLIER_RELEASES.map(({ release }) => release).reverse(),
]);

const released = [...ORDER].flatMap((release) => {
  const { name } = EARLIER_RELEASES.find((one) => one.release === release)!;
  const demos = releasesWith('built-demos').includes(name) ? fixture<Demo[]>(name, 'built-demos') : [];
  return [
    ...fixture<ReleasedLesson[]>(name, 'scripts').map(({ id, steps }) => ({
      release,
      id,
      load: () => steps,
    })),
    ...demos.map(({ lesson }) => ({ release, id: lesson.id, load: () => archived(play(lesson)).steps })),
  ];
});

/** The stops of 0.6.0 have only numbers. */
const ANY_ID: unknown = expect.any(String);

const isGraded = (steps: readonly ReleasedStep[]): boolean =>
  steps.some(({ questions }) => questions.some(({ correct }) => correct.length > 0));

function expectSteps(
  { shown, embedded }: LessonFrame,
  steps: readonly ReleasedStep[],
  address: string,
): void {
  const { lessonPlayer, warning } = shown.getState();
  const { lesson } = lessonPlayer;
  const asked = questionsOf(lesson).map(({ step, prediction }) => [
    step,
    prediction.id,
    prediction.options.map(({ id }) => id),
  ]);
  expect(
    [warning, embedded.progress().step, lesson.steps.map(({ id, stops }) => [id, stops]), asked],
    address,
  ).toEqual([
    undefined,
    steps[0]!.id,
    steps.map(({ id, stops }) => [id, stops.map((stop) => stop.id ?? ANY_ID)]),
    steps.flatMap(({ questions }, step) => questions.map(({ id, options }) => [step, id, options])),
  ]);
  answerAll(lessonPlayer);
  expect(embedded.score(), address).toBe(isGraded(steps) ? 1 : undefined);
}

/** The frames that an author could write for one edition, with the steps that each showed. */
function framesOf(
  id: string,
  steps: readonly ReleasedStep[],
): readonly (readonly [string, readonly ReleasedStep[]])[] {
  const ranges = steps.flatMap((first, i) =>
    steps
      .slice(i)
      .map((last, n) => [`&to=${last.id}#/lesson/${id}/${first.id}`, steps.slice(i, i + n + 1)] as const),
  );
  return [[`#/lesson/${id}`, steps] as const, ...ranges].flatMap(([address, shown]) =>
    ['', ...(isGraded(shown) ? ['&host=splice'] : [])].map(
      (host) => [`?embed=1${host}${address}`, shown] as const,
    ),
  );
}

async function expectFramesKept(lesson: string): Promise<void> {
  // An address or a message that fits several editions belongs to the first.
  const taken = new Set<string>();
  const isNew = (key: string): boolean => taken.size < taken.add(key).size;
  for (const { release, load } of released.filter(({ id }) => id === lesson)) {
    const steps = load();
    // Manuals have shown the edition in the id since 1.1.0.
    for (const id of /^(0|1\.0)\./.test(release) ? [lesson] : [lesson, `${lesson}.${release}`]) {
      for (const [address, shown] of framesOf(id, steps))
        if (isNew(address)) expectSteps(await openFrame(address), shown, address);
      for (const { id: step, stops } of steps)
        for (const [beat, { id: name }] of stops.entries()) {
          const stop = name ?? ANY_ID;
          const address = `?embed=1#/lesson/${id}/${step}?stop=${name}`;
          if (name !== undefined && isNew(address))
            expect((await openFrame(address)).embedded.progress(), address).toMatchObject({
              step,
              stop,
              beat,
            });
          if (!isNew(`${id} ${step} ${beat}`)) continue;
          for (const range of ['', `&to=${step}`]) {
            const frame = await openFrame(`?embed=1${range}#/lesson/${id}/${step}`);
            expect(await goTo(frame, step, beat), address + range).toMatchObject({ step, stop, beat });
          }
        }
    }
  }
}

const IN_CI = ['paxos-four-phases', 'demo--figure-8'];

describe.each([...new Set(released.map(({ id }) => id))])('the released frames of %s', (id) => {
  const tags = IN_CI.includes(id) ? [] : ['slow'];
  it('keep their steps, stops, questions and score', { tags }, () => expectFramesKept(id));
  if (!id.startsWith('demo--'))
    it('do so after today’s steps are reordered and a question is moved', { tags }, () => {
      reviseCourse(rearranged);
      return expectFramesKept(id);
    });
});
