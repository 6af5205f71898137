import { expect, it } from 'vitest';
import { hasMarks, marksOfPage } from './page-marks.ts';
import { NO_REFERENCES_META } from './site-settings.ts';

const pageWith = (tags: string): string =>
  `<html><head><script src="./assets/index-1.js">\n</script>${tags}</head><body></body></html>`;

const PAGES = [
  '',
  '<link rel="stylesheet" href="./assets/a.css"><link id="parley-project" href="./assets/project-1.js">',
  '<link id="parley-project" href="./assets/project-2.js">',
  `<meta name="${NO_REFERENCES_META}" content="">`,
  '<meta name="parley-class" content="https://a.test">',
  '<meta name="parley-class" content="https://b.test">',
].map(pageWith);

it('tells apart pages that differ only in their project or settings', () => {
  for (const page of PAGES) expect(PAGES.filter((one) => hasMarks(one, marksOfPage(page)))).toEqual([page]);
});

it('accepts injected scripts, but no page that is cut short', () => {
  for (const page of PAGES) {
    const injected = page.replace(/<\/head>|<\/body>|$/g, '<script src="./assets/host.js"></script>$&');
    expect(hasMarks(injected, marksOfPage(page))).toBe(true);
    expect(hasMarks(page.slice(0, -10), marksOfPage(page))).toBe(false);
  }
});

it('knows the single file by the hash and the end of its script', () => {
  const page = `<head>'sha256-AAA='</head><script>"</html>"${';'.repeat(300)}</script></html>`;
  const served = [page, page.replace('AAA', 'BBB'), page.slice(0, 100)];
  expect(served.map((one) => hasMarks(one, marksOfPage(page)))).toEqual([true, false, false]);
});
