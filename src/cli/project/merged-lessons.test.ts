import { beforeEach, expect, it, vi } from 'vitest';
import { folderWith } from '../../../tools/testing/command-line.ts';
import * as packageFiles from '../package-files.ts';
import { compileProject } from './compile.ts';

beforeEach(() => {
  const spy = vi
    .spyOn(packageFiles, 'builtInLessonIds')
    .mockReturnValue(['pbft-new-view', 'pbft-overlap', 'nakamoto']);
  return () => spy.mockRestore();
});

const compiled = (frontMatter: string) =>
  compileProject(folderWith({ 'a.md': `---\n${frontMatter}\n---\n## A\nText.` }), () => undefined);

it('a prerequisite that was merged names the lesson that took it in', async () => {
  const { errors, lessons } = await compiled('after: [pbft-silent, pbft-new-view]');
  expect([errors, lessons[0]?.lesson.after]).toEqual([[], ['pbft-new-view']]);
});

it('the id of a merged lesson stays taken', async () => {
  expect((await compiled('id: pbft-silent')).errors[0]?.text).toContain('taken by a built-in lesson');
});

it.each(['pbft-two-faces', 'nakamoto'])('a project may have the id %s once, as in 0.10.0', async (id) => {
  const [a, b, c] = [`id: ${id}`, `id: b\nafter: [${id}]`, `id: ${id}`].map(
    (keys) => `---\n${keys}\n---\n## A\nText.`,
  );
  const project = await compileProject(folderWith({ 'a.md': a!, 'b.md': b!, 'c.md': c! }), () => undefined);
  expect(project.lessons.map(({ lesson }) => lesson)).toMatchObject([{ id }, { after: [id] }]);
  expect(project.warnings).toContainEqual(expect.stringContaining(`Parley also uses the id "${id}"`));
  expect(project.errors).toMatchObject([{ text: expect.stringMatching(/taken by .*a\.md/) as string }]);
});
