// @vitest-environment dom
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { withCleanPage } from '../../../tools/testing/dom.ts';
import { ownLesson, ownLessons, saveLesson } from '../../app/own-lessons/own-lessons.ts';
import { lessonsOnFile } from '../../../tools/course/lessons-on-file.ts';
import { lessonToEdit } from './lesson-to-edit.ts';

withCleanPage();

it('copies a lesson once, and again only after that copy has been edited, which it keeps', async () => {
  const original = readFileSync(lessonsOnFile().find(({ id }) => id === 'same-order')!.file, 'utf8');
  const first = (await lessonToEdit('same-order'))!;
  expect(first.markdown).toBe(original);
  expect((await lessonToEdit('same-order.1.0.0'))!.id).toBe(first.id);
  await saveLesson({ ...first, markdown: `${original}\nMine.` });
  const second = (await lessonToEdit('same-order'))!;
  expect([second.id === first.id, second.markdown]).toEqual([false, original]);
  expect((await ownLesson(first.id))!.markdown).toMatch(/Mine\.$/);
  expect((await lessonToEdit(first.id))!.markdown).toMatch(/Mine\.$/);
});

it('copies a demonstration with the headlines that it shows instead of its lesson’s', async () => {
  const { markdown } = (await lessonToEdit('demo--paxos-phases'))!;
  expect(markdown).toMatch(
    /^Each acceptor \*\*promises\*\* to reject all lower ballots.*\n\n> \[!headline\]$/m,
  );
});

it.each(['no-such', 'demo--no-such', 'own-gone'])('saves nothing for the unknown id %s', async (id) => {
  const before = await ownLessons();
  expect(await lessonToEdit(id)).toBeUndefined();
  expect(await ownLessons()).toEqual(before);
});
