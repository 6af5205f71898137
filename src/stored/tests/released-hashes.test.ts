/** Links hold a lesson's script hash and the ids of its stops. Both depend on the text as it was written, old spellings included. */
import { expect, it } from 'vitest';
import { readDemos } from '../../../tools/demos/demo-files.ts';
import { course, fixture, releasesWith } from '../../../tools/release/test-support.ts';
import { digest } from '../../course/lesson/ids/digest.ts';
import type { Lesson } from '../../course/lesson/lesson.ts';
import { restoreLessonFile } from '../lessons/restore-lesson.ts';

const pinned = (name: string, { script, steps }: Lesson): string =>
  `${name} ${script!} ${digest(JSON.stringify(steps.map(({ id, stops }) => [id, stops])), 6)}\n`;

const releases = releasesWith('lesson-files');

// A release only adds a file here. No line of an existing one may change.
for (const release of releases) {
  // CI takes the last release, and the first, which has the most old spellings.
  const tags = [releases[0], releases.at(-1)].includes(release) ? [] : ['slow'];
  it(`the files of ${release} keep their hashes and ids`, { tags }, async () => {
    const files = ['lesson-files', 'demo-copies']
      .filter((kind) => releasesWith(kind).includes(release))
      .flatMap((kind) => Object.entries(fixture<Record<string, string>>(release, kind)));
    let listed = '';
    for (const [name, text] of files) {
      const parsed = await restoreLessonFile(text, { isReleased: true });
      if (!parsed.ok) throw new Error(`${name}: ${parsed.problems[0]!.message}`);
      listed += pinned(name, parsed.lesson);
    }
    await expect(listed).toMatchFileSnapshot(`hashes/${release}.txt`);
  });
}

// A line changes only with the actions or the stops of its lesson.
it('today’s lessons and demonstrations have the listed hashes and ids', async () => {
  const lessons = [...course.values()];
  const all = [...lessons, ...readDemos('lessons', lessons).map(({ lesson }) => lesson)];
  await expect(all.map((lesson) => pinned(lesson.id, lesson)).join('')).toMatchFileSnapshot(
    'hashes/today.txt',
  );
});
