/** Reads the rows of a pasted Raft or VR state. */
import { type LogWords, serverId } from '../../../../../protocols/kit/states/log-grid.ts';
import { WORDS as RAFT_WORDS } from '../../../../../protocols/raft/states/invariants.ts';
import { NOBODY, ROLES } from '../../../../../protocols/raft/states/servers.ts';
import { WORDS as VR_WORDS } from '../../../../../protocols/vr/states/invariants.ts';
import { isUnset, numberCell, type PasteReading, statusCell, unwrapped } from './cells.ts';
import { type PasteContext, noteIgnored, onlyField, tokensOf } from './fields.ts';
import { quote } from './groups.ts';
import { labelOf } from './labels.ts';
import { readLogs } from './logs.ts';
import type { Row } from './tables.ts';
import { isWord, PasteError } from './tokens.ts';

function withLogs(
  rows: readonly Row[],
  cells: readonly (readonly string[])[],
  words: LogWords,
  context: PasteContext,
): readonly PasteReading[] {
  const values = rows.map(({ fields }) => onlyField(fields, 'log', 'unnamed')?.value ?? []);
  return readLogs(values, words, context).map(({ label, logs, notes }) => ({
    label,
    notes,
    grid: logs.map((log, row) => [log, ...cells[row]!]),
  }));
}

/** A vote names a server as the paste does, which may not be as the lab does. */
function voteCell(rows: readonly Row[], row: number, context: PasteContext): string {
  const field = onlyField(rows[row]!.fields, 'votedFor');
  const value = unwrapped(field?.value ?? []);
  if (!field || field.value.length === 0) return '';
  if (value.every(isUnset)) return NOBODY;
  if (value.length === 1 && isWord(value[0], /^(?:self|itself|me)$/i)) return serverId(row);
  const { text, number } = labelOf(value, 'other');
  const bare = (name: string): string => name.toLowerCase().replace(/[()]|^(?:server|node) /g, '');
  const byName = rows.findIndex(({ label }) => label && bare(label.text) === bare(text));
  const byNumber = /^\p{L}* ?\d+$/u.test(text)
    ? rows.findIndex(({ label }, i) => (label?.number ?? i + 1) === number)
    : -1;
  if (byName >= 0 || byNumber >= 0) return serverId(byName >= 0 ? byName : byNumber);
  noteIgnored(context, tokensOf(field), 'that server has no row');
  return '';
}

export function readRaft(rows: readonly Row[], context: PasteContext): readonly PasteReading[] {
  const cells = rows.map(({ fields }, row) => [
    numberCell(onlyField(fields, 'epoch')),
    statusCell(fields, ROLES, context),
    voteCell(rows, row, context),
    numberCell(onlyField(fields, 'commitIndex')),
  ]);
  return withLogs(rows, cells, RAFT_WORDS, context);
}

/** The view-number is the last normal view, unless a view change is in progress. */
function lastNormalCell({ fields }: Row, context: PasteContext): string {
  const [lastNormal, view] = [onlyField(fields, 'epoch'), onlyField(fields, 'viewNumber')];
  const isChanging = fields.some(
    ({ name, value }) => name === 'status' && value.some((word) => isWord(word, /change|recover/i)),
  );
  if (!lastNormal && !isChanging) return numberCell(view);
  if (view && numberCell(view) !== numberCell(lastNormal))
    noteIgnored(context, tokensOf(view), 'a state has only the last view in which the replica was normal');
  return numberCell(lastNormal);
}

export function readVr(rows: readonly Row[], context: PasteContext): readonly PasteReading[] {
  const cells = rows.map((row) => [lastNormalCell(row, context), statusCell(row.fields, [], context)]);
  const readings = withLogs(rows, cells, VR_WORDS, context);
  const mismatchIn = ({ grid }: PasteReading): PasteError | undefined =>
    rows.flatMap(({ fields }, row) => {
      const field = onlyField(fields, 'opNumber');
      const length = grid[row]![0]!.split(' ').filter(Boolean).length;
      if (!field || numberCell(field) === '' || Number(numberCell(field)) === length) return [];
      return [
        new PasteError(
          tokensOf(field)[0]!,
          `${quote(tokensOf(field))} must be the length of the log, which is ${length}. List every entry.`,
        ),
      ];
    })[0];
  const consistent = readings.filter((reading) => !mismatchIn(reading));
  if (consistent.length === 0) throw mismatchIn(readings[0]!)!;
  return consistent;
}
