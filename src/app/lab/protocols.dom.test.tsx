// @vitest-environment dom
/** What the lab shows and offers for each protocol. */
import { describe, expect, it } from 'vitest';
import {
  all,
  attributes,
  click,
  eventually,
  field,
  fill,
  text,
  textOf,
  texts,
  withCleanPage,
} from '../../../tools/testing/dom.ts';
import { scheduleLink, scheduleWithout } from '../../../tools/testing/lab-links.ts';
import { labelOf, node, openLab, stepUntil, verdicts } from '../../../tools/testing/lab-page.ts';
import { openPage } from '../../../tools/testing/pages.tsx';
import { paxos } from '../../protocols/paxos/paxos.ts';

withCleanPage();

async function choose(list: string | HTMLElement, label: string): Promise<void> {
  const select = typeof list === 'string' ? field(list) : list;
  const option = all('option', select).find((one) => textOf(one) === label) as HTMLOptionElement;
  await fill(select, option.value);
}

const LIES = /^(Make it|Choose its lies)/;

describe('Raft', () => {
  it('shows configurations, electable servers, quorum progress and state machines', async () => {
    await openLab('raft/five?seed=1&o=voters%3A3');
    await click('Network');
    expect(text('.network .members-key')).toMatch(/members: quorum 2 of S1 S2 S3.*not members: S4 S5/);
    expect(labelOf('S4')).toContain('not a member');
    await choose('Panel', 'Members');
    expect(texts('.members tbody tr').map((row) => row.includes('non-member'))).toEqual([
      false,
      false,
      false,
      true,
      true,
    ]);
    await click('Tools', 'Ask about this state');
    await click(all('.ask-votes summary')[0]!);
    await eventually(() => expect(all('.electable')).toHaveLength(1));
    expect(texts('.electable tbody tr')[0]).toContain('3, 2 needed');
    expect(texts('.electable tbody tr')[4]).toContain('non-member');
    await click(all('.electable .panel-name')[0]!);
    expect(text('.electable .panel-summary')).toContain('S4 and S5 are not in its configuration');
    await click('Back to what happened');
    await choose('Panel', 'Quorum progress');
    expect(text('.quorum-progress')).toContain('No node is collecting replies.');
    await stepUntil(() => all('.progress-card').length > 0);
    expect(text('.progress-card')).toMatch(/candidate in term 1.*1 of 2/);
    await choose('Panel', 'State machines');
    expect(all('.machines tbody tr')).toHaveLength(5);
    expect(text('.machines')).toContain('All state machines are empty.');
  });

  it('shows the witness of a double vote, and no violation with the rule on', async () => {
    const schedule = scheduleWithout('SW-VOTE1');
    await openLab(scheduleLink(schedule, 'SW-VOTE1'));
    await eventually(() => expect(texts('.listed-event').at(-1)).toContain('Election safety is violated'));
    expect(await verdicts()).toContainEqual(expect.stringMatching(/Election safety ?violated/));
    for (const part of ['S1', 'S2', 'term 1']) expect(text('dialog [data-property=I1]')).toContain(part);
    await openLab(scheduleLink(schedule.slice(0, 4)));
    await click('No safety violation');
    expect(new Set(texts('dialog .property-verdict'))).toEqual(new Set(['holds']));
  });
});

describe('Paxos', () => {
  it('hides from a node’s viewpoint what it cannot know', async () => {
    await openLab('paxos/9001?picture=network');
    await choose('Panel', 'Ballots');
    expect(texts('.ballot-foot')).toEqual(['3 of 5: chosen']);
    await fill(/as known by/, 'A1');
    expect(texts('.ballot-vote')).toEqual(['cat']);
    expect(all('.ballot[data-outcome]')).toEqual([]);
    await fill(/as known by/, 'L1');
    expect(texts('.ballot-title')).toEqual(['No ballot yet']);
  });

  it('explains why a proposer adopts an accepted value', async () => {
    await openLab('paxos/9001');
    await stepUntil(() => `${labelOf('P2')} ${textOf(node('P2'))}`.includes('cat: 0 of 5'));
    expect(texts('.ballot-proposal').map((words) => words.replaceAll(' ', ''))).toEqual([
      'itsowncat',
      'adoptscat',
    ]);
    await stepUntil(() => labelOf('L1').includes('knows cat'));
  });

  it.each(['PSW-VALUE', 'PSW-MAJ', 'PSW-DIRECTION'])('violates Agreement without %s', async (off) => {
    await openLab(scheduleLink(scheduleWithout(off, paxos), off, paxos));
    expect(await verdicts()).toContainEqual(expect.stringMatching(/Agreement ?violated/));
    expect(location.hash).toContain(off);
  });

  it('fills a gap in the log of Multi-Paxos with a no-op', async () => {
    const entry = () => attributes('[data-entry="S2 3"]', 'aria-label')[0];
    await openLab('multi-paxos/gap');
    expect(entry()).toBeUndefined();
    await stepUntil(() => entry() !== undefined);
    expect(entry()).toContain('NOOP');
    expect(entry()).toContain('no-op');
  });
});

describe('PBFT', () => {
  it('lets a Byzantine client construct a request', async () => {
    await openLab('pbft/four?seed=1');
    await click(node('C2'), LIES);
    await fill('Make it Byzantine', 'lies');
    await fill('Message', 'REQUEST X=7 with timestamp 5');
    await click('Send');
    expect(
      attributes('[data-message]', 'aria-label').filter((label) => label?.includes('X=7, timestamp 5')),
    ).toHaveLength(4);
  });

  it('keeps two tables of certificates on the same sequence number', async () => {
    await openPage('#/lesson/pbft-faster/read-quorum?stop=first');
    expect(texts('.certificates-chooser b')).toEqual(['seq. 1', 'seq. 1']);
    await click('Next sequence number');
    expect(texts('.certificates-chooser b')).toEqual(['seq. 2', 'seq. 2']);
  });
});

it('offers the generals, who assume exact rounds, no pause, clock or disk', async () => {
  await openLab('generals/play-four');
  await click(node('L1'), 'More ›');
  expect(all('.node-menu select')).not.toEqual([]);
  expect(text('.node-menu')).not.toMatch(/Pause|Clock|Disk/);
});

it('checks the consensus properties as the user decides for each process', async () => {
  await openLab('consensus');
  for (const [id, value] of Object.entries({ P1: 10, P2: 0 })) {
    await click(node(id), 'More ›');
    await fill('Command', `decide ${value}`);
    await click(`Send to ${id}`);
  }
  expect(await verdicts()).toContainEqual(expect.stringMatching(/Agreement ?violated/));
});

it.each([
  ['vr/three', 'Entry 2 (view 0): can be lost'],
  ['paxos/three', 'A new value: no'],
])('starts the example state of %s, and answers for it', async (place, answer) => {
  await openLab(place);
  await click('Setup', 'Example', 'Start');
  await eventually(() => expect(text('.ask-panel')).toContain(answer));
});
