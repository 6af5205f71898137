// @vitest-environment dom
/** The lesson's marks reach the figure during a what-if that changes nothing. */
import { expect, it } from 'vitest';
import { all, click, eventually, text, withCleanPage } from '../../../tools/testing/dom.ts';
import { openPage } from '../../../tools/testing/pages.tsx';

withCleanPage();

it.each([
  ['the network', 'anyway?beat=1&stop=write', 'C1', ['misses the write', 'Update 7']],
  ['one of two compared runs', 'theorem?beat=1&run=1&stop=same-view', 'S3', ['wrote 7']],
])('keeps the labels of %s', async (_, stop, node, labels) => {
  await openPage(`#/lesson/quorums-cap/${stop}`);
  await eventually(() => expect(text('.figure-main')).toContain(labels[0]));
  await click(all(`.figure-main [data-node=${node}]`).at(-1)!, `Crash ${node}`);
  await eventually(() => {
    expect(all('.explanation')).toHaveLength(1);
    for (const label of labels) expect(text('.figure-main')).toContain(label);
  });
});
