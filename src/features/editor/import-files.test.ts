import { expect, it } from 'vitest';
import { imageEdit } from './image-files.ts';
import { importFiles } from './import-files.ts';

const image = (name: string) =>
  new File(['<svg xmlns="http://www.w3.org/2000/svg" width="4" height="2"></svg>'], name);

async function imported(...files: File[]) {
  const [lessons, errors]: [string[], string[]] = [[], []];
  await importFiles(
    files,
    (text) => void lessons.push(text),
    (why) => void errors.push(why),
  );
  return { lessons, errors };
}

it('embeds the images that a lesson refers to, and no others', async () => {
  const { lessons, errors } = await imported(
    new File(['## A\n\n![A map](figures/map.svg)\n'], 'a.md'),
    image('Map.svg'),
    image('other.svg'),
  );
  expect([lessons[0]!.match(/^\[.*\]: (?=data:image)/gm), errors]).toEqual([['[figures/map.svg]: '], []]);
});

it.each([
  [image('map.svg'), 'is an image'],
  [new File(['PK'], 'a.zip'), 'is a ZIP archive'],
  [new File(['---\nlecture: 1\n---\n## A\n'], 'a.md'), 'is a lecture'],
])('says where file %# belongs instead', async (file, why) => {
  expect(await imported(file)).toEqual({ lessons: [], errors: [expect.stringContaining(why)] });
});

it('gives each added image an unused label, and names a file that is no image', async () => {
  const { references, errors } = await imageEdit('![Old][image-1]', [
    image('a_b.svg'),
    new File(['text'], 'fake.png'),
    image('c.svg'),
  ]);
  expect([references, errors]).toEqual([
    '![a b][image-2] ![c][image-3]',
    [expect.stringContaining('fake.png')],
  ]);
});
