/** Reads `lessons/syllabus.txt`, the list of what the course covers. */
import { readFileSync } from 'node:fs';
import { pathOfUrl } from '../../src/node/files/paths.ts';

export interface SyllabusItem {
  readonly id: string;
  /** The topic, as in `lessons/topics.yaml`. */
  readonly topic: string;
  readonly text: string;
  /** Where it is taught, as `lesson/step`, and some words of that passage. */
  readonly step: string;
  readonly quotation: string;
}

const file = pathOfUrl(new URL('../../lessons/syllabus.txt', import.meta.url));

export const syllabus: readonly SyllabusItem[] = readFileSync(file, 'utf8')
  .trim()
  .split('\n')
  .filter((line) => !line.startsWith('#'))
  .map((line) => {
    const [id = '', topic = '', text = '', step = '', quotation = ''] = line.split(' | ');
    return { id, topic, text, step, quotation };
  });

/** The ids that a lesson's `teaches` may name. */
export const syllabusIds: readonly string[] = syllabus.map(({ id }) => id);
