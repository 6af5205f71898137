import { expect, it } from 'vitest';
import { existsSync, readFileSync } from 'node:fs';
import { join } from '../node/files/paths.ts';
import { folderWith } from '../../tools/testing/command-line.ts';
import { SAMPLE_LESSON } from '../../tools/testing/sample-lesson.ts';
import { addIdsToFile, embedImages, lessonText } from './lesson-file.ts';

const SVG = '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 1 1"/>';

it('embeds the images beside a lesson, skips missing ones and reports a bad one at its line', () => {
  const folder = folderWith({
    'a.md': '![a](gone.png)\n\n![b](in/b.svg)\n',
    'in/b.svg': SVG,
    'c.png': 'text',
  });
  expect(lessonText(join(folder, 'a.md')).match(/^\[.*data:image\/\w+/gm)).toEqual([
    expect.stringMatching(/b\.svg.*image\/svg/),
  ]);
  expect(embedImages('\n\n![c](c.png)', join(folder, 'a.md'))).toEqual({
    ok: false,
    why: expect.stringContaining('a.md:3:1  "c.png"') as string,
  });
});

it('adds ids once, keeps the line ends, and leaves other files alone', async () => {
  const file = join(
    folderWith({ 'a.md': SAMPLE_LESSON.replace(' {#crash}', '').replaceAll('\n', '\r\n') }),
    'a.md',
  );
  expect(await addIdsToFile(file)).toBeUndefined();
  const written = readFileSync(file, 'utf8');
  expect(written).toContain('## Crash {#crash}\r\n');
  await addIdsToFile(file);
  expect(readFileSync(file, 'utf8')).toBe(written);
  expect([await addIdsToFile(`${file}.html`), existsSync(`${file}.html`)]).toEqual([
    expect.stringContaining('only be added to a Markdown file'),
    false,
  ]);
});
