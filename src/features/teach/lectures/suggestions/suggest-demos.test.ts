import { demos } from 'virtual:demos';
import { expect, it } from 'vitest';
import { hasChallenge } from '../../../../course/lesson/course/demo.ts';
import { suggestDemos } from './suggest-demos.ts';

/** A page's first line is its title. */
const suggested = (...pages: string[]) =>
  suggestDemos(
    pages.map((text) => ({ title: text.split('\n')[0]!, text })),
    demos,
  ).map(({ demo, after }) => `${after} ${demo.id}`);

it.each([
  ['Raft', 'Repairing follower logs', 'log-repair'],
  ['Raft', 'Committing entries from earlier terms', 'figure-8'],
  ['Raft', 'Figure 8', 'figure-8'],
  ['Raft', 'Safety\nFigure 8: an entry on a majority can be overwritten', 'figure-8'],
  ['Raft', 'The trap in Fig. 8', 'figure-8'],
  ['Paxos', 'Liveness\nTwo proposers can go on forever', 'dueling-proposers'],
  ['The Byzantine generals', 'Impossibility\nOne traitor among three', 'three-generals'],
  ['Raft', 'Normal case', 'raft-commit'],
  ['Viewstamped Replication', 'Normal case', 'vr-normal-case'],
  ['PBFT', 'Normal case', 'pbft-phases'],
])('in a deck on %s, %j gets %s', (title, page, id) => {
  const after = hasChallenge(demos.find((demo) => demo.id === id)!) ? 0 : 1;
  expect(suggested(title, page, 'Questions?')).toEqual([`${after} ${id}`]);
});

it.each([
  ['same-order', 'Fault-tolerant services', 'The state machine approach\nEach replica is deterministic'],
  ['slow-or-crashed', 'Distributed systems', 'Failure detectors\nAfter a timeout, suspect a crash failure'],
  ['slow-or-crashed', 'Consensus', 'The FLP result\nIn an asynchronous system, a process may just be slow'],
  [
    'cap',
    'Distributed systems',
    'CAP\nDuring a network partition, a replica gives up consistency or availability',
  ],
  [
    'cap',
    'Distributed systems',
    'Linearizability\nConsistency as if there were one replica: no read is stale',
  ],
  [
    'majorities',
    'Distributed systems',
    'Quorums\nEach replica has a version, and any two majorities overlap',
  ],
])('suggests %s for a deck that names no protocol: %s, %j', (id, title, page) => {
  expect(suggested(title, page, 'Questions?')).toEqual([`1 ${id}`]);
});

it('follows the sections of a survey', () => {
  expect(
    suggested('Week 4', 'Viewstamped Replication', 'View changes', 'Break', 'PBFT', 'View changes'),
  ).toEqual(['2 vr-view-change', '5 pbft-view-change']);
});

it('suggests each once, after the last overlay or continuation of its best slide', () => {
  const best = 'Normal operation\nThe client waits until a majority has the entry';
  expect(
    suggested('Raft', best, `${best}\nand more`, 'Normal operation (cont’d)', 'Terms', 'Normal operation'),
  ).toEqual(['3 raft-commit']);
});

it('puts a challenge before the first slide that answers it, and not before a mere list of subjects', () => {
  expect(
    suggested(
      'Raft',
      'The parts\nLeader election, log replication, the consistency check and membership',
      'Terms',
      'AppendEntries\nIt carries prevLogIndex',
      'AppendEntries\nand prevLogTerm',
      'Break',
      'Repairing follower logs',
    ),
  ).toEqual(['2 log-repair']);
});

it('knows what gives each challenge away', () => {
  expect(
    demos.filter((demo) => hasChallenge(demo) !== (demo.givesAway !== undefined)).map(({ id }) => id),
  ).toEqual([]);
});

it('suggests at most six', () => {
  const titles = demos.filter(({ topic }) => topic === 'raft').map(({ names }) => names.join(' '));
  expect(titles.length).toBeGreaterThan(6);
  expect(suggested('Raft', ...titles)).toHaveLength(6);
});

it.each([
  ['another protocol', ['Paxos', 'Leader election\nA heartbeat and a timeout']],
  ['another subject', ['The bully algorithm', 'Leader election\nA timeout', 'Next week\nRaft']],
  [
    'a footer',
    ['Clocks', 'Leader election', 'Break', 'Homework'].map((title, i) => `${title}\nRaft ${i} / 4`),
  ],
  ['the title page or an outline', ['Leader election in Raft', 'Outline: leader election']],
  ['automata', ['Digital design', 'State machines\nDeterministic, with an initial state', 'Fault tolerance']],
  [
    'shared memory',
    [
      'Concurrent objects',
      'Linearizability\nStronger than sequential consistency: a proof',
      'Consensus numbers',
    ],
  ],
  ['a committee', ['Bylaws', 'Quorum\nA majority decides, or consensus; terms overlap; see the new version']],
  [
    'another part of the field',
    ['Distributed systems', 'Fault tolerance\nA replica', 'MapReduce\nA slow worker hits a timeout'],
  ],
  ['one ambiguous word', ['Paxos', 'Safety and liveness']],
  ['scanned pages', ['', '', '']],
  ['no pages', []],
])('suggests nothing for %s', (_, pages) => {
  expect(suggested(...pages)).toEqual([]);
});
