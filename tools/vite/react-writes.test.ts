import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { renameWrites } from './react-writes.ts';

const sourceOf = (build: string): string =>
  readFileSync(`node_modules/react-dom/cjs/react-dom-client.${build}.js`, 'utf8');

it.each(['production', 'development'])(
  'renames the writes of React’s %s build, but not its reads',
  (build) => {
    const renamed = renameWrites(sourceOf(build));
    expect(
      renamed.match(/\.(appendChild|insertBefore|removeChild)\b|\.(nodeValue|textContent)\s*=[^=]/g),
    ).toBeNull();
    expect(renamed.includes('.nodeValue ===')).toBe(true);
  },
);

it('refuses a React that writes in another way', () => {
  const source = sourceOf('production');
  expect(() => renameWrites(`${source} parent.moveBefore(child, null)`)).toThrow('moveBefore');
  expect(() => renameWrites(source.replaceAll('.nodeValue', '.data'))).toThrow('nodeValue');
});
