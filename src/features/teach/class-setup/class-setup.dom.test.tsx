// @vitest-environment dom
import { expect, it, vi } from 'vitest';
import {
  all,
  click,
  eventually,
  hrefOf,
  press,
  text,
  texts,
  withCleanPage,
} from '../../../../tools/testing/dom.ts';
import { openPage } from '../../../../tools/testing/pages.tsx';
import { VERSION } from '../../../course/lesson/course/version.ts';
import { writeArchive } from '../../../course/lecture/archive.ts';
import { parseLecture } from '../../../course/lecture/parse.ts';
import { addLecture, savedLectures } from '../lectures/storage/saved-lectures.ts';
import { setupPlan } from './setup-plan.ts';

withCleanPage();

const TEXT =
  '---\nlecture: 2\ntitle: "Week 3; $HOME"\n---\n\n## Quorums\n\n> [!speaker]\n> A private remark.\n';
const expectCommand = (end: string) =>
  eventually(() =>
    expect(texts('.class-setup-command code')).toEqual([
      `npm install --prefix . ./parley-${VERSION}.tgz`,
      `npx --no-install parley ${end}`,
    ]),
  );

it('offers a lecture of this browser as a file, from the key, the toolbar and the palette', async () => {
  const key = await addLecture(parseLecture(TEXT).lecture!);
  await openPage(`#/lectures/${key}/present`);
  for (const open of [
    () => press('u'),
    () => click('Presenter tools', 'Vote by phone'),
    () => press('k', document.body, { ctrlKey: true }).then(() => click('Vote by phone')),
  ]) {
    await open();
    await expectCommand('class week-3-home-with-notes.md');
    await press('PageDown');
    expect(all('dialog')).toEqual([]);
  }
  await press('h');
  const plan = await setupPlan(`lecture:${key}`);
  expect('file' in plan && (await plan.file.text())).toContain('A private remark.');
});

it('needs no file for a lesson of the course', async () => {
  await openPage('#/lesson/raft-log-repair');
  await press('h');
  await press('u');
  await expectCommand('class');
  expect(hrefOf(/the same page/)).toBe('http://localhost:4290/#/lesson/raft-log-repair');
  await press('u');
  await press('h');
});

it('imports the server’s lecture only once, hides its key, and warns about missing slides', async () => {
  const archive = writeArchive('lecture.md', `${TEXT}\n## {page=deck.pdf/1}\n`, new Map());
  vi.stubGlobal('fetch', () => Promise.resolve(new Response(archive)));
  for (const key of ['abc', 'def']) await openPage(`#/lectures/link/class/${key}`);
  expect(text('[role=alert]')).toMatch(/came without .*deck\.pdf/);
  expect((await savedLectures()).map(({ key }) => `#/lectures/${key}/present`)).toEqual([hrefOf('Present')]);
  expect(location.hash).toBe('#/lectures');
});

it.each([
  ['abc', 404, 'an earlier start'],
  ['abc', 403, 'only on the computer'],
  ['abc', 502, 'cannot be reached'],
  ['..%2Fother.zip', 200, 'incomplete'],
])('explains the lecturer’s address %s with the status %i', async (key, status, message) => {
  vi.stubGlobal('fetch', () => Promise.resolve(new Response('', { status })));
  await openPage(`#/lectures/link/class/${key}`);
  expect(text('[role=alert]')).toContain(message);
});
