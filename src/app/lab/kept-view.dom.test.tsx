// @vitest-environment dom
/** A link or a reload shows what was on screen, and Side by side takes it along. */
import { describe, expect, it } from 'vitest';
import {
  all,
  click,
  eventually,
  field,
  fill,
  press,
  text,
  texts,
  withCleanPage,
} from '../../../tools/testing/dom.ts';
import { openPage } from '../../../tools/testing/pages.tsx';

withCleanPage();

const RAFT = '#/lab/raft/three?at=30&rev=6';

const pictures = (): string[] => texts('.picture-switch [aria-pressed=true]');
const column = (): string | undefined => all('.lab-column')[0]!.dataset.panel;

describe('the address of the lab', () => {
  it('keeps the picture, the panel and the inspected node', async () => {
    await openPage(RAFT);
    await click('Network');
    await fill('Panel', 'messages');
    await press('i');
    await click(field('S2'));
    await openPage(location.hash);
    await eventually(() => expect(text('.lab-algorithm-head h2')).toContain('S2'));
    expect([pictures(), field('Panel').value, column()]).toEqual([['Network'], 'messages', 'inspector']);
    await click('Logs', 'Back to what happened');
    await fill('Panel', 'network');
    expect(location.hash).toBe('#/lab/raft/three?seed=7&at=30&panel=none&rev=6');
  });

  it.each([
    [`${RAFT}&mode=ask`, 'ask'],
    [`${RAFT}&mode=by-hand&column=ask`, 'ask'],
    ['#/lab/raft/three?o=lab.state:1/1/1&column=events', 'events'],
  ])('keeps the side column of %s', async (address, panel) => {
    await openPage(address);
    await openPage(location.hash);
    expect(column()).toBe(panel);
  });

  it('says what it cannot show', async () => {
    await openPage(`${RAFT}&picture=cube&panel=x&column=inspector.S9`);
    expect(text('.lesson-warning')).toMatch(/no picture “cube”.*no panel “x”.*“inspector.S9”/);
    expect([pictures(), column()]).toEqual([['Logs'], 'events']);
  });
});

it('Side by side takes the picture and the workload along, and keeps them', async () => {
  await openPage(`${RAFT}&workload=on`);
  await click('Tools', 'Side by side');
  await openPage(location.hash);
  expect(pictures()).toEqual(['Logs', 'Logs']);
  await click('Send request');
  expect(location.hash).toMatch(
    /[?&]do=[^&]*command.*&vdo=[^&]*command.*workload=on&picture=logs&vpicture=logs/,
  );
  await click('Tools', 'Stop automatic requests');
  expect(location.hash).not.toContain('workload');
});
