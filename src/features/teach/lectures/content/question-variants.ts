/** An edited question keeps its name, unless the lecture also asks it with other options or another answer. */
import type { LectureItem } from '../../../../course/lecture/lecture.ts';
import type { Prediction, Step } from '../../../../course/lesson/lesson.ts';
import { type Question, questionsOf } from '../../../../course/lesson/questions.ts';
import type { LoadedTarget } from './load-target.ts';
import { wholeItemId } from '../../../../course/lesson/ids/id.ts';

interface AskingItem {
  readonly item: LectureItem;
  readonly target: LoadedTarget;
  readonly step: Step;
}

const askedIn = ({ target: { lesson, step } }: AskingItem): readonly Question[] =>
  questionsOf({ ...lesson, steps: [step] });

const answerKey = ({ options }: Prediction): string =>
  options
    .map(({ id, right }) => `${id!} ${right}`)
    .sort()
    .join();

/** Adds the item's id to those of these questions. */
function renamed<I extends AskingItem>(loaded: I, ids: readonly string[]): I {
  const { item, step, target } = loaded;
  const inStep = <S extends Step>(one: S): S => ({
    ...one,
    blocks: one.blocks.map((block) =>
      block.kind === 'predict' && ids.includes(block.id!)
        ? { ...block, id: `${wholeItemId(item.id)}.${block.id!}` }
        : block,
    ),
  });
  const lesson = { ...target.lesson, steps: target.lesson.steps.map(inStep) };
  return { ...loaded, step: inStep(step), target: { ...target, lesson, step: inStep(target.step) } };
}

/** Otherwise, one answer would be marked against both. The name stays with the unedited question, or else with the first. */
export function withVariantsApart<I extends AskingItem>(items: readonly I[]): readonly I[] {
  if (items.every(({ item }) => item.edited === undefined)) return items;
  const keys = new Map<string, string>();
  const isEdited = ({ item }: AskingItem): number => Number(item.edited !== undefined);
  for (const { name, prediction } of items.toSorted((a, b) => isEdited(a) - isEdited(b)).flatMap(askedIn))
    if (!keys.has(name)) keys.set(name, answerKey(prediction));
  return items.map((loaded) => {
    const variants = askedIn(loaded).filter(
      ({ name, prediction }) => keys.get(name) !== answerKey(prediction),
    );
    const ids = variants.map(({ prediction }) => prediction.id!);
    return isEdited(loaded) && ids.length > 0 ? renamed(loaded, ids) : loaded;
  });
}
