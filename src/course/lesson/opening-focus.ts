import type { Lesson } from './lesson.ts';
import type { Picture } from './picture.ts';

/** The picture that a lesson names for its beginning. */
export const openingFocus = ({ steps: [step] }: Lesson): Picture | undefined =>
  step?.focus ?? step?.blocks.find((block) => block.kind === 'figure')?.focus;
