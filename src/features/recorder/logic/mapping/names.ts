/** Finds the fields of Figure 2 among a program's own names. A name that is in doubt stays unmapped. */
import { didYouMean } from '../../../../engine/spelling.ts';
import { listInWords } from '../../../../engine/words.ts';
import { RecordingError } from '../format.ts';
import type { Inventory, ValueKind } from './inventory.ts';

const TERM = [/^(?!.*(last|pre|log))(cur|cand|leader)\w*term$/, /^term(id|num\w*)$/];
const SNAPSHOT_INDEX = [/includ\w*(index|idx)$/, /snap.*(index|idx)$/];

/** For each field, the kinds of value that it may hold, and other spellings in order of preference. */
const FIELDS = {
  currentTerm: ['number', /(^|\.)cur\w*term$/, /^(my)?term(id)?$/, /state\.term$/],
  votedFor: ['number', /voted?(for|to)(id)?$/, /(^|\.)vote$/],
  role: [
    'number text flag',
    /(^|\.)(state|status)$/,
    /role|identity/,
    /(state|status)$/,
    /isleader$|(server|node|peer)type$/,
  ],
  log: ['entries', /(^|\.)logs$/, /entr(ies|ys?)$/, /log/],
  lastIncludedIndex: ['number', ...SNAPSHOT_INDEX],
  commitIndex: ['number', /commit\w*(index|idx)$/, /commit(t?ed)?$/],
  matchIndex: ['table', /match/, /replicated/],
  'entry.term': ['number', /^(?!.*snap).*term/],
  'entry.command': [
    'number text flag other',
    /^cmd$|command$/,
    /^(data|op|operation|val|value|entry|content)$/,
  ],
  RequestVote: ['rpc', /(?<!pre\w*)vote/],
  'RequestVote.term': ['number', ...TERM],
  'RequestVote.lastLogIndex': ['number', /last.*(index|idx)/],
  'RequestVote.lastLogTerm': ['number', /last.*term/],
  'RequestVote.preVote': ['flag text number', /^(is)?pre(vote|elect\w*)?$/],
  'RequestVoteReply.term': ['number', ...TERM],
  'RequestVoteReply.voteGranted': ['flag', /grant/, /^(is)?(voted?|success|ok|agreed?|accept(ed)?)$/],
  AppendEntries: ['rpc', /append/, /entr(y|ies)|replicat/],
  'AppendEntries.term': ['number', ...TERM],
  'AppendEntries.prevLogIndex': ['number', /pre.*(index|idx)/, /indexbefore/],
  'AppendEntries.prevLogTerm': ['number', /pre.*term/, /termbefore/],
  'AppendEntries.entries': ['entries', /./],
  'AppendEntries.leaderCommit': ['number', /commit/],
  'AppendEntriesReply.term': ['number', ...TERM],
  'AppendEntriesReply.success': ['flag', /suc/, /^(is)?(ok|accept(ed)?)$/],
  'AppendEntriesReply.matchIndex': ['number', /^(last)?match(ed)?(index|idx)?$/],
  InstallSnapshot: ['rpc', /snap/],
  'InstallSnapshot.term': ['number', ...TERM],
  'InstallSnapshot.lastIncludedIndex': ['number', ...SNAPSHOT_INDEX],
  'InstallSnapshotReply.term': ['number', ...TERM],
} satisfies Readonly<Record<string, readonly [kinds: string, ...spellings: RegExp[]]>>;

export type RaftField = keyof typeof FIELDS;

/** Many programs have no such field, and no check is lost by that. */
export const isOptional = (field: RaftField): boolean =>
  /preVote|Reply\.(matchIndex|term)|Snapshot|lastIncluded/.test(field);

/** Whether the names on offer for `field` depend on the choice for `owner`. */
export const isOwnedBy = (field: string, owner: string): boolean =>
  field === 'log.start'
    ? owner === 'lastIncludedIndex'
    : field !== owner && field.startsWith(owner === 'log' ? 'entry.' : owner);

/** What the user can state besides names: the number of the first entry, and the index of a compacted list's first element. */
const CONVENTIONS = ['firstIndex', 'log.start'];

