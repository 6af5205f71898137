/** Rewrites an exported run as programs with other conventions would record it. None of them changes what happens. */
import { Rng } from '../../src/features/checker/logic/rng.ts';
import type { OwnFields, RecordingLine } from '../../src/features/recorder/logic/format.ts';

type Rewrite = (lines: readonly RecordingLine[]) => readonly RecordingLine[];
type Change = (fields: OwnFields) => OwnFields;

export const inStates =
  (change: Change): Rewrite =>
  (lines) =>
    lines.map((line) => ('set' in line && line.set ? { ...line, set: change(line.set) } : line));

/** Changes states, bodies and entries alike. */
function everywhere(change: (name: string, value: unknown) => readonly [string, unknown]): Rewrite {
  const all: Change = (fields) =>
    Object.fromEntries(
      Object.entries(fields).map(([name, value]) =>
        change(name, name === 'log' || name === 'entries' ? (value as OwnFields[]).map(all) : value),
      ),
    );
  return (lines) =>
    inStates(all)(lines).map((line) => ('body' in line ? { ...line, body: all(line.body) } : line));
}

const lessOne = (names: RegExp): Rewrite =>
  everywhere((name, value) => [
    name,
    !names.test(name)
      ? value
      : Array.isArray(value)
        ? value.map((one: number) => one - 1)
        : (value as number) - 1,
  ]);

export const renamed = (names: Readonly<Record<string, string>>): Rewrite =>
  everywhere((name, value) => [names[name] ?? name, value]);

const withPlaceholder: Change = (set) => ({
  ...set,
  log: [{ term: -1, command: null }, ...(set.log as OwnFields[])],
});

/** Moves deliveries earlier and replies later, and lets a request leave before the change that caused it has ended. */
export const threaded: Rewrite = (lines) => {
  const rng = new Rng(lines.length);
  const moved = [...lines];
  const idOf = (line: RecordingLine): unknown => ('id' in line ? line.id : undefined);
  const maySwap = (a: RecordingLine, b: RecordingLine): boolean =>
    (a.kind === 'reply' || b.kind === 'deliver') &&
    idOf(a) !== idOf(b) &&
    ![a, b].some(({ kind }) => /start|crash|test|end/.test(kind));
  const swap = (i: number): unknown => moved.splice(i - 1, 2, moved[i]!, moved[i - 1]!);
  for (let i = 2; i < moved.length; i++)
    if (moved[i]!.kind === 'send' && moved[i - 1]!.kind === 'state' && rng.chance(0.5)) swap(i);
  for (let round = 0; round < 8; round++)
    for (let i = 1; i < moved.length; i++) if (maySwap(moved[i - 1]!, moved[i]!) && rng.chance(0.7)) swap(i);
  return moved;
};

/** Sends pre-votes as RequestVote, and marks both kinds with a field. */
export const preVotesBy =
  (name: string, pre: unknown, real: unknown): Rewrite =>
  (lines) =>
    lines.map((line) =>
      line.kind === 'send' && line.type.endsWith('Vote')
        ? {
            ...line,
            type: 'RequestVote',
            body: { ...line.body, [name]: line.type === 'PreVote' ? pre : real },
          }
        : line,
    );

export const DIALECTS: Readonly<Record<string, Rewrite>> = {
  'the paper’s names': (lines) => lines,
  'abbreviated names': renamed({
    currentTerm: 'cur_term',
    votedFor: 'voteFor',
    role: 'state',
    log: 'logs',
    lastIncludedIndex: 'snapshotIdx',
    commitIndex: 'commitIdx',
    term: 'Term',
    command: 'Cmd',
    prevLogIndex: 'PreIdx',
    entries: 'Logs',
    voteGranted: 'Granted',
    success: 'Ok',
  }),
  'numbers for roles, votes and answers': everywhere((name, value) => [
    name,
    name === 'role'
      ? ['leader', 'follower', 'candidate'].indexOf(value as string)
      : name === 'votedFor'
        ? (value ?? -1)
        : typeof value === 'boolean'
          ? Number(value)
          : value,
  ]),
  'a flag for the role': inStates(({ role, ...set }) => ({ ...set, isLeader: role === 'leader' })),
  'no role': inStates(({ role: _, ...set }) => set),
  'a placeholder': inStates(withPlaceholder),
  'a placeholder until the first snapshot': inStates((set) =>
    set.lastIncludedIndex === 0 ? withPlaceholder(set) : set,
  ),
  'the offset in the placeholder': inStates(({ lastIncludedIndex, ...set }) => ({
    ...set,
    log: (withPlaceholder(set).log as OwnFields[]).map((entry, i) => ({
      ...entry,
      index: i + (lastIncludedIndex as number),
    })),
  })),
  'the index of the first element': inStates(({ lastIncludedIndex: index, ...set }) =>
    index === 0 ? { ...withPlaceholder(set), logBase: 0 } : { ...set, logBase: (index as number) + 1 },
  ),
  'a nested log': inStates(({ log, lastIncludedIndex, ...set }) => ({
    ...set,
    store: { entries: log, first: (lastIncludedIndex as number) + 1 },
  })),
  'an offset with a vague name': renamed({ lastIncludedIndex: 'offset' }),
  'a placeholder and a vague offset': (lines) =>
    renamed({ lastIncludedIndex: 'base' })(inStates(withPlaceholder)(lines)),
  'no offset until the first snapshot': inStates(({ lastIncludedIndex: index, ...set }) => ({
    ...set,
    snapshot: { index: index === 0 ? null : index },
  })),
  'pre-votes marked by text': preVotesBy('phase', 'pre', 'real'),
  'terms from −1': lessOne(/term$/i),
  'indexes from 0': lessOne(/Index$|leaderCommit/),
  'concurrent handlers': threaded,
};
