/** A released step of which a lecture's author gets no warning still shows and asks what it did. */
import { expect, it } from 'vitest';
import { course, play } from '../../../tools/release/test-support.ts';
import { loadEdition, releasedCourse } from '../editions/editions.ts';
import { changesIn } from '../lectures/changes.ts';
import { emptyLecture, newItem } from '../../course/lecture/lecture.ts';
import type { Lesson } from '../../course/lesson/lesson.ts';
import { questionsOf } from '../../course/lesson/questions.ts';
import { currentOption, currentQuestion } from '../ids/redirects.ts';
import { currentStepIds } from '../editions/released-steps.ts';
import { outlineOf } from '../editions/step-outline.ts';
import { WITH_LECTURES } from '../editions/releases.ts';

const outlines = new Map([...course].map(([id, lesson]) => [id, outlineOf(lesson)]));
const library = { ids: [...outlines.keys()], load: (id: string) => Promise.resolve(outlines.get(id)!) };

/** For each step: its cluster, the faults, switches and violations at its end, and its questions' correct options. */
function contentOf(lesson: Lesson) {
  const { stops, branch } = play(lesson).playback;
  return new Map(
    lesson.steps.map(({ id }, index) => {
      const { world, broken } = branch.moments[stops.findLast(({ step }) => step === index)!.to]!;
      const answers = questionsOf(lesson)
        .filter(({ step }) => step === index)
        .map(({ name, prediction }) => [
          currentQuestion(name),
          prediction.options
            .flatMap((option) => (option.right ? currentOption(name, option.id!) : []))
            .sort(),
        ]);
      const nodes = world.nodes.map((node) => [node.id, node.up, node.id in world.byzantine]);
      return [
        id,
        JSON.stringify([lesson.protocol, nodes, world.off, broken.map((one) => one.property), answers]),
      ];
    }),
  );
}

const today = new Map([...course].map(([id, lesson]) => [id, contentOf(lesson)]));

it.each(WITH_LECTURES)('in %s', async (release) => {
  const silent: string[] = [];
  let compared = 0;
  for (const lesson of Object.keys((await releasedCourse(release)).lessons))
    for (const [step, then] of contentOf(await loadEdition(lesson, release))) {
      const item = { ...newItem('step', `${lesson}/${step}`), release };
      if ((await changesIn({ ...emptyLecture(''), items: [item] }, library)).length > 0) continue;
      const [id, current] = currentStepIds(item.target, release);
      const now = today.get(id)!.get(current);
      compared++;
      if (now !== then) silent.push(`${item.target}: ${then} is now ${now}`);
    }
  expect(silent).toEqual([]);
  expect(compared).toBeGreaterThan(100);
});
