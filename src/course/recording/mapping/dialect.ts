/** Decides how to read a program's fields. One whose values contradict the program's own messages is switched off. */
import type { OwnTest } from '../reading/reader.ts';
import { clipped } from '../reading/shapes.ts';
import { inventoryOf } from './inventory.ts';
import { type FieldChoices, type FieldMapping, FIRST_ELEMENT, mapNames, type RaftField } from './names.ts';
import { commandText, numberIn, valueIn } from './own-server.ts';
import { ConventionSurvey } from './survey.ts';

/** After compaction, the first element of the list has the index `plus` more than the field `name`. */
export interface LogOffset {
  readonly name: string;
  readonly plus: number;
  readonly initial: number | undefined;
}

export interface RaftDialect {
  readonly mapping: FieldMapping;
  readonly leaderRole: unknown;
  readonly candidateRole: unknown;
  /** The index of the list's first element before any compaction: 0 for a placeholder, otherwise 1. */
  readonly first: number;
  readonly offset: LogOffset | undefined;
  /** A compacted list begins with an element at the snapshot's own index, whose term and command cannot be trusted. */
  readonly keepsPlaceholder: boolean;
  /** What to add to the program's indexes, so that the first entry has index 1. */
  readonly shift: { readonly index: number; readonly commitIndex: number; readonly lastLogIndex: number };
}

const OFFSET_NAME = /includ|snap|base|offset|start|first|compact|trim|index0|\[0\]/i;

/** The share of requests that must agree with an offset. A request can be older than its sender's state. */
const AGREEMENT = 0.9;

function fitOffset(
  survey: ConventionSurvey,
  mapping: FieldMapping,
  first: number,
  shift: number,
  isChosen: boolean,
): LogOffset | 'unknown' | undefined {
  const { name: guessed, candidates } = mapping.lastIncludedIndex;
  const compacted = survey.samples.filter((sample) => sample.first + shift !== first);
  if (compacted.length === 0 && guessed !== undefined) {
    const initial = survey.initial.offset(guessed);
    return { name: guessed, initial, plus: guessed.startsWith(FIRST_ELEMENT) ? shift : first + shift };
  }
  if (compacted.length === 0) return mapping.InstallSnapshot.name === undefined ? undefined : 'unknown';
  const fits = candidates.flatMap((name, i) => {
    if (name !== guessed && (isChosen || !OFFSET_NAME.test(name) || /term/i.test(name))) return [];
    const initial = survey.initial.offset(name);
    return [0, 1, 2].map((plus) => {
      const misses = survey.samples.filter(
        ({ first: implied, offsets }) =>
          implied + shift !== (offsets[i] === initial ? first : offsets[i]! + plus),
      );
      return { name, plus, initial, misses: misses.length };
    });
  });
  const [best] = fits.sort(
    (a, b) =>
      a.misses - b.misses || Number(b.name === guessed) - Number(a.name === guessed) || a.plus - b.plus,
  );
  return best && best.misses <= (1 - AGREEMENT) * compacted.length ? best : 'unknown';
}

export function dialectOf(tests: readonly OwnTest[], choices: FieldChoices): RaftDialect {
  const mapping = { ...mapNames(inventoryOf(tests), choices) };
  const survey = new ConventionSurvey(tests, mapping);
  const { initial, firstElementTerm } = survey;
  const explain = (field: RaftField, remark: string): void => {
    if (mapping[field].name !== undefined) mapping[field] = { ...mapping[field], remark };
  };
  const reject = (field: RaftField, why: string): void => {
    const { name } = mapping[field];
    if (name !== undefined) mapping[field] = { ...mapping[field], name: undefined, remark: `${name} ${why}` };
  };

  const first =
    initial.log.length > 0 || firstElementTerm! <= numberIn(initial.fields, mapping.currentTerm)! ? 0 : 1;
  const index = first - (survey.uncompactedFirst.commonest ?? first);
  const offset = fitOffset(survey, mapping, first, index, 'lastIncludedIndex' in choices);
  if (first === 0) explain('log', 'begins with a placeholder');
  if (index !== 0)
    explain('AppendEntries.prevLogIndex', `counts from ${1 - index}; Parley shows indexes from 1`);
  if (initial.log.length > 1) reject('log', 'is not empty at the start');
  if (firstElementTerm !== undefined && mapping['entry.term'].name === undefined)
    reject('log', 'needs entry.term');
  if (offset === 'unknown') {
    reject('lastIncludedIndex', 'does not fit the indexes in the requests');
    reject('log', 'is compacted, and needs lastIncludedIndex');
  } else if (offset)
    mapping.lastIncludedIndex = { ...mapping.lastIncludedIndex, name: offset.name, remark: undefined };
  const compacted = survey.samples.filter((sample) => sample.first + index > first);
  if (
    survey.isCommitRelative ||
    2 * compacted.filter(({ outrunsCommit }) => outrunsCommit).length > compacted.length
  )
    for (const field of ['commitIndex', 'matchIndex'] as const) reject(field, 'may count from the snapshot');

  // The user's word stands, since the disagreement may be the bug.
  if (survey.termAgrees.commonest === false && !choices.currentTerm)
    reject('currentTerm', 'differs from the term in most requests');
  if (survey.voteAgrees.commonest === false && !choices.votedFor)
    reject('votedFor', 'does not name the candidate after most votes');

  const follower = valueIn(initial.fields, mapping.role);
  const [leaderRole, candidateRole] =
    follower === 'follower'
      ? ['leader', 'candidate']
      : [survey.leaderRole.commonest, survey.candidateRole.commonest];
  if (leaderRole === follower || leaderRole === candidateRole)
    reject('role', 'does not tell leaders from other servers');
  else if (leaderRole !== undefined && leaderRole !== 'leader')
    explain('role', `${clipped(commandText(leaderRole))} means leader`);

  return {
    mapping,
    leaderRole,
    candidateRole: candidateRole === follower ? undefined : candidateRole,
    first,
    offset: offset === 'unknown' ? undefined : offset,
    keepsPlaceholder:
      typeof offset === 'object' &&
      Math.max(offset.initial ?? 1, -index) + offset.plus <= 0 &&
      !survey.isLogEmptied &&
      !compacted.some(({ isPending }) => isPending),
    // Where there is doubt, a server is taken to claim less.
    shift: {
      index,
      commitIndex: Math.min(index, 0 - (numberIn(initial.fields, mapping.commitIndex) ?? 0)),
      lastLogIndex: Math.min(index, 0 - (survey.emptyLogIndex ?? 0)),
    },
  };
}
