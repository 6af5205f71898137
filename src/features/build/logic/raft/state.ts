/** The part of a student's Raft that the tests and figures read. */
import type { Variables } from '../../../../api/handlers/program.ts';
import type { HandlerState } from '../../../../api/handlers/types.ts';
import { formatValue, mustBe } from '../format-value.ts';

export interface ClientCommand {
  readonly client: string;
  readonly seq: number;
}

export interface RaftEntry {
  readonly term: number;
  readonly command?: ClientCommand | null;
}

export interface RaftVariables {
  readonly role: string;
  readonly currentTerm: number;
  readonly votedFor?: unknown;
  readonly matchIndex?: unknown;
  readonly log: readonly RaftEntry[];
  readonly commitIndex: number;
}

export type RaftState = HandlerState<RaftVariables>;

export const FIELDS = {
  role: "'follower', 'candidate' or 'leader'.",
  currentTerm: 'The latest term that the server has seen.',
  log: 'Entries { term, command }. Index 1 is log[0], or log[1] if the log starts with a placeholder of term 0. A no-op has the command null.',
  commitIndex: 'The highest index that the server knows to be committed.',
};

/** The one timer that the tests know by name. */
export const ELECTION = 'election';

/** The stages that change what is checked. */
export const STAGE = { replication: 3, commitment: 5, crashes: 6, clients: 7 } as const;

/** The entries from index 1 on. Many implementations keep a placeholder at index 0. */
export const entriesOf = ({ log }: Pick<RaftVariables, 'log'>): readonly RaftEntry[] =>
  log[0]?.term === 0 ? log.slice(1) : log;

/** The numbers that `matchIndex` holds for servers, if it is an object or a Map. */
export function matchIndexOf({ matchIndex }: RaftVariables): Readonly<Record<string, number>> {
  const pairs: readonly (readonly [unknown, unknown])[] =
    matchIndex instanceof Map ? [...matchIndex] : Object.entries(matchIndex ?? {});
  return Object.fromEntries(
    pairs.filter(
      (pair): pair is [string, number] =>
        typeof pair[0] === 'string' && /^S\d$/.test(pair[0]) && typeof pair[1] === 'number',
    ),
  );
}

export const nameOf = (command: unknown): string =>
  command === null || command === undefined
    ? 'a no-op'
    : isCommand(command)
      ? `${command.client}${command.seq}`
      : formatValue(command);

export const isSameEntry = (a: RaftEntry | undefined, b: RaftEntry | undefined): boolean =>
  a?.term === b?.term && a?.command?.client === b?.command?.client && a?.command?.seq === b?.command?.seq;

/** `B2` is the second command of client B. Any other text is the first command of a client of that name. */
export function readCommand(text: string): ClientCommand {
  const [, client = text, seq = '1'] = /^(\D+)(\d{1,9})$/.exec(text) ?? [];
  return { client, seq: Number(seq) };
}

const isCount = (value: unknown): value is number => Number.isInteger(value) && (value as number) >= 0;

function isCommand(value: unknown): value is ClientCommand {
  const { client, seq } = (value ?? {}) as Partial<ClientCommand>;
  return typeof client === 'string' && isCount(seq);
}

const checkedLogs = new WeakSet<object>();

function logProblem(log: unknown): string | undefined {
  if (!Array.isArray(log)) return mustBe('log', 'an array', log);
  if (checkedLogs.has(log)) return undefined;
  for (const [i, entry] of (log as (Partial<RaftEntry> | null)[]).entries()) {
    if (entry === null) return `the log has a gap: log[${i}] is empty, but the log has ${log.length} places.`;
    if (!isCount(entry.term)) return mustBe(`log[${i}]`, 'an entry { term, command }', entry);
    const { command = null } = entry;
    if (command !== null && !isCommand(command) && !(i === 0 && entry.term === 0))
      return mustBe(`log[${i}].command`, 'a command from onCommand, or null for a no-op', command);
  }
  checkedLogs.add(log);
  return undefined;
}

/** Says which documented field has the wrong shape. */
export function stateProblem({ role, currentTerm, log, commitIndex }: Variables): string | undefined {
  // A design may add roles of its own, such as pre-candidate.
  if (typeof role !== 'string' || !/^[a-z][\w -]{0,19}$/.test(role))
    return mustBe('role', "'follower', 'candidate' or 'leader'", role);
  if (!isCount(currentTerm)) return mustBe('currentTerm', 'a whole number', currentTerm);
  if (!isCount(commitIndex)) return mustBe('commitIndex', 'a whole number', commitIndex);
  return logProblem(log);
}
