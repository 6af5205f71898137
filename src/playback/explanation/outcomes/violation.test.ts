import { expect, test } from 'vitest';
import { ALL_LESSONS, bundledLesson } from '../../../../tools/testing/what-ifs.ts';
import { playLesson } from '../../../course/lesson/playback/playback.ts';
import { allProtocols } from '../../../protocols/index.ts';
import { explainViolation } from './violation.ts';

const protocols = await allProtocols();

test('every violation in the course is traced to a rule or an assumption', { tags: 'slow' }, () => {
  const causes = ALL_LESSONS.map(bundledLesson).flatMap((lesson) => {
    const protocol = protocols[lesson.protocol]!;
    const { branch, beside } = playLesson(lesson, protocol, protocols[lesson.beside?.protocol ?? '']);
    return [{ protocol, branch }, ...(beside ? [beside] : [])].flatMap((run) =>
      run.branch.moments.flatMap(({ index, broken }) =>
        broken
          .slice(run.branch.moments[index - 1]?.broken.length)
          .map((violation) => `${lesson.id}: ${explainViolation(run, index, violation).reasons.join(' ')}`),
      ),
    );
  });
  expect(causes.length).toBeGreaterThan(50);
  expect(causes.filter((text) => text.includes('the likely cause'))).toEqual([]);
});
