// @vitest-environment dom
/** A lesson's figure offers only what leads somewhere. */
import { expect, it } from 'vitest';
import { all, click, text, texts, withCleanPage } from '../../../tools/testing/dom.ts';
import { openPage } from '../../../tools/testing/pages.tsx';

withCleanPage();

const node = (id: string): HTMLElement => all(`.figure-main [data-node=${id}]`)[0]!;
const onward = (): string[] => texts('.node-menu-onward button');

it('invites no fault where no algorithm runs, but keeps the menus', async () => {
  await openPage('#/lesson/two-machines/one');
  expect(text('.figure-hint')).toContain('crash');
  await openPage('#/lesson/consensus-problem/values?stop=problem');
  expect(all('.figure-hint')).toEqual([]);
  await click(node('P1'));
  await click('Crash P1');
  expect(all('.figure-hint')).toEqual([]);
});

it.each(['five-servers/two', 'raft-replication'])(
  'offers the timeline without a hint in %s',
  async (place) => {
    await openPage(`#/lesson/${place}`);
    expect(all('.figure-hint')).toEqual([]);
    expect(text('.figure-bar .timeline-toggle')).toBe('Show timeline');
  },
);

it('says how to answer a question that asks for a node', async () => {
  await openPage('#/lesson/paxos-two-leaders/late?stop=ask-late');
  expect(text('.figure-bar .figure-prompt')).toBe('Click a node to answer.');
});

it('folds a step’s sources', async () => {
  await openPage('#/lesson/two-arguments/overlap?stop=honest');
  expect(texts('details.step-source:not([open]) > summary')).toEqual(['Source']);
});

it('reserves room for a later note in the author’s wording', async () => {
  await openPage('#/lesson/paxos-four-phases/promise');
  expect(text('.figure-note')).toBe('');
  expect(all('.figure-note')[0]!.dataset.beside).toBe('Broken rule: reports are ignored');
});

it('offers “Why?” only for a node about which there is a question', async () => {
  await openPage('#/lesson/two-machines/one');
  await click(node('Ben'));
  expect(onward()).toEqual(['More ›']);
  await openPage('#/lesson/five-servers/two?beat=2');
  await click(node('S1'));
  expect(onward()).toEqual(['More ›', 'Why? ›']);
  await click(/^Why\?/);
  await click(all('.node-menu button')[0]!);
  expect(location.hash).toMatch(/why=\w+\.S1/);
});

it.each([
  ['consensus/five', 'P1'],
  ['nakamoto/four', 'M1'],
])('offers no traitor in %s, but lets the user reform the one in a link', async (lab, id) => {
  await openPage(`#/lab/${lab}?mode=paused`);
  await click(node(id), /^More ›/);
  expect(all('.menu-lies')).toEqual([]);
  await openPage(`#/lab/${lab}?do=0.0.turn.${id}.stays%20silent`);
  await click(node(id), /^More ›/);
  expect(text('.menu-lies')).toContain('none (follows the protocol)');
});

it('offers no Heal for the partition that two compared runs suppose', async () => {
  await openPage('#/lesson/quorums-cap/theorem?stop=two-runs');
  expect(all('.compared-run [data-node=S1]')).toHaveLength(2);
  expect(texts('.compared-run button').filter((name) => name.startsWith('Heal'))).toEqual([]);
});

it('leaves an earlier quorum out of a stop that only points at entries', async () => {
  await openPage('#/lesson/paxos-multi/raft?stop=algorithm');
  expect(text('.figure-main')).toContain('slot 6 is next');
  expect(text('.figure-main')).not.toContain('2 of 3 accepted');
});
