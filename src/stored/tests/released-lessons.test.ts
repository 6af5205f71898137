/** The lesson language stays compatible: every action, claim, figure and task of the released lessons still works. */
import { describe, expect, it } from 'vitest';
import { type FigureHashes, figureHashes, type FiguresFixture } from '../../../tools/release/figures.ts';
import { fixture, releasesWith } from '../../../tools/release/fixture-files.ts';
import { protocolCalled } from '../../protocols/index.ts';
import { readFigure } from '../../course/lesson/figure/figure.ts';
import { problemLine } from '../../course/lesson/problem.ts';
import { checkLesson } from '../../course/lesson/read.ts';
import { restoreLessonFile } from '../lessons/restore-lesson.ts';

/** Relaying gives the two blocks in this figure later numbers on their links. */
const CORRECTED_FIGURES: Readonly<Record<string, FigureHashes>> = {
  '45e823ff nakamoto': { 'partition/carry-on': 'j0inb3' },
};

describe.each(releasesWith('lesson-files'))('of %s', (release) => {
  const files = fixture<Record<string, string>>(release, 'lesson-files');
  const figures = new Map(
    releasesWith('figures').includes(release) ? fixture<FiguresFixture[]>(release, 'figures') : [],
  );

  // CI takes all files of the last release, and every third of the others. It also takes a task whose solution
  // goes on after the violation.
  const isLast = release === releasesWith('lesson-files')[0];
  for (const [i, file] of Object.keys(files).entries())
    it(
      `accepts ${file} as released`,
      { tags: isLast || i % 3 === 0 || file.includes('why-every-rule') ? [] : ['slow'] },
      async () => {
        const parsed = await restoreLessonFile(files[file]!, { isReleased: true });
        if (!parsed.ok) throw new Error(problemLine(file, parsed.problems[0]!));
        const { lesson } = parsed;
        const beside = lesson.beside && (await protocolCalled(lesson.beside.protocol));
        const protocol = (await protocolCalled(lesson.protocol))!;
        const checked = checkLesson(lesson, protocol, beside);
        expect(checked.problems.map((problem) => problemLine(file, problem))).toEqual([]);
        expect(figureHashes(lesson, protocol, checked, readFigure)).toEqual({
          ...figures.get(lesson.id),
          ...CORRECTED_FIGURES[`${release} ${lesson.id}`],
        });
      },
    );
});

describe.each(releasesWith('demo-copies'))('of %s', (release) => {
  it.each(Object.entries(fixture<Record<string, string>>(release, 'demo-copies')))(
    'accepts a copy of the demonstration %s',
    async (id, text) => {
      const parsed = await restoreLessonFile(text);
      if (!parsed.ok) throw new Error(problemLine(id, parsed.problems[0]!));
      const { lesson } = parsed;
      const beside = lesson.beside && (await protocolCalled(lesson.beside.protocol));
      const { problems } = checkLesson(lesson, (await protocolCalled(lesson.protocol))!, beside);
      expect(problems.map((problem) => problemLine(id, problem))).toEqual([]);
    },
  );
});
