/** What explanations and the lab say about this protocol. */
import type { Teaching } from '../../engine/teaching.ts';
import type { ServerState, TangaroaBody } from './state.ts';
import { isActive, isEnabledAt } from '../../engine/node-faults.ts';
import { withVerb } from '../../engine/words.ts';
import { isCut, type Node, type World } from '../../engine/world.ts';
import { serversOf } from '../kit/judging.ts';
import { quorum } from './checks.ts';

/** Recognizes the stale leader that blocks every election. */
function limitation(world: World): string | undefined {
  const servers = serversOf(world) as readonly Node<ServerState>[];
  const voters = servers.filter((node) => isActive(node) && world.byzantine[node.id] !== 'stays silent');
  const [leader, successor] = voters.filter(({ state }) => state.role === 'leader');
  if (!leader || successor || voters.length !== quorum({ size: servers.length })) return undefined;
  // Across a cut, its vote would not help.
  if (voters.some((from) => voters.some((to) => isCut(world, from.id, to.id)))) return undefined;
  const { id, state } = leader;
  const ahead = voters.filter((node) => node.state.term > state.term).map((node) => node.id);
  return ahead.length > 0 && !(id in world.byzantine) && isEnabledAt(world, leader, 'TSW-LAZY')
    ? `${id} keeps leading term ${state.term}, while ${withVerb(ahead, 'moves', 'move')} on. An election needs its vote, but a leader never times out and so never votes. Tangaroa’s original implementation has the same flaw.`
    : undefined;
}

export const teaching: Teaching = {
  mustWait:
    'A server waits for a quorum because any two share a correct server, which backs only one leader in a term.',
  commitRule: 'CM.1',
  proposalsIn(body) {
    const message = body as TangaroaBody;
    if (message.type !== 'AppendEntries') return [];
    const { term, after, entries } = message;
    return entries.map(({ command }, i) => ({ epoch: term, position: after + 1 + i, value: command }));
  },
  rules: {
    'SRV.B': [
      'tangaroa-broken/forgery',
      'Only a quorum of signed votes makes a leader, so every server starts as a follower.',
    ],
    'RV.1': [
      'tangaroa-can-raft/drawer',
      'A server holds its vote back until its own timer expires, so a Byzantine candidate cannot depose a leader that the others still hear from.',
    ],
    'RV.2': [
      'tangaroa-broken/rushing',
      'The checks prevent a second vote in one term and stop a candidate that is behind or ignored a client, but not one that lies about its log.',
    ],
    'RV.3': [
      'tangaroa-can-raft/drawer',
      'The voter’s own timeout shows that it has heard from no working leader, so it need not take the candidate’s word.',
    ],
    'RV.4': [
      'tangaroa-can-raft/drawer',
      'A server with no working leader and no candidate to vote for must become a candidate itself, or the cluster could wait forever.',
    ],
    'RV.5': [
      'tangaroa-broken/forgery',
      'Any two quorums share a correct server, which votes once per term, so no other candidate can win this term.',
    ],
    'AE.0 CR.5s': [
      'tangaroa-broken/forgery',
      'A Byzantine server could invent a request, so only the client’s signature shows that a request is real.',
    ],
    'AE.1': [
      'tangaroa-broken/forgery',
      'A Byzantine server could simply claim to lead, so a follower takes entries only from one that has shown a quorum of signed votes.',
    ],
    'AE.2': [
      'tangaroa-broken/forgery',
      'Following a sender that is outdated, unelected or ignoring a client would let one faulty server take over or stall the cluster.',
    ],
    'AE.4': [
      'tangaroa-can-raft/stories',
      'The follower’s log differs from the leader’s at an unknown index, so only the start of the log is sure to match.',
    ],
    'CM.1': [
      'tangaroa-can-raft/everybody',
      'A Byzantine leader could announce a false commit index, so each server commits only once it has counted a quorum of signed hashes that match its own log.',
    ],
    'LD.1': [
      'tangaroa-can-raft/drawer',
      'Followers take silence for a failed leader, so the leader keeps sending, which also replaces lost entries.',
    ],
    'CR.1': [
      'pbft-one-lies/witnesses',
      'A client that misses its replies asks again, and executing the request twice could change the result.',
    ],
    'CR.2 CR.5 CR.6': [
      'tangaroa-can-raft/everybody',
      'Only the leader appends new entries, which puts the requests in one order for the followers to compare.',
    ],
    'CR.3': [
      'tangaroa-can-raft/useless',
      'A Byzantine leader could send heartbeats and still ignore a client, so a request that keeps coming back counts against the leader.',
    ],
    'CR.4': [
      'tangaroa-can-raft/useless',
      'Only the leader may append a request, and a follower that counts the client’s retries can notice when the leader does not.',
    ],
    'CL.2': [
      'pbft-one-lies/witnesses',
      'At most f servers lie, so f + 1 matching replies include a correct one.',
    ],
    'CL.3': [
      'tangaroa-can-raft/useless',
      'The leader may have failed or may be ignoring the request, and the other servers can notice only if the client tells them.',
    ],
  },
  lab: {
    scenarios: ['four', 'seven'],
    prompts: [
      {
        text: 'Crash the leader. What must its successor show before the others follow it?',
        steps: ['crash leader'],
      },
      {
        text: 'Make the leader Byzantine, so that it tells two stories. Can it get two correct servers to commit different entries?',
        steps: ['turn leader'],
      },
      {
        text: 'Cut the leader and a client off from the others. Once they have a new leader, heal the network. What happens to the old leader’s log?',
        steps: ['cut', 'heal'],
      },
      {
        text: 'Crash a follower, wait for a few commands and restart it. How does it catch up?',
        steps: ['crash follower', 'restart'],
      },
      {
        text: 'Crash one follower after another. When does the cluster stop committing? Then restart one.',
        steps: ['crash follower', 'crash follower', 'restart'],
      },
    ],
  },
  limitation,
};
