/** A lesson's actions and claims do not depend on how its protocol is drawn. */
import { expect, it } from 'vitest';
import { checkClaims } from '../../src/course/lesson/checks/check-claims.ts';
import type { Lesson } from '../../src/course/lesson/lesson.ts';
import { course, protocols } from '../release/test-support.ts';
import { reworded } from '../testing/scramble.ts';

/** Scripts may use the names of timers, messages and properties, so those stay. */
const redrawn = (id: string) => ({ ...protocols[id]!, viewModel: reworded(protocols[id]!).viewModel });

function playsTheSame(lesson: Lesson): void {
  const [plain, garbled] = [(id: string) => protocols[id]!, redrawn].map((protocolOf) =>
    checkClaims(lesson, protocolOf(lesson.protocol), lesson.beside && protocolOf(lesson.beside.protocol)),
  );
  expect(garbled!.problems).toEqual([]);
  expect(garbled!.branch.moments.map(({ action }) => action)).toEqual(
    plain!.branch.moments.map(({ action }) => action),
  );
}

const QUICK = 'vr-primary-fails';

it(`${QUICK} plays the same`, () => playsTheSame(course.get(QUICK)!));
it.each([...course.values()].filter(({ id }) => id !== QUICK))(
  '$id plays the same',
  { tags: 'slow' },
  playsTheSame,
);
