// @vitest-environment dom
import { beforeEach, expect, it } from 'vitest';
import { all, eventually, press, text, texts, withCleanPage } from '../../tools/testing/dom.ts';
import { openPage } from '../../tools/testing/pages.tsx';
import { present } from '../app/shell/presenting.ts';

withCleanPage();
beforeEach(() => present(false));

const LEADING = '.dialog-body > .help-table tbody th .kbd:first-child';

it.each([
  ['#/lectures/demo--split-vote/present', ['→', '←', 'Esc', 'S', 'O', '1–5', 'U', 'B']],
  [`#/speaker/${'a'.repeat(24)}/raft-log-repair`, ['→', '←', 'Esc', 'O', '1–5', 'U', 'B']],
])('leads with a lecturer’s keys at %s, and keeps the rest one click away', async (address, keys) => {
  await openPage(address);
  await press('?');
  await eventually(() => expect(texts(LEADING)).toEqual(keys));
  expect(text('details.help-more:not([open])')).toContain('Laser pointer');
});

it('lists every key at once for a reader', async () => {
  await openPage('#/lesson/raft-log-repair');
  await press('?');
  await eventually(() => expect(texts(LEADING)).toContain('Ctrl K'));
  expect(all('.help-more')).toEqual([]);
});
