// @vitest-environment dom
/** An answer shows the moment of its evidence, and the reader keeps their place. */
import { afterEach, expect, it } from 'vitest';
import { all, click, eventually, press, text, texts, withCleanPage } from '../../../tools/testing/dom.ts';
import { nextButton, openPage } from '../../../tools/testing/pages.tsx';
import { presentingStore } from '../shell/presenting.ts';

withCleanPage();
afterEach(() => presentingStore.setState(presentingStore.getInitialState(), true));

/** S1 and S3 lead on the two sides of a partition. S1 was elected before it, while S5 was down. */
const TWO_LEADERS = '#/lesson/five-servers/two?beat=2';
const ASKED = `${TWO_LEADERS}&why=role.S1`;

const node = (id: string): HTMLElement => all(`.figure-main [data-node=${id}]`)[0]!;
const seen = () => ({
  leaders: texts('.node-crown .node-name'),
  down: texts('.node-down .node-name'),
  hasLastEntry: text('.figure-main .value-cell').includes('Z=2'),
  isEarlier: all('.figure-earlier').length > 0,
});
const PRESENT = { leaders: ['S1', 'S3'], down: [], hasLastEntry: true, isEarlier: false };
const ELECTION = { leaders: ['S1'], down: ['S5'], hasLastEntry: false, isEarlier: true };

it.each([
  ['Close', () => click('Close the answer')],
  ['Esc', () => press('Escape')],
])('draws the earlier moment in the figure and its logs until %s', async (_, close) => {
  await openPage(ASKED);

  await eventually(() => expect(seen()).toEqual(ELECTION));
  expect(location.hash).toMatch(/two\?beat=2.*why=role\.S1/);
  await close();
  expect(seen()).toEqual(PRESENT);
  expect(location.hash).not.toContain('why=');
});

it('takes the later entries out of logs that showed the present', async () => {
  await openPage(TWO_LEADERS);
  expect(seen()).toEqual(PRESENT);
  await click(node('S1'), /^Why\?/, /^Why is S1/);
  expect(seen()).toEqual(ELECTION);
});

it('draws the earlier moment in the Logs view too', async () => {
  await openPage(ASKED);
  await click('Logs');
  const entries = () => text('.network-logs [data-entry]');
  await eventually(() => expect(entries()).toContain('X=5'));
  expect(entries()).not.toContain('Z=2');
  await click('Close the answer');
  await eventually(() => expect(entries()).toContain('Z=2'));
});

it('returns to the present before it opens a menu, which acts there', async () => {
  await openPage(ASKED);
  await click(node('S5'));
  expect(seen()).toEqual(PRESENT);
  await click('Crash S5');
  expect(seen()).toMatchObject({ down: ['S5'], hasLastEntry: true });
});

it('goes on from the stop at which the reader asked', async () => {
  await openPage(ASKED);
  await click(nextButton());
  expect([text('.lesson-progress'), seen().isEarlier]).toEqual(['Step 6 of 8', false]);
});

it('is closed by Esc on the projector, which stays on', async () => {
  await openPage(ASKED);
  await click('Present');
  await eventually(() => expect(seen()).toEqual(ELECTION));
  await press('Escape');
  expect([seen().isEarlier, presentingStore.getState().presenting]).toEqual([false, true]);
});

it('leaves the lab where it is for a question about an earlier event', async () => {
  await openPage('#/lab/raft/three?at=80');
  await click(all('.happened .why')[0]!);
  expect(seen().isEarlier).toBe(true);
  expect(location.hash).toMatch(/at=80&.*why=event/);
});
