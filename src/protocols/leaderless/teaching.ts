/** What explanations and the lab say about these protocols. */
import type { Teaching } from '../../engine/teaching.ts';
import { isActive } from '../../engine/node-faults.ts';
import type { World } from '../../engine/world.ts';
import { MAX_DOUBLINGS } from './ballot.ts';
import type { ServerState } from './state.ts';

/** Recognizes a network that is slower than the longest timeout. */
function limitation({ nodes, network, setup }: World): string | undefined {
  const longest = Number(setup.options.round) * 2 ** MAX_DOUBLINGS;
  const isCapped = nodes.some((node) => isActive(node) && (node.state as ServerState).failed > MAX_DOUBLINGS);
  return isCapped && network.latencyMax > longest
    ? `This model stops doubling a round’s timeout at ${longest} ms, while messages take up to ${network.latencyMax} ms. Progress is guaranteed only if the timeout outgrows the delay.`
    : undefined;
}

const LIARS =
  'Any two quorums share a correct replica, so waiting for one keeps a liar from making the correct replicas disagree.';

/** The rules of a ballot, which both protocols share. */
const BALLOT_RULES: Teaching['rules'] = {
  'LP.0': [
    'leaderless-from-paxos/known',
    'A value may already be chosen, so a ballot begins with every server reporting how it has voted.',
  ],
  'LP.1': [
    'leaderless-from-paxos/three',
    'Up to f servers may never answer, so a ballot can wait for only n − f reports.',
  ],
  'LP.2': [
    'leaderless-together/late',
    'Among f + 1 servers at least one is correct, so the Byzantine ones alone cannot force a later ballot.',
  ],
  'LP.2w': [
    'leaderless-together/late',
    'A report of a later ballot may be a lie, so a server waits one more timeout before leaving its own.',
  ],
  'LP.2t': [
    'leaderless-together/late',
    'Servers that have moved to a later ballot will not report in this one again, so waiting here could take forever.',
  ],
  'LP.3w': [
    'leaderless-together/late',
    'A report may have been lost, and a server that moved on without a quorum would only run ahead of the others.',
  ],
  'LP.7': [
    'leaderless-from-paxos/twice',
    'Any two quorums of 2av messages share a correct server, which sends only one per ballot, so correct servers cannot vote for two values in one ballot.',
  ],
  'LP.8': [
    'leaderless-from-paxos/shown',
    'A quorum has voted for the value in one ballot, so no later ballot can prove a different value safe.',
  ],
  'LP.9': [
    'leaderless-together/late',
    'A ballot can fail through lies or late messages, and starting another is safe because any chosen value is carried into it.',
  ],
  'LP.10': [
    'leaderless-together/late',
    'A server that has decided starts no further ballot, so it must show its proof to one that is still trying.',
  ],
  'LP.11': [
    'leaderless-from-paxos/proof',
    'A quorum of signed votes proves the decision, so the sender need not be trusted.',
  ],
  'LP.12': [
    'leaderless-from-paxos/proof',
    'A Byzantine server can claim any decision, so only a quorum of signed votes counts as proof.',
  ],
};

export const leaderless: Teaching = {
  failureTimer: 'round',
  mustWait: LIARS,
  rules: {
    ...BALLOT_RULES,
    'LP.3': [
      'leaderless-together/nobody',
      'A single leader could be faulty, so every server that can prove a value safe makes the proposal that a leader would make.',
    ],
    'LP.4 LP.4p': [
      'leaderless-together/say',
      'A proposal needs one signature for each round so far, so a correct server has already passed on any that is accepted in the last round.',
    ],
    'LP.5': [
      'leaderless-together/liar',
      'A Byzantine server may sign different proposals for different servers, and relaying them exposes the difference.',
    ],
    'LP.6': [
      'leaderless-together/say',
      'If the messages were on time, all correct servers hold the same proposals and pick the same value, as if one leader had sent it.',
    ],
  },
  lab: {
    scenarios: ['four', 'seven'],
    prompts: [
      { text: 'Crash any one server. Does it matter which?', steps: ['crash'] },
      { text: 'Make a server Byzantine. Do the correct servers still agree?', steps: ['turn'] },
    ],
  },
  limitation,
};

export const byzantinePaxos: Teaching = {
  failureTimer: 'round',
  mustWait: LIARS,
  rules: {
    ...BALLOT_RULES,
    'BP.1': [
      'leaderless-from-paxos/shown',
      'The leader may lie, so its proposal must come with the signed reports that prove the value safe.',
    ],
    'BP.2': [
      'leaderless-from-paxos/twice',
      'The leader may have sent different values to different servers, so they compare what they got before anyone votes.',
    ],
  },
  lab: {
    scenarios: ['four', 'seven'],
    prompts: [
      { text: 'Crash the leader of the first ballot. Who leads the next one?', steps: ['crash'] },
      { text: 'Make that leader Byzantine instead. Do the correct servers still agree?', steps: ['turn'] },
    ],
  },
  limitation,
};
