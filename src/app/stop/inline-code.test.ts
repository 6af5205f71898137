import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';
import { InlineText } from './ProseView.tsx';

const html = (text: string) =>
  renderToStaticMarkup(createElement(InlineText, { text: [{ kind: 'code', text }] }));

it('keeps short inline code on one line, and lets long code wrap', () => {
  expect(html('cat @ 1')).toContain('nowrap');
  expect(html('every node receives PREPARE from every node')).toContain('<code>');
});
