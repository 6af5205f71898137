/** The addresses under `#/lectures`. */
import { writeRoute } from '../../../playback/links/route.ts';

/** The key of the lecture in an exported HTML file. */
export const IN_THIS_FILE = 'in-this-file';

/** `key` names a ready-made lecture, or a copy in this browser if it starts with `own-`. */
export const lectureAddress = (
  key: string,
  view: 'edit' | 'read' | 'present' | 'handout',
  ...rest: readonly string[]
): string => writeRoute({ page: 'lectures', path: [key, view, ...rest] });
