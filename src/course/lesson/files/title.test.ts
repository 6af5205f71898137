import { expect, it } from 'vitest';
import { titleIn } from './title.ts';

it.each([
  ['---\ntitle: "A \\"B\\": C"\n---\n## Step', 'A "B": C'],
  ['---\r\nid: x\r\n---\r\n## First step {#one}\r\n## Second', 'First step'],
  ['title: not front matter\n\nText', undefined],
])('finds the title of %j', (markdown, title) => {
  expect(titleIn(markdown)).toBe(title);
});
