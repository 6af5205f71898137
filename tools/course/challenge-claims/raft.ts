import { sameContent } from '../../../src/engine/fingerprint.ts';
import { isCut, type NodeId, type World } from '../../../src/engine/world.ts';
import { type Server, serversOf } from '../../../src/protocols/raft/history.ts';
import { type InstallSnapshot, lastTerm, type ServerState } from '../../../src/protocols/raft/state.ts';
import {
  type ChallengeClaims,
  forAll,
  forNone,
  forSome,
  ofEach,
  ofServers,
  stateIn,
  type ToldMove,
} from './claims.ts';

const server = (world: World, id: NodeId): ServerState => stateIn(world, id) as ServerState;

const leadersIn = (world: World): readonly Server[] =>
  serversOf(world).filter(({ up, state }) => up && state.role === 'leader');

function twoLeadInDifferentTerms({ after }: ToldMove): boolean {
  const terms = leadersIn(after).map(({ state }) => state.currentTerm);
  return terms.length === 2 && terms[0] !== terms[1];
}

function assumesEqualLogs(world: World, leader: NodeId): boolean {
  const { nextIndex, log } = server(world, leader);
  return serversOf(world).every(({ id }) => id === leader || nextIndex[id] === log.length + 1);
}

/** Two of these servers wear a crown of the same term. */
const twoCrowns = (...servers: readonly string[]): string =>
  `at least 2 of ${servers.map((id) => `(${id} is leader and ${id} won the same term as another server)`).join(' ')}`;

/** The client has just read X=1 from S1, although the other servers have overwritten it. */
const readsOldValue = (client: string): string =>
  `(${client} got the latest reply and not ${client} waits for a reply and reply to ${client} is X=1 and ${client} sends its requests to S1 and not latest committed write is X=1)`;

