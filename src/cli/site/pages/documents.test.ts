import { expect, it } from 'vitest';
import { documentOf, sitemapOf, withHomeText, withoutHomeText } from './documents.ts';

const page = {
  path: 'learn/a&b/',
  title: '<Q&A> · Parley',
  description: 'Say "hi"',
  lang: 'en',
  body: '<p>$& $1</p>',
  preview: '',
};
const styles = { styleSheet: 'a.css', fonts: ['b.woff2'] };

it('escapes a page’s text, links from its folder, and has sharing tags only with a base URL', () => {
  const html = documentOf(page, styles, 'https://example.org/');
  for (const part of [
    '<title>&#60;Q&#38;A&#62; · Parley</title>',
    'name="description" content="Say &#34;hi&#34;"',
    'og:title" content="&#60;Q&#38;A&#62;"',
    'og:type" content="article"',
    'rel="canonical" href="https://example.org/learn/a&#38;b/"',
    'href="../../a.css"',
    'href="../../b.woff2"',
  ])
    expect(html).toContain(part);
  expect(documentOf(page, styles, undefined)).not.toMatch(/canonical|og:/);
  expect(sitemapOf([page], 'https://example.org/')).toContain(
    '<loc>https://example.org/learn/a&#38;b/</loc>',
  );
});

it('asks for the fonts before the style sheet', () => {
  expect(documentOf(page, styles, undefined)).toMatch(/b\.woff2[^]*a\.css/);
});

it('adds the home page’s text literally and once, and can remove it', () => {
  const app = '<head></head><div id="root"></div>';
  const once = withHomeText(app, page, 'a.css', undefined);
  expect(once).toContain(`<div id="root"><!--pages-->${page.body}`);
  expect([withHomeText(once, page, 'a.css', undefined), withoutHomeText(once)]).toEqual([once, app]);
});
