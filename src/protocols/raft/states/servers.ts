/** The optional cells of a Raft row: a server's status, vote and commitIndex. */
import type { World } from '../../../engine/world.ts';
import { type LogRow, MAX_ENTRIES, readLogs, serverId } from '../../kit/states/log-grid.ts';
import { type Column, type Grid, numberProblem, statusColumn } from '../../kit/states/model.ts';
import type { Role } from '../state.ts';
import { stateOf } from './moves.ts';

/** The cell of a server that has not voted. A blank one allows any vote. */
export const NOBODY = 'nobody';

export const ROLES: readonly Role[] = ['leader', 'follower', 'candidate'];

/** Undefined values are left to the run. */
export interface ServerRow extends LogRow {
  readonly role: Role | undefined;
  readonly votedFor: string | undefined;
  readonly commitIndex: number | undefined;
}

export const SERVER_COLUMNS: readonly Column[] = [
  statusColumn(ROLES),
  {
    label: 'votedFor',
    blank: 'any',
    none: NOBODY,
    isOptional: true,
    problem: (text, _row, size) =>
      text === '' || text === NOBODY || (/^S[1-9]$/.test(text) && Number(text[1]) <= size)
        ? undefined
        : `Enter a server from S1 to S${size}, or ${NOBODY}, or leave this blank.`,
  },
  {
    label: 'commitIndex',
    blank: 'any',
    isOptional: true,
    problem: (text) => numberProblem(text, MAX_ENTRIES),
  },
];

export const readServers = (grid: Grid): readonly ServerRow[] =>
  readLogs(grid).map((server, row) => {
    const [, , status, votedFor = '', commitIndex = ''] = grid[row]!;
    return {
      ...server,
      role: ROLES.find((role) => role === status),
      votedFor: votedFor === '' ? undefined : votedFor,
      commitIndex: commitIndex === '' ? undefined : Number(commitIndex),
    };
  });

export const differencesFrom = (rows: readonly ServerRow[], world: World): readonly string[] =>
  rows.flatMap((wanted, row) =>
    (['role', 'votedFor', 'commitIndex'] as const).flatMap((field) => {
      const actual = stateOf(world, serverId(row))[field] ?? NOBODY;
      const value = wanted[field] ?? actual;
      return value === actual
        ? []
        : [`${serverId(row)} has ${field === 'role' ? 'the role' : field} ${actual}, not ${value}`];
    }),
  );
