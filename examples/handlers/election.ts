/** Makes a protocol of the handlers in server.ts. */
import { command, defineProtocol, kindFromHandlers } from 'parley';
import * as handlers from './server.ts';

const server = kindFromHandlers(handlers, {
  role: (state) => state.role,
  vote: (state) => state.votedFor,
  epoch: null,
  decision: null,
});

export const election = defineProtocol({
  id: 'one-election',
  title: 'One election',
  cite: 'One term of a Raft election',
  kinds: { server },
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
