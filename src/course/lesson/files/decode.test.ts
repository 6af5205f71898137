import fc from 'fast-check';
import { zipSync } from 'fflate';
import { expect, it } from 'vitest';
import { decodeText } from './decode.ts';

const bytes = (text: string): Uint8Array => Buffer.from(text, 'latin1');

it('decodes UTF-8 and UTF-16, with and without a byte order mark', () => {
  fc.assert(
    fc.property(fc.string({ unit: 'grapheme' }), fc.constantFrom('', '\ufeff'), (words, mark) => {
      const text = `## Step one\n${words}`;
      for (const file of [
        Buffer.from(mark + text),
        Buffer.from(mark + text, 'utf16le'),
        Buffer.from(mark + text, 'utf16le').swap16(),
      ])
        expect(decodeText(file, 'f')).toEqual({ ok: true, text });
    }),
    { seed: 1 },
  );
});

it('decodes Windows-1252 with a warning', () => {
  const decoded = decodeText(bytes('a\n\x93caf\xe9\x94 \x96 5\x80'), 'f');
  expect(decoded).toMatchObject({ text: 'a\n“café” – 5€' });
  expect(decoded.ok && decoded.warning).toContain('line 2');
});

it.each(['## A\nBy Hélène Peña.\n', 'El líder és elegit, però això és difícil.'])(
  'does not take the Windows-1252 of %j for another code page',
  (text) => expect(decodeText(bytes(text), 'f')).toMatchObject({ text }),
);

it.each([
  ['is a Word document', zipSync({ 'word/document.xml': bytes('<w/>') })],
  ['is a ZIP archive', zipSync({ 'a.md': bytes('## A') })],
  ['is a Microsoft Office document', bytes('\xd0\xcf\x11\xe0\xa1\xb1')],
  ['is a PDF document', bytes('%PDF-1.7\n')],
  ['is a Rich Text (RTF) document', bytes('{\\rtf1\\ansi ## A}')],
  ['is not a text file, or is damaged', bytes('\x89PNG\r\n\x1a\n\0\0\0\r')],
  ['is not a text file, or is damaged', bytes('\xff\xfea\0b')],
  ['has an unknown or mixed text encoding (line 1)', bytes('## \xc2\xfb\xe1\xee\xf0\xfb')],
  ['has an unknown or mixed text encoding (line 2)', bytes('caf\xc3\xa9\ncaf\xe9')],
])('reports that a file %s', (cause, file) => {
  expect(decodeText(file, 'f.md')).toEqual({
    ok: false,
    why: `f.md ${cause}. Save it as plain text (UTF-8) and try again.`,
  });
});
