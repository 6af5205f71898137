/** VR states in the lab. This folder imports only types from the protocol, so other labs do not load VR. */
import { logColumns, type LogRow, readLogs, writeLogs } from '../../kit/states/log-grid.ts';
import { CRASHED, type Grid, type StateModel, statusColumn } from '../../kit/states/model.ts';
import { violation, WORDS } from './invariants.ts';
import { hasState, recover, replicasOf, rowsOf } from './moves.ts';
import { plan } from './plan.ts';
import { questions } from './questions.ts';

const MAX_CLIENTS = 9;

/** A crash erases a replica's state, so a crashed row that is left blank may have held the most recent log. */
function readReplicas(grid: Grid): readonly LogRow[] {
  const rows = readLogs(grid);
  const rankOf = ({ log, epoch }: LogRow): number => epoch ?? log.at(-1)?.epoch ?? 0;
  const [latest] = rows.toSorted((a, b) => rankOf(b) - rankOf(a) || b.log.length - a.log.length);
  return rows.map((row, i) => (grid[i]!.join('') === CRASHED ? latest! : row));
}

export const vrStates: StateModel = {
  notation: 'views',
  kind: 'server',
  columns: [...logColumns(WORDS, 0, 'Last normal view'), statusColumn()],
  help: 'Write each entry as the view that assigned it, such as 0 0 1, or with a request, such as 1:X=1. S1 is the primary of view 0.',
  example: 'S1: 0 0, view 0\nS2: 0 1, view 1\nS3: 0, view 1',
  clusters: (server, { client = 1 }) =>
    Array.from({ length: MAX_CLIENTS - client + 1 }, (_, extra) => ({ server, client: client + extra })),
  unsupported: ({ voters }) =>
    voters === 0 ? undefined : 'To enter a state, set the option “Initial members” to 0.',
  gridOf(world) {
    const cells = writeLogs(rowsOf(world));
    return replicasOf(world).map((replica, row) =>
      hasState(replica) ? [...cells[row]!, ''] : ['', '', CRASHED],
    );
  },
  violation: (grid) => violation(readReplicas(grid)),
  plan: (grid) => plan(readReplicas(grid)),
  recover,
  questions,
};
