/** From a lesson, lecture or problem set to the students' copy. */
import { expect, it, vi } from 'vitest';
import { stubLocalStorage } from '../../../../../tools/testing/local-storage.ts';
import { loadSampleLecture } from '../../../../../tools/testing/sample-lecture.ts';
import { withItemChanged } from '../../../../course/lecture/edits.ts';
import { emptyLecture, newItem } from '../../../../course/lecture/lecture.ts';
import { parseLecture } from '../../../../course/lecture/parse.ts';
import { textEnclosed } from '../../../../playback/links/embedded-source.ts';
import { unpack } from '../../../../playback/links/short-link.ts';
import { lectureLink, lecturePage, lectureText } from '../../lectures/share/export.ts';
import { describeAssignment } from './export.ts';
import { lectureOf } from './sources.ts';

it('makes a problem set from consecutive numbers, with an id that depends on its problems', async () => {
  const { id, items } = await lectureOf('problems/7/2/raft-election+raft-commit');
  expect(items.map(({ target }) => target)).toEqual([
    'raft-election/7',
    'raft-election/8',
    'raft-commit/7',
    'raft-commit/8',
  ]);
  expect((await lectureOf('problems/8/2/raft-election+raft-commit')).id).not.toBe(id);
});

it.each(['problems/0/1', 'lesson/missing', 'other'])('refuses the source %s', async (source) => {
  await expect(lectureOf(source)).rejects.toThrow(/address|no lesson/);
});

it('adds up the points, and refuses a lecture that students could not complete', async () => {
  stubLocalStorage();
  const { lecture, items } = await loadSampleLecture();
  const points = 2 + items[3]!.target.problem!.parts.length;
  expect(await describeAssignment(lecture)).toContain(`5 items, with 3 questions worth ${points} points`);
  await expect(describeAssignment({ ...lecture, items: [] })).rejects.toThrow('empty');
  await expect(
    describeAssignment(withItemChanged(lecture, 'welcome', { kind: 'step', target: 'sample/gone' })),
  ).rejects.toThrow('item 1');
});

it('counts and numbers a demonstration as one item, as the builder does', async () => {
  stubLocalStorage();
  const demo = newItem('demo', 'log-repair');
  const lecture = emptyLecture('week');
  expect(await describeAssignment({ ...lecture, items: [demo, newItem('slide')] })).toMatch(/^2 items,/);
  await expect(
    describeAssignment({ ...lecture, items: [demo, newItem('step', 'sample/gone')] }),
  ).rejects.toThrow('item 2 first');
});

it('leaves the private notes out of the students’ text, link and page', async () => {
  const lecture = withItemChanged((await loadSampleLecture()).lecture, 'welcome', { notes: 'A secret.' });
  const text = await lectureText({ ...lecture, title: 'A <b>' }, false);
  expect([await lectureText(lecture, true), text].map((one) => one.includes('A secret.'))).toEqual([
    true,
    false,
  ]);
  expect(parseLecture(text).lecture!.items).toHaveLength(lecture.items.length);
  expect(unpack(lectureLink(text)!.replace('#/lectures/link/', ''))).toMatchObject({ markdown: text });
  const template =
    '<title>Parley</title><!--lesson--><script type="text/plain" id="pdf-reader">pdf.js</script><script>app</script>';
  vi.stubGlobal('fetch', () => Promise.resolve({ ok: true, text: () => Promise.resolve(template) }));
  const page = await (await lecturePage({ text, decks: [], missing: [] }, 'scorm')).text();
  expect(textEnclosed(page)).toBe(text);
  expect(page).toMatch(
    /^<title>A &lt;b&gt; · Parley<.*"assignment":"scorm".*}<\/script><script>app<\/script>$/,
  );
});
