import { afterEach, expect, it, vi } from 'vitest';
import { fileName, kilobytes, saveFile } from './files.ts';

afterEach(() => vi.unstubAllGlobals());

it('names a file after the id, or else the title', () => {
  expect(
    ['id: a-1\ntitle: B', 'title: Two Phases', '', `id: ${'x'.repeat(61)}`].map((head) =>
      fileName(`---\n${head}\n---\n`, 'md'),
    ),
  ).toEqual(['a-1.md', 'two-phases.md', 'lesson.md', `${'x'.repeat(60)}.md`]);
  expect([0, 1499, 1500].map(kilobytes)).toEqual([1, 1, 2]);
});

it('saves nothing if the picker is canceled, and asks only once after that', async () => {
  const stream = { write: vi.fn(), close: vi.fn() };
  const showSaveFilePicker = vi
    .fn()
    .mockRejectedValueOnce(new DOMException('', 'AbortError'))
    .mockResolvedValue({ name: 'chosen.md', createWritable: () => stream });
  vi.stubGlobal('window', { showSaveFilePicker });
  const id = crypto.randomUUID();
  expect([await saveFile(id, 'a'), await saveFile(id, 'b'), await saveFile(id, 'c')]).toEqual([
    undefined,
    'chosen.md',
    'chosen.md',
  ]);
  expect([
    showSaveFilePicker.mock.calls.length,
    stream.close.mock.calls.length,
    stream.write.mock.calls,
  ]).toEqual([2, 2, [['b'], ['c']]]);
});
