/** The claims with which challenges label nodes, mark harm and recognize dead ends. */
import type { ClaimContext, ClaimSpec } from '../../engine/protocol.ts';
import type { NodeId } from '../../engine/world.ts';
import { notesOf } from '../kit/fact-claims.ts';
import { claim, unless } from '../kit/phrases.ts';
import { clients } from '../kit/replicas.ts';
import { valueClaim } from '../kit/value-claim.ts';
import { type RaftHistory, serversOf } from './history.ts';
import { staleReads } from './stale-reads.ts';
import type { RaftBody } from './state.ts';

function wonSharedTerm({ history }: ClaimContext, node: NodeId): boolean {
  const { leaderships } = history as RaftHistory;
  return leaderships.some(
    (own) =>
      own.leader === node && leaderships.some(({ leader, term }) => term === own.term && leader !== node),
  );
}

const awaitsVotes = ({ world }: ClaimContext, node: NodeId): boolean =>
  serversOf(world).some(({ id, up, state }) => id === node && up && state.role === 'candidate') &&
  world.inFlight.some(
    ({ from, to, body: { type } }) =>
      (type === 'RequestVote' && from === node) || (type === 'RequestVoteReply' && to === node),
  );

function latestWrite({ history }: ClaimContext): string | undefined {
  const entries = (history as RaftHistory).committed;
  for (let index = entries.length; index > entries.base; index--) {
    const { command } = entries.at(index)!;
    if (command.includes('=')) return command;
  }
  return undefined;
}

export const attackClaims: readonly ClaimSpec[] = [
  claim<{ node: NodeId }>('{node} was elected', 'S1 was elected', (context, { node }) =>
    unless(notesOf(context, node, 'elected').length > 0, `${node} won no election`),
  ),
  claim<{ node: NodeId }>(
    '{node} won the same term as another server',
    'S1 won the same term as another server',
    (context, { node }) => unless(wonSharedTerm(context, node), `${node} shares no term with another leader`),
  ),
  claim<{ node: NodeId }>('{node} waits for votes', 'S1 waits for votes', (context, { node }) =>
    unless(awaitsVotes(context, node), `${node} is no candidate with a request or a reply in flight`),
  ),
  claim<{ number: number; text: string }>(
    'committed entry {number} of a leader is {text}',
    'committed entry 2 of a leader is X=3',
    ({ world }, { number, text }) =>
      unless(
        serversOf(world).some(
          ({ up, state: { role, commitIndex, log } }) =>
            up && role === 'leader' && commitIndex >= number && log.at(number)?.command === text.trim(),
        ),
        'no current leader has committed it',
      ),
  ),
  claim<{ text: string }>(
    'latest committed write is {text}',
    'latest committed write is X=3',
    (context, { text }) =>
      unless(latestWrite(context) === text.trim(), `it is ${latestWrite(context) ?? 'nothing'}`),
  ),
  claim<{ choice: 'some' | 'last' }>(
    'some|last read was stale',
    'some read was stale',
    (context, { choice }) =>
      unless(
        staleReads(context)
          .slice(choice === 'last' ? -1 : 0)
          .includes(true),
        'no newer write was applied before it began',
      ),
  ),
  claim<{ node: NodeId; text: string }>(
    '{node} stores {text}',
    'S1 stores X=3',
    ({ world }, { node, text }) =>
      unless(
        serversOf(world).some(
          ({ id, state: { log } }) =>
            id === node && log.slice(log.base + 1).some(({ command }) => command === text.trim()),
        ),
        'it is not in its log',
      ),
  ),
  claim('a follower was given a command', 'a follower was given a command', ({ events }) =>
    unless(
      events.some(({ fired }) => fired.some(({ rule }) => rule === 'CL.1h')),
      'no server refused a command',
    ),
  ),
  claim<{ node: NodeId }>('{node} skipped a duplicate', 'S1 skipped a duplicate', (context, { node }) =>
    unless(notesOf(context, node, 'repeated').length > 0, `${node} skipped nothing`),
  ),
  claim<{ text: string }>(
    'a request in flight is {text}',
    'a request in flight is X=3',
    ({ world }, { text }) =>
      unless(
        world.inFlight
          .map(({ body }) => body as RaftBody)
          .some((body) => body.type === 'ClientRequest' && body.command === text.trim()),
        'none is',
      ),
  ),
  valueClaim(
    clients,
    'pending request of {node} is {text}',
    'pending request of C1 is X=3',
    ({ state }) => state.pending?.command,
  ),
  valueClaim(
    clients,
    'queued requests of {node} are {number}',
    'queued requests of C1 are 0',
    ({ state }) => state.queue.length,
  ),
  valueClaim(
    clients,
    '{node} sends its requests to {node}',
    'C1 sends its requests to S1',
    ({ state }) => state.pending?.to ?? state.leaderHint,
  ),
  claim<{ node: NodeId }>(
    '{node} got the latest reply',
    'C1 got the latest reply',
    ({ events }, { node }) => {
      const last = events.flatMap(({ fired }) => fired).findLast(({ rule }) => rule === 'CL.2');
      return unless(last?.node === node, last ? `${last.node} got it` : 'no client got a reply');
    },
  ),
];