/** The user's corrections, by field or convention. Null switches a field off. */
export type FieldChoices = Readonly<Record<string, string | null>>;

export interface MappedField {
  readonly field: RaftField;
  /** The program's name for it. */
  readonly name: string | undefined;
  /** Why it has no name, or how its values are read. */
  readonly remark: string | undefined;
  /** The names that hold a suitable kind of value. */
  readonly candidates: readonly string[];
}

export type FieldMapping = Readonly<Record<RaftField, MappedField>>;

const plain = (name: string): string => name.toLowerCase().replaceAll(/[_\- ]/g, '');

function guess(field: RaftField, candidates: readonly string[]): Pick<MappedField, 'name' | 'remark'> {
  const own = plain(field.split('.').at(-1)!);
  const [, ...spellings] = FIELDS[field];
  for (const spelling of [new RegExp(`^${own}$`), new RegExp(`\\.${own}$`), ...spellings]) {
    const found = candidates.filter((name) => spelling.test(plain(name)));
    if (found.length === 1) return { name: found[0], remark: undefined };
    if (found.length > 1) return { name: undefined, remark: `it could be ${found.slice(0, 3).join(' or ')}` };
  }
  return { name: undefined, remark: 'not found' };
}

function chosen(
  field: RaftField,
  name: string | null,
  candidates: readonly string[],
): Pick<MappedField, 'name' | 'remark'> {
  if (name === null) return { name: undefined, remark: 'switched off' };
  if (candidates.includes(name)) return { name, remark: undefined };
  throw new RecordingError(
    `${field} cannot be read from "${name}". ${candidates.length > 0 ? `The recording offers ${listInWords(candidates)}.` : 'The recording has no suitable field.'}`,
  );
}

export function mapNames(inventory: Inventory, choices: FieldChoices): FieldMapping {
  const fields = Object.keys(FIELDS) as RaftField[];
  const unknown = Object.keys(choices).find(
    (field) => !Object.hasOwn(FIELDS, field) && !CONVENTIONS.includes(field),
  );
  if (unknown !== undefined) {
    const hint = didYouMean(unknown, [...fields, ...CONVENTIONS]);
    throw new RecordingError(
      `There is no field "${unknown}"${hint ? ` (${hint})` : ''}. The fields are ${listInWords([...fields, ...CONVENTIONS])}.`,
    );
  }
  const mapping = {} as Record<RaftField, MappedField>;
  const namesFor = (field: RaftField): ReadonlyMap<string, ReadonlySet<ValueKind>> | undefined => {
    const [, owner, reply] = /^(\w+?)(Reply)?\./.exec(field) ?? [];
    if (owner === undefined) return inventory.state;
    if (owner === 'entry') return inventory.entries.get(mapping.log.name);
    return (reply ? inventory.replies : inventory.requests).get(mapping[owner as RaftField].name);
  };
  for (const field of fields) {
    const [kinds] = FIELDS[field];
    const fits = (kind: ValueKind): boolean =>
      (kind === 'bit' ? /number|flag/ : kind === 'empty' ? /entries|table|other/ : new RegExp(kind)).test(
        kinds,
      );
    const candidates =
      kinds === 'rpc'
        ? ([...inventory.requests.keys()] as string[])
        : [...(namesFor(field) ?? [])].flatMap(([name, seen]) => ([...seen].every(fits) ? [name] : []));
    // A log may keep its offset in its first element.
    if (field === 'lastIncludedIndex')
      for (const name of namesFor('entry.term')?.keys() ?? [])
        if (/index|idx/i.test(name)) candidates.push(FIRST_ELEMENT + name);
    const choice = choices[field];
    mapping[field] = {
      field,
      candidates,
      ...(choice === undefined ? guess(field, candidates) : chosen(field, choice, candidates)),
    };
  }
  return mapping;
}

export const FIRST_ELEMENT = 'log[0].';

/** The choices as flags of the command line. */
export const choicesInWords = (choices: FieldChoices): string =>
  Object.entries(choices)
    .map(([field, name]) => `${field}=${name ?? 'off'}`)
    .map((pair) => `--map ${/^[\w.=+-]+$/.test(pair) ? pair : `'${pair.replaceAll("'", `'\\''`)}'`}`)
    .join(' ');