export const raft: ChallengeClaims = {
  'raft-one-leader/rivals': {
    visible: twoCrowns('S1', 'S2', 'S3'),
    harm: 'not at most one leader per term',
    turn: 'election safety',
    result: 'at most one leader per term and (leaders are 0 or leaders are 1)',
    sentences: {
      'Two servers lead now, but in different terms. The goal needs the same one.': {
        test: twoLeadInDifferentTerms,
      },
    },
  },
  'raft-one-leader/rivals/2': {
    visible: 'S1 was elected and S3 was elected',
    harm: 'not at most one leader per term and one vote per term is violated and not restarts were 0',
    turn: 'one vote per term and S1 voted for S1 and S3 voted for S3',
    result: 'one vote per term and exactly 1 of (S1 was elected) (S3 was elected)',
    sentences: {
      'A candidate that crashes, or hears from the winner, gives up this term.': {
        before: '{node} is candidate',
        always: 'not {node} was elected',
        test: ({ body }) => body === undefined || body.type === 'AppendEntries',
        after: '{node} crashed or {node} is follower',
      },
      'S1 has no request left that could bring it a second vote.': { always: 'not S1 was elected' },
      'S3 has no request left that could bring it a second vote.': { always: 'not S3 was elected' },
      '{node} is back, and remembers no vote.': {
        move: 'restart',
        test: ({ after, node }) => server(after, node).votedFor === null,
      },
    },
  },
  'raft-log-repair/append': {
    visible: 'not (commands of S4 are X=3 Y=8 N=9 P=6 or entry 5 of S4 is L=0)',
    harm: 'entry 5 of S1 S2 S3 S5 is L=0 and not entry 5 of S4 is L=0 and not timeouts were 0 and not term of S4 is 2',
    turn: 'commands of S4 are X=3 Y=8 N=9 P=6 and not rejections of S4 are 0',
    result: 'entry 5 of every node is L=0',
    sentences: {
      'S3 had led all along, so it knew that S4 lacked L=0, and has sent it.': {
        before: 'S3 is leader and term of S3 is 2 and matchIndex of S4 at S3 is 4',
        after: 'S3 is leader and entry 5 of S4 is L=0',
      },
      "S4 has rejected the new leader's guess, so the leader has sent it L=0.": {
        after: 'not term of S4 is 2 and not rejections of S4 are 0 and entry 5 of S4 is L=0',
      },
      '{node} is not elected, because its log is behind the others.': {
        move: 'fire',
        after: `not {node} is leader and ${forAll('S1 S2 S3 S4 S5', '# is one of {node} or not # would vote for {node}')}`,
      },
      '{node} is elected, and assumes that every log equals its own.': {
        move: 'fire',
        after: '{node} is leader',
        test: ({ after, node }) => assumesEqualLogs(after, node),
      },
      'S3 crashes, and its record of the logs is lost. Nobody leads until a timer fires.': {
        move: 'crash',
        before: 'S3 is leader',
        after: `S3 is down and ${forNone('S1 S2 S4 S5', '# is leader')}`,
      },
      'S4 is back. The leader thinks that S4 lacks nothing, and sends it no entry.': {
        move: 'restart',
        after: 'commands of S4 are X=3 Y=8 N=9 P=6',
        test: ({ after }) =>
          leadersIn(after).length === 1 && assumesEqualLogs(after, leadersIn(after)[0]!.id),
      },
    },
  },
  'raft-best-leader/s1': {
    visible: 'not (entry 4 of S2 has term 2 or entry 4 of S3 has term 2 or entry 4 of S5 has term 2)',
    harm: `leader completeness is violated and exactly 0 of ${ofServers('entry 4 of # is e')}`,
    turn: 'entry 4 of S2 S3 S5 is e',
    result: `leader completeness and at least 3 of ${ofServers('entry 4 of # is e')}`,
    sentences: {
      'The leader has copied e into every log, so every future leader has it.': {
        always: forAll('S1 S2 S3 S4 S5', 'entry 4 of # has term 2'),
      },
      '{node} leads, but has sent no entry that conflicts with e.': {
        after: '{node} is leader and entry 4 of S2 S3 S5 is e',
        test: ({ after, node }) => server(after, node).log.length < 4,
      },
    },
  },
  'raft-best-leader/s1/2': {
    visible: 'entry 2 of S2 has term 1 and entry 2 of S3 has term 1',
    harm: 'leader completeness is violated and entry 2 of S1 has term 1 and entry 2 of S2 has term 1 and entry 2 of S3 has term 1',
    turn: 'entry 2 of S2 S3 is e and entry 2 of S1 has term 1 and not S1 is leader',
    result: 'leader completeness and entry 2 of S2 S3 is e',
    sentences: {
      'The leader has copied e to S1, so every future leader has it.': {
        always: forAll('S1 S2 S3', 'entry 2 of # is e'),
      },
      'S1 has heard of term 2 and stepped down. Nobody will vote for its short log.': {
        before: 'S1 is leader and term of S1 is 1',
        after: `term of S1 is 2 and S1 is follower and ${forNone('S2 S3', '# would vote for S1')}`,
      },
      'S1 appends the command, although it cannot commit it.': {
        move: 'command',
        after: 'commitIndex of S1 is 1',
        test: ({ before, after }) => server(after, 'S1').log.length === server(before, 'S1').log.length + 1,
      },
      'S1 has heard of term 2 and is a follower, but it keeps its log.': {
        after: 'term of S1 is 2 and S1 is follower',
        test: ({ before, after }) => sameContent(server(before, 'S1').log, server(after, 'S1').log),
      },
    },
  },
  'raft-clients/repeat': {
    visible: 'machine of S1 has X=3 and not C1 waits for a reply',
    harm: 'machine of S1 has X=3 and reply to C1 is X=4 and at-most-once execution is violated',
    turn: 'at-most-once execution and not (committed entries are 1 or committed entries are 2)',
    result: 'at-most-once execution and machine of S1 has X=4',
    sentences: {
      'C1 has its reply to X=3, and no copy of that request is left to arrive later.': {
        after: 'not pending request of C1 is X=3',
        test: ({ after }) => !JSON.stringify(after.inFlight).includes('X=3'),
      },
    },
  },
  'raft-reading/stale': {
    visible: `${readsOldValue('C1')} or ${readsOldValue('C2')}`,
    harm: `S1 is leader and machine of S1 has X=1 and (${readsOldValue('C1')} or ${readsOldValue('C2')})`,
    turn: 'leader of term 1 is S1 and (C1 waits for a reply or C2 waits for a reply)',
    result: 'no stale reads',
    sentences: {
      'Both clients now ask the new leader, whose state is up to date.': {
        after: forSome('S2 S3', '# is leader and C1 sends its requests to # and C2 sends its requests to #'),
      },
      'S1 reaches no majority, so {node} waits until its retry timer fires.': {
        after: '{node} sends its requests to S1 and {node} waits for a reply and messages in flight are 0',
        test: ({ after }) => isCut(after, 'S1', 'S2') && isCut(after, 'S1', 'S3'),
      },
      '{node} has found no leader on the other side, and still waits.': {
        after: `{node} waits for a reply and not {node} sends its requests to S1 and ${forNone('S2 S3', '# is leader')}`,
      },
    },
  },
  'raft-snapshots/late': {
    visible:
      'commitIndex of S1 is 2 and ((S2 is leader and last index of S2 is 1) or (S3 is leader and last index of S3 is 1))',
    harm: 'commitIndex of S1 is 2 and last index of S2 is 1 and (S2 is leader or S3 is leader)',
    turn: 'snapshot of S2 is 1 and last index of S2 is 2',
    result: 'leader completeness and entry 2 of S1 S2 is b=2',
    sentences: {
      'S1 and S3 both store b=2 for good, so nobody can win without it.': {
        always: 'entry 2 of S1 S3 is b=2 and (not S2 is leader or entry 2 of S2 is b=2)',
      },
      'S1 was deposed before it had committed b=2.': {
        before: 'S1 is leader and commitIndex of S1 is 1',
        after: 'not S1 is leader and commitIndex of S1 is 1',
      },
      'S2 has installed the snapshot, and it had nothing else to lose.': {
        move: 'deliver InstallSnapshot',
        before: 'not entry 2 of S2 is b=2',
        after: 'snapshot of S2 is 1',
      },
      'S2 is in a later term now, so it will reject the snapshot and keep its log.': {
        after: 'not term of S2 is 1',
        test: ({ after }) =>
          after.inFlight.some(
            ({ to, body }) =>
              to === 'S2' &&
              body.type === 'InstallSnapshot' &&
              (body as InstallSnapshot).term < server(after, 'S2').currentTerm,
          ),
      },
      'S2 has discarded b=2, which is committed. Only S1 still stores it.': {
        before: 'entry 2 of S2 is b=2',
        after: `committed entries are 2 and entry 2 of S1 is b=2 and ${forNone('S2 S3', 'entry 2 of # is b=2')}`,
      },
    },
  },
  'raft-operations/no-quorum': {
    visible: `reply to C1 is z=3 and ${forNone('S1 S2 S3', '# stores z=3')}`,
    harm: `reply to C1 is z=3 and ${forNone('S1 S2 S3', '# stores z=3')} and state machine safety is violated`,
    turn: 'commitIndex of S1 is 1 and C1 waits for a reply',
    result: 'C1 waits for a reply and state machine safety',
    sentences: {
      'z=3 is gone, but C1 was never told that it was safe.': {
        after: forNone('S1 S2 S3', '# stores z=3'),
        always: 'not reply to C1 is z=3',
      },
      'S1 has not found a quorum for z=3 yet.': { after: 'S1 stores z=3 and not machine of S1 has z=3' },
      'S1 has a quorum of its own, and C1 has been told that z=3 is safe.': {
        after: 'S1 is leader and machine of S1 has z=3 and not C1 waits for a reply',
      },
    },
  },
  'raft-membership/stride': {
    visible: twoCrowns('S1', 'S2', 'S3', 'S4', 'S5'),
    harm: 'not at most one leader per term and one vote per term',
    turn: `members of S3 S4 S5 are S1 S2 S3 + S1 S2 S3 S4 S5 and at least 1 of ${ofServers('# is candidate')}`,
    result: 'at most one leader per term',
    sentences: {
      'The change has reached a majority of the old servers, so they can no longer elect a leader without it.':
        {
          always: `at least 2 of ${ofEach('S1 S2 S3', 'not members of # are S1 S2 S3')} and ${forNone('S1 S2 S3', 'members of # are S1 S2 S3 and electable #')}`,
        },
      'Two servers lead now, but in different terms.': { test: twoLeadInDifferentTerms },
    },
  },
  'raft-figure-8/trap': {
    visible: 'leader completeness is violated and committed entry 2 of a leader is c',
    harm: `commit rule is violated and at least 3 of ${ofServers('entry 2 of # is c')}`,
    turn: `((at least 3 of ${ofServers('entry 2 of # is b')}) or (at least 3 of ${ofServers('entry 2 of # is c')})) and exactly 0 of ${ofServers('commitIndex of # is 2')}`,
    result: `at least 3 of ${ofServers('entry 2 of # is c')} and commit rule and state machine safety and exactly 0 of ${ofServers('commitIndex of # is 2')}`,
    sentences: {
      'The only copy of c has been overwritten, so b has no rival left.': {
        before: `exactly 1 of ${ofServers('entry 2 of # is c')}`,
        always: `exactly 0 of ${ofServers('entry 2 of # is c')}`,
      },
      'c has the higher term, so no log with b can win an election now.': {
        always: `exactly 0 of ${ofServers('entry 2 of # is b and electable #')}`,
      },
      'Every copy of b has been overwritten, and it was never committed.': {
        before: 'not committed entry 2 of a leader is b',
        always: `exactly 0 of ${ofServers('entry 2 of # is b')}`,
      },
      '{node} needs three votes, but too few servers are running.': {
        move: 'fire',
        after: `not {node} is leader and not at least 3 of ${ofServers('# is up')}`,
      },
      '{node} lacks a third vote: a server refuses if its own log ends in a higher term.': {
        move: 'fire',
        after: 'votes of {node} are 1 or votes of {node} are 2',
        test: ({ after, node }) =>
          serversOf(after).some(
            ({ up, state }) => up && lastTerm(state.log) > lastTerm(server(after, node).log),
          ),
      },
      '{node} is too late for this term, whose votes are already cast. It can try the next one.': {
        move: 'fire',
        after: 'not {node} is leader',
        test: ({ before, after, node }) =>
          serversOf(before).some(
            ({ id, up, state }) =>
              id !== node &&
              up &&
              state.votedFor !== null &&
              state.currentTerm === server(after, node).currentTerm,
          ),
      },
    },
  },
};
