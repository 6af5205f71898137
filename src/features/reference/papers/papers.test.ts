import { expect, it } from 'vitest';
import { lessonsOnFile } from '../../../../tools/course/lessons-on-file.ts';
import { papers } from './papers.ts';

it('papers are in order, build on older ones and link to existing lessons', () => {
  const lessons = lessonsOnFile().map(({ id }) => id);
  for (const [i, { name, written, printed, after, lesson }] of papers.entries()) {
    expect(written, name).toBeLessThanOrEqual(printed);
    expect(written, name).toBeGreaterThanOrEqual(papers[i - 1]?.written ?? 0);
    for (const source of after) expect(papers.slice(0, i).map((one) => one.name)).toContain(source);
    if (lesson !== undefined) expect(lessons).toContain(lesson);
  }
});
