import { expect, it } from 'vitest';
import { act, advance, latest } from '../../simulator/drivers/run.ts';
import { type Action, linksBetween } from '../../engine/action.ts';
import { promptsOf } from '../../playback/lab/prompts.ts';
import { workloadOf } from '../../playback/lab/workload.ts';
import { openScenario } from '../../playback/player/scenario.ts';
import { allProtocols } from '../../protocols/index.ts';
import { keyEventsOf } from '../../simulator/timeline/key-events.ts';
import { eventAt } from '../../simulator/timeline/timeline.ts';
import { announcementOf, type ListedEvent, listEvents, userActionsInWords } from './event-list.ts';
import { protocolGroups } from '../lab/protocol-groups.ts';

const protocols = await allProtocols();

/** Plays a default scenario. A number lets that many virtual ms pass. */
function after(id: string, ...steps: readonly (Action | number)[]): readonly ListedEvent[] {
  const protocol = protocols[id]!;
  const { run, start } = openScenario(protocol, protocol.scenarios[0]!);
  for (const step of steps)
    if (typeof step === 'number') advance(run, latest(run).world.now + step, Infinity, workloadOf(protocol));
    else act(run, step);
  return listEvents(protocol, run.branch, keyEventsOf({ protocol, branch: run.branch, start }).events);
}

const texts = (listed: readonly ListedEvent[]): readonly string[] => listed.map(({ text }) => text);

it('lists only the last of successive requests, and every action of the user', () => {
  const told = after('raft', 900, { kind: 'crash', node: 'S4' }, 1500);
  expect(texts(told)).toEqual([
    'S4 leads term 1, with 3 votes of 5.',
    'X=5 is committed (entry 5).',
    'You crashed S4.',
    expect.stringMatching(/^S\d leads term 2/),
    expect.stringMatching(/^X=\d+ is committed/),
  ]);
  expect(announcementOf(told)).toBe('');
  expect(announcementOf(told.slice(0, 2))).toBe(told[0]!.text);
});

it('keeps the sentence that explains why a request is in the log twice', () => {
  const retried = texts(after('raft', 370, { kind: 'crash', node: 'S4' }, 1500));
  expect(retried.filter((text) => text.includes('retries'))).toEqual([
    'X=2 is committed (entry 3). The log now has this request more than once, as happens when a client retries.',
  ]);
  expect(texts(after('raft', 400, { kind: 'crash', node: 'S4' }, 1500)).join()).not.toContain('retries');
});

it('names several actions in one sentence, and a repeated one once', () => {
  const protocol = protocols.paxos!;
  const { run } = openScenario(protocol, protocol.scenarios[0]!);
  while (latest(run).world.inFlight.length === 0) advance(run, Infinity, 1, workloadOf(protocol));
  const sentTo = (node: string): Action => ({
    kind: 'drop',
    message: latest(run).world.inFlight.find(({ to }) => to === node)!.id,
  });
  const actions: Action[] = [sentTo('A1'), sentTo('A2'), { kind: 'crash', node: 'A3' }, { kind: 'heal' }];
  const events = actions.map((action) => eventAt(run.branch, act(run, action).index)!);
  expect(userActionsInWords(protocol, events)).toBe(
    'You dropped P1’s Prepare to A1 and A2, then crashed A3, then healed the network.',
  );
});

it('names what was cut', () => {
  const alone = linksBetween(['S1'], ['S2', 'S3', 'S4', 'S5', 'C1']);
  const told = after(
    'raft',
    { kind: 'cut', links: alone },
    { kind: 'heal', links: alone },
    { kind: 'cut', links: [['S3', 'S4']] },
    { kind: 'cut', links: linksBetween(['S1', 'S2'], ['S3', 'S4', 'S5', 'C1']) },
    { kind: 'heal' },
  );
  expect(texts(told)).toEqual([
    'You isolated S1.',
    'You reconnected S1.',
    'You cut the link from S3 to S4.',
    'You cut S1 and S2 off from the others.',
    'You healed the network.',
  ]);
});

it('shows that the second proposer adopts the first value, unless its proposer crashes early', () => {
  expect(texts(after('paxos', 1000)).join(' ')).toContain(
    'P2 is asked to propose dog. P2 proposes cat in ballot 2.',
  );
  expect(texts(after('paxos', 20, { kind: 'crash', node: 'P1' }, 1000))).toContain(
    'dog is chosen in ballot 2.',
  );
});

it("reports the failure detector's mistakes", () => {
  const links = linksBetween(['P'], ['W1']);
  expect(texts(after('detector', 50, { kind: 'cut', links }, 200, { kind: 'heal' }, 50)).slice(1)).toEqual([
    'W1 suspects P.',
    'You healed the network.',
    'W1 trusts P again.',
  ]);
});

it.each(Object.values(protocols))('$id has whole sentences, prompts and a place in the menu', (protocol) => {
  for (const text of texts(after(protocol.id, 600))) expect(text).toMatch(/^[^()]+( \([^()]+\))?\.$/);
  for (const scenario of protocol.scenarios)
    expect(promptsOf(protocol, scenario, false).length).toBeGreaterThan(1);
  expect(
    protocolGroups()
      .flatMap(([, ids]) => ids)
      .filter((id) => id === protocol.id),
  ).toHaveLength(1);
  expect(protocolGroups()[0]![0]).toBe('Main protocols');
});
