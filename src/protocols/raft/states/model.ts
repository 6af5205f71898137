/** Raft states in the lab. This folder imports only types from the protocol, so other labs do not load Raft. */
import { logColumns, serverId, writeLogs } from '../../kit/states/log-grid.ts';
import { isUp } from '../../kit/states/faults.ts';
import { CRASHED, type StateModel } from '../../kit/states/model.ts';
import { violation, WORDS } from './invariants.ts';
import { rowsOf } from './moves.ts';
import { plan } from './plan.ts';
import { questions } from './questions.ts';
import { NOBODY, readServers, SERVER_COLUMNS, differencesFrom } from './servers.ts';

export const raftStates: StateModel = {
  notation: 'terms',
  kind: 'server',
  columns: [...logColumns(WORDS, 1, 'currentTerm'), ...SERVER_COLUMNS],
  help: 'Write each entry as its term, such as 1 1 2, or with a command, such as 2:X=1.',
  example: 'S1: 1 1 2\nS2: 1 1 3, term 4\nS3: 1',
  clusters: (server, nodes) => [{ ...nodes, server }],
  unsupported: ({ voters, snapshotEvery }) =>
    voters === 0 && snapshotEvery === 0
      ? undefined
      : 'To enter a state, set the options “Initial members” and “Snapshots” to 0.',
  gridOf: (world) =>
    writeLogs(rowsOf(world)).map((cells, row) => [
      ...cells,
      isUp(world, serverId(row)) ? '' : CRASHED,
      '',
      '',
    ]),
  violation: (grid) => violation(readServers(grid)),
  plan: (grid, options) => plan(readServers(grid), options),
  unmet: (grid, world) => differencesFrom(readServers(grid), world),
  force: (grid) => (recorder) => {
    readServers(grid).forEach(
      ({ log, epoch = log.at(-1)?.epoch ?? 0, role, votedFor = NOBODY, commitIndex }, row) => {
        const vote = votedFor === NOBODY ? '' : ` voted ${votedFor}`;
        const commit = commitIndex ? ` | commit ${commitIndex}` : '';
        recorder.perform({
          kind: 'given',
          node: serverId(row),
          // Only an election makes a leader.
          text: `${role === 'candidate' ? role : 'follower'} term ${epoch}${vote} : ${grid[row]![0]}${commit}`,
        });
      },
    );
    return true;
  },
  questions,
};
