/** Invariants that rule out a set of VR logs, in a fixed group in which no replica is down or recovering. */
import { type LogRow, type LogWords, serverId, serversInWords } from '../../kit/states/log-grid.ts';
import { logViolation } from '../../kit/states/log-invariants.ts';
import {
  beforeEpoch,
  conflicts,
  isPrefix,
  logInWords,
  type LogTree,
  logTreeOf,
} from '../../kit/states/log-tree.ts';
import { type Impossible, impossible, majorityOf, rowsWhere } from '../../kit/states/model.ts';

export const WORDS: LogWords = { epoch: 'view', leader: 'primary', index: 'op-number' };

/** Checks a view that must have started, because an entry or a replica names it. */
function violationInView(
  rows: readonly LogRow[],
  { logs, epochs }: LogTree,
  view: number,
): Impossible | undefined {
  const primary = view % rows.length;
  if ((rows[primary]!.epoch ?? view) < view)
    return impossible(
      'The primary starts its view',
      [primary],
      `View ${view} has started, so its primary, ${serverId(primary)}, was normal in it. Its last normal view cannot be ${rows[primary]!.epoch}.`,
    );

  const members = rowsWhere(rows, ({ epoch }) => epoch === view);
  const created = epochs.get(view);
  const prefixes = [...members.map((row) => logs[row]!), ...(created ? [created.full] : [])];
  for (const row of members) {
    const log = logs[row]!;
    const other = prefixes.find(
      (one) => conflicts(one, log) || !isPrefix(row === primary ? one : beforeEpoch(one, view), log),
    );
    if (other)
      return impossible(
        'One log per view',
        [row],
        `The primary of view ${view}, ${serverId(primary)}, held ${logInWords(other)} in that view. ${row === primary ? 'It only appends' : 'Its backups hold a prefix of its log, with every entry from earlier views'}, so ${serverId(row)} cannot have ${logInWords(log)}.`,
      );
  }

  const committed = members.map((row) => logs[row]!).sort((a, b) => b.length - a.length)[
    majorityOf(rows.length) - 1
  ];
  if (!committed) return undefined;
  const lacking = rowsWhere(
    logs,
    (log, row) => (rows[row]!.epoch ?? log.epoch) > view && !isPrefix(committed, log),
  );
  if (lacking.length === 0) return undefined;
  return impossible(
    'Durability',
    lacking,
    `A quorum holds ${logInWords(committed)} in view ${view}, so that log is committed and every later view starts with it. But ${serversInWords(lacking)} entered a later view without it.`,
  );
}

export function violation(rows: readonly LogRow[]): Impossible | undefined {
  const malformed = logViolation(rows, WORDS);
  if (malformed) return malformed;
  const tree = logTreeOf(rows);
  const views = new Set([...tree.epochs.keys(), ...rows.flatMap(({ epoch }) => epoch ?? [])]);
  return [...views].map((view) => violationInView(rows, tree, view)).find(Boolean);
}
