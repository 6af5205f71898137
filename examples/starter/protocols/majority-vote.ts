/** A single election: each server votes once, and a candidate with a majority becomes the leader. */
import { command, defineProtocol, type Kind, type NodeId, rulesFor, send, set } from 'parley';

interface State {
  readonly role: 'follower' | 'candidate' | 'leader';
  readonly votedFor: NodeId;
  readonly votes: readonly NodeId[];
}
type Message = { readonly type: 'RequestVote'; readonly candidate: NodeId } | { readonly type: 'Vote' };

const cite = 'One term of a Raft election';
const { onCommand, onMessage, whenever } = rulesFor<State, Message>();

const server: Kind<State, Message> = {
  letter: 'S',
  initial: () => ({ role: 'follower', votedFor: '', votes: [] }),
  // Remove votedFor here, and `parley explore` finds a run with two leaders.
  durable: () => ['votedFor'],
  timers: () => ({}),
  // The figure shows these, and the model checker steers by them. Null says that there is no such thing.
  role: (state) => state.role,
  epoch: null,
  vote: (state) => state.votedFor,
  decision: null,
  rules: {
    'V.1': onCommand({
      cite,
      says: 'A server that has not voted votes for itself and requests the other votes.',
      when: ({ self }) => self.votedFor === '',
      then: ({ id, peers }) => [
        set<State>({ role: 'candidate', votedFor: id, votes: [id] }),
        ...peers.map((peer) => send<Message>(peer, { type: 'RequestVote', candidate: id })),
      ],
      narrate: ({ id }) => `${id} becomes a candidate.`,
    }),
    'V.2': onMessage('RequestVote', {
      cite,
      says: 'A server votes for the first candidate that asks.',
      when: (c) => c.self.votedFor === '' || !c.isEnabled('VOTE-ONCE'),
      then: ({ from, message }) => [set({ votedFor: message.candidate }), send(from, { type: 'Vote' })],
      narrate: ({ id, after }) => `${id} votes for ${after.votedFor}.`,
    }),
    'V.3': onMessage('Vote', {
      cite,
      says: 'A candidate counts each voter once.',
      when: ({ self, from }) => self.role === 'candidate' && !self.votes.includes(from),
      then: ({ self, from }) => [set({ votes: [...self.votes, from].sort() })],
      narrate: ({ id, after }) => `${id} has ${after.votes.length} votes.`,
    }),
    'V.4': whenever({
      cite,
      says: 'A candidate with a majority becomes the leader.',
      when: ({ self, size }) => self.role === 'candidate' && self.votes.length > size / 2,
      then: () => [set({ role: 'leader' })],
      narrate: ({ id }) => `${id} becomes the leader.`,
    }),
  },
};

export const majorityVote = defineProtocol({
  id: 'majority-vote',
  title: 'Majority vote',
  cite,
  kinds: { server },
  fields: {
    role: 'Its role in the election.',
    votedFor: 'The candidate that it voted for.',
    votes: 'The servers that voted for it.',
  },
  properties: {
    'ONE-LEADER': {
      name: 'Election safety',
      says: 'There is at most one leader.',
      violation({ nodes }) {
        const leaders = nodes.filter(({ state }) => state.role === 'leader').map(({ id }) => id);
        return leaders.length > 1 ? `${leaders.join(' and ')} are leaders.` : undefined;
      },
    },
  },
  sometimes: {
    ELECTED: {
      says: 'a leader is elected',
      test: ({ nodes }) => nodes.some(({ state }) => state.role === 'leader'),
    },
  },
  switches: {
    'VOTE-ONCE': { says: 'Servers vote for every candidate.', rules: ['V.2'], breaks: ['ONE-LEADER'] },
  },
  scenarios: [
    {
      id: 'three',
      title: 'Three servers',
      says: 'Select a server to start its campaign.',
      nodes: { server: 3 },
      awaitsUser: true,
    },
  ],
  commands: () => ['campaign'],
  requests: ({ nodes }) => nodes.filter(({ up }) => up).map(({ id }) => command(id, 'campaign')),
});
