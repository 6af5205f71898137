/** Reads the rows of a pasted Raft or VR state. */
import { type LogWords, serverId } from '../../../protocols/kit/states/log-grid.ts';
import { WORDS as RAFT_WORDS } from '../../../protocols/raft/states/invariants.ts';
import { NOBODY, ROLES } from '../../../protocols/raft/states/servers.ts';
import { WORDS as VR_WORDS } from '../../../protocols/vr/states/invariants.ts';
import { isUnset, numberCell, type PasteReading, statusCell, unwrapped } from './cells.ts';
import { type PasteContext, noteIgnored, onlyField, tokensOf } from './fields.ts';
import { quote } from './groups.ts';
import { labelOf } from './labels.ts';
import { readLogs } from './logs.ts';
import { firstNumberOf } from './whole-cluster.ts';
import type { Row } from './tables.ts';
import { isWord, PasteError } from './tokens.ts';

/** `cellsOf` gets the pasted index of the first entry. */
function withLogs(
  rows: readonly Row[],
  cellsOf: (row: number, first: number) => readonly string[],
  words: LogWords,
  context: PasteContext,
): readonly PasteReading[] {
  const values = rows.map(({ fields }) => onlyField(fields, 'log', 'unnamed')?.value ?? []);
  return readLogs(values, words).map(({ label, logs, first: ownFirst }) => {
    const first = ownFirst === 1 ? (context.firstIndex ?? 1) : ownFirst;
    return {
      label,
      notes: first === 1 ? [] : [`The lab numbers entries from 1, so your index ${first} is now 1.`],
      unchecked: first > 1 ? [`the entries before ${words.index} ${first}`] : [],
      grid: logs.map((log, row) => [log, ...cellsOf(row, first)]),
    };
  });
}

/** The commitIndex is renumbered along with the entries. */
function commitCell({ fields }: Row, first: number): string {
  const cell = numberCell(onlyField(fields, 'commitIndex'));
  return cell && String(Math.max(0, Number(cell) - first + 1));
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
    ? rows.findIndex(({ label }, i) => (label?.number ?? i + firstNumberOf(rows)) === number)
    : -1;
  if (byName >= 0 || byNumber >= 0) return serverId(byName >= 0 ? byName : byNumber);
  noteIgnored(context, tokensOf(field), 'the cluster has no such server');
  return '';
}

export function readRaft(rows: readonly Row[], context: PasteContext): readonly PasteReading[] {
  const cells = rows.map(({ fields }, row) => [
    numberCell(onlyField(fields, 'epoch')),
    statusCell(fields, ROLES, context),
    voteCell(rows, row, context),
  ]);
  return withLogs(rows, (row, first) => [...cells[row]!, commitCell(rows[row]!, first)], RAFT_WORDS, context);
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
  const readings = withLogs(rows, (row) => cells[row]!, VR_WORDS, context);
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
