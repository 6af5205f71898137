import { afterEach, expect, it, vi } from 'vitest';
import { facesFor } from './fonts.ts';

class FontRule {
  readonly style: Pick<CSSStyleDeclaration, 'getPropertyValue'>;
  constructor(name: string, family: string, range = '', style = '') {
    const values: Record<string, string> = {
      src: `url("data:,${name}")`,
      'font-family': family,
      'unicode-range': range,
      'font-style': style,
    };
    this.style = { getPropertyValue: (property) => values[property] ?? '' };
  }
}
afterEach(() => vi.unstubAllGlobals());

it('embeds only the faces whose family, style and range the text uses', async () => {
  const cssRules = [
    {},
    new FontRule('all', '"Serif"'),
    new FontRule('below', 'Serif', 'U+0-41'),
    new FontRule('exact', 'Serif', 'U+0-9, U+42'),
    new FontRule('above', 'Serif', 'U+43-ff'),
    new FontRule('italic', 'Serif', '', 'italic'),
    new FontRule('other', 'Mono'),
  ];
  vi.stubGlobal('CSSFontFaceRule', FontRule);
  vi.stubGlobal('document', {
    baseURI: 'https://example.org/',
    styleSheets: [{ cssRules: null }, { cssRules }],
  });
  const text = {
    textContent: 'B',
    getAttribute: (name: string) => (name === 'font-family' ? "'Serif', serif" : null),
  };
  const rules = await facesFor({ querySelectorAll: () => [text] } as unknown as SVGSVGElement);
  expect(rules.match(/(?<=data:,)\w+/g)).toEqual(['all', 'exact']);
  expect(rules.match(/unicode-range:[^;]*/g)).toEqual(['unicode-range:U+0-9, U+42']);
});
