import { expect, it } from 'vitest';
import { zipEntries } from '../../../../course/lecture/zip.ts';
import { lectureFile } from './export.ts';

const blankPage = { title: '', text: '', aspect: 1 };
const twoDecks = [
  { name: 'a.pdf', file: new Blob(['a']), pages: [blankPage] },
  {
    name: 'b.pdf',
    file: new Blob(['b']),
    pages: [blankPage, { ...blankPage, notes: { side: 'right', text: '' } as const }],
  },
];

it('writes plain Markdown, or an archive if there are decks', async () => {
  const [plain, archive] = [
    await lectureFile({ text: 'text', decks: [] }, 'week'),
    await lectureFile({ text: 'text', decks: twoDecks }, 'week'),
  ];
  expect([plain.name, await plain.text(), archive.name]).toEqual(['week.md', 'text', 'week.zip']);
  expect(
    zipEntries(new Uint8Array(await archive.arrayBuffer()))
      .map(({ name }) => name)
      .sort(),
  ).toEqual(['a.pdf', 'b.pdf', 'week.md']);
});
