/** Lists how the questions of each step and demonstration have changed from one edition to a later one. */
import { currentQuestion } from '../../src/stored/ids/redirects.ts';
import { currentPlace, releasedOutlines } from '../../src/stored/editions/released-steps.ts';
import type { QuestionChange } from '../../src/stored/editions/step-outline.ts';
import type { Demo } from '../../src/course/lesson/course/demo.ts';
import type { Lesson } from '../../src/course/lesson/lesson.ts';
import { outlinedDemos, outlinedSteps } from '../release/archive.ts';
import { WITH_LECTURES } from '../../src/stored/editions/releases.ts';

interface AskingItem {
  readonly release?: string;
  /** The id of the step or demonstration that has its subject today. */
  readonly id: string;
  readonly asks: readonly string[];
}

/** Oldest first. Loaded up front, because Vite's module runner allows no imports once this module has run. */
const released: AskingItem[] = [];
for (const release of WITH_LECTURES.toReversed())
  for (const kind of ['step', 'demo'])
    for (const { id: target, asks } of await releasedOutlines(kind, release))
      released.push({
        release,
        id: currentPlace({ kind, target, release }),
        asks: asks.map(currentQuestion),
      });

export function questionChanges(
  lessons: readonly Lesson[],
  demos: readonly Demo[],
): readonly QuestionChange[] {
  const all: readonly AskingItem[] = [...released, ...outlinedSteps(lessons), ...outlinedDemos(demos)];
  const changes = released.flatMap(({ release, id, asks }, i) =>
    all
      .slice(i)
      .filter((later) => later.id === id && later.release !== release && later.asks.join() !== asks.join())
      .map((later): QuestionChange => ({ before: asks, after: later.asks })),
  );
  return [...new Map(changes.map((change) => [JSON.stringify(change), change])).values()];
}
