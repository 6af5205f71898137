/**
 * Decides how to read a program's fields. Where the program contradicts itself, the contradiction may be a bug or a
 * misreading. The field is then switched off, and both readings are kept as a question for the user.
 */
import { type OwnFields, RecordingError } from '../format.ts';
import type { OwnTest } from '../reading/reader.ts';
import { clipped } from '../reading/shapes.ts';
import { inventoryOf } from './inventory.ts';
import { type FieldChoices, type FieldMapping, type MappedField, mapNames, type RaftField } from './names.ts';
import { fitOffset, type LogOffset, offsetNames, startInWords, startOf } from './offset.ts';
import { commandText, numberIn, valueIn } from './own-server.ts';
import { VoteRequests } from './pre-vote.ts';
import { ConventionSurvey } from './survey.ts';

export interface DialectReading {
  /** A clause that can follow "If". */
  readonly assumes: string;
  /** What the user adds to their choices to select it. */
  readonly choices: FieldChoices;
}

export interface OpenQuestion {
  /** What leaves it open, as a sentence. */
  readonly says: string;
  readonly readings: readonly DialectReading[];
}

export interface RaftDialect {
  readonly mapping: FieldMapping;
  readonly leaderRole: unknown;
  readonly candidateRole: unknown;
  readonly isPreVote: (body: OwnFields) => boolean;
  /** The index of the list's first element before any compaction: 0 for a placeholder, otherwise 1. */
  readonly first: number;
  readonly offset: LogOffset | undefined;
  /** A compacted list begins with an element at the snapshot's own index, whose term and command cannot be trusted. */
  readonly keepsPlaceholder: boolean;
  /** What to add to the program's indexes, so that the first entry has index 1. */
  readonly shift: { readonly index: number; readonly commitIndex: number; readonly lastLogIndex: number };
  readonly choices: FieldChoices;
  readonly questions: readonly OpenQuestion[];
}

/** The remark on an RPC that is missing although every request was recognized. */
export const NONE_SENT = 'none was sent';

class DialectReader {
  readonly questions: OpenQuestion[] = [];
  readonly mapping: Record<RaftField, MappedField>;
  readonly isPreVote: RaftDialect['isPreVote'];
  readonly survey: ConventionSurvey;
  private readonly choices: FieldChoices;
  private readonly voteRequests: VoteRequests;

  constructor(tests: readonly OwnTest[], choices: FieldChoices) {
    const mapping = (this.mapping = { ...mapNames(inventoryOf(tests), choices) });
    const requests = (this.voteRequests = new VoteRequests(tests, mapping));
    this.choices = choices;
    const preVote = mapping['RequestVote.preVote'];
    if (preVote.name === undefined && !('RequestVote.preVote' in choices)) {
      const name = preVote.candidates.find((one) =>
        /^pre([^a-z]|vote|elect|cand|$)/i.test(commandText(requests.firstValue(one))),
      );
      if (name !== undefined) mapping['RequestVote.preVote'] = { ...preVote, name, remark: undefined };
    }
    const { name } = mapping['RequestVote.preVote'];
    const mark = name === undefined ? undefined : requests.firstValue(name);
    if (typeof mark === 'string')
      this.explain('RequestVote.preVote', `“${clipped(mark, 24)}” marks a pre-vote`);
    this.isPreVote = requests.markedBy(name);
    this.survey = new ConventionSurvey(
      tests,
      { ...mapping },
      offsetNames(mapping.lastIncludedIndex, choices),
      this.isPreVote,
    );

    const rpcs = ['RequestVote', 'AppendEntries', 'InstallSnapshot'] as const;
    if (mapping.RequestVote.candidates.every((type) => rpcs.some((rpc) => mapping[rpc].name === type)))
      for (const rpc of rpcs)
        if (mapping[rpc].name === undefined && !(rpc in choices))
          mapping[rpc] = { ...mapping[rpc], remark: NONE_SENT };
  }

  /** Returns the index of the list's first element. */
  readPlaceholder(): number {
    const { mapping } = this;
    const { initial, firstElementTerm } = this.survey;
    const first =
      initial.log.length > 0 || firstElementTerm! <= numberIn(initial.fields, mapping.currentTerm)! ? 0 : 1;
    if (first === 0) this.explain('log', 'begins with a placeholder');
    if (initial.log.length > 1) this.reject('log', 'is not empty at the start');
    if (firstElementTerm !== undefined && mapping['entry.term'].name === undefined)
      this.reject('log', 'needs entry.term');
    return first;
  }

  /** Indexes count from 1, unless the first entry is sent after index -1. Later requests may be wrong, and prove nothing. */
  readShift(first: number): number {
    const { lowestPrevious, firstPrevious, uncompactedFirst } = this.survey;
    const chosen = this.choices.firstIndex;
    if (chosen !== undefined && chosen !== '0' && chosen !== '1')
      throw new RecordingError('firstIndex must be 0 or 1.');
    if (chosen ? chosen === '1' : first === 0 || (lowestPrevious ?? firstPrevious) !== -1) return 0;
    this.explain('AppendEntries.prevLogIndex', 'counts from 0; Parley shows indexes from 1');
    if (!chosen && uncompactedFirst.commonest === first)
      this.ask('log', 'may count from 0 or from 1', {
        says: 'Your first entry follows index -1, but later requests count from 1.',
        readings: ['0', '1'].map((firstIndex) => ({
          assumes: `your first entry has index ${firstIndex}`,
          choices: { firstIndex },
        })),
      });
    return 1;
  }

  readOffset(first: number, shift: number): LogOffset | undefined {
    const { mapping, choices } = this;
    const fit = fitOffset(this.survey, mapping.lastIncludedIndex.name, first, shift, choices['log.start']);
    if (!fit) return undefined;
    if ('offset' in fit) {
      const { offset } = fit;
      const remark = this.survey.compaction.isCompacted
        ? `a compacted log starts at index ${startInWords(offset)}`
        : undefined;
      mapping.lastIncludedIndex = { ...mapping.lastIncludedIndex, name: offset.name, remark };
      return offset;
    }
    const readings = fit.doubts.map(startInWords).map((start): DialectReading => ({
      assumes: `the first element of your compacted log has the index ${start}`,
      choices: { 'log.start': start },
    }));
    this.reject('lastIncludedIndex', 'does not fit the compacted log');
    if (readings.length === 0) this.reject('log', 'is compacted, and needs lastIncludedIndex');
    else
      this.ask('log', 'is compacted, and its start is in doubt', {
        says:
          readings.length > 1
            ? 'Your snapshots and your requests disagree on where a compacted log starts.'
            : 'The recording does not show for certain where your compacted log starts.',
        readings:
          readings.length > 1
            ? readings
            : [...readings, { assumes: 'no field holds that index', choices: { 'log.start': null } }],
      });
    return undefined;
  }

  keepsPlaceholder(offset: LogOffset, first: number, shift: number, commitShift: number): boolean {
    const { samples, compaction, isLogEmptied, offsetNames: names } = this.survey;
    const startsUncommitted = compaction.cuts.some(
      ({ after, commitIndex }) =>
        startOf(offset, after[names.indexOf(offset.name)], first) >
        commitIndex! + Math.max(shift, commitShift),
    );
    return (
      Math.max(offset.initial ?? 1, -shift) + offset.plus <= 0 &&
      !isLogEmptied &&
      !startsUncommitted &&
      !samples.some((sample) => sample.isPending && sample.first + shift > first)
    );
  }

  readMeanings(first: number, shift: number): void {
    const { survey, mapping } = this;
    const compacted = survey.compaction.isCompacted
      ? survey.samples.filter((sample) => sample.first + shift > first)
      : [];
    if (
      survey.isCommitRelative ||
      2 * compacted.filter(({ outrunsCommit }) => outrunsCommit).length > compacted.length
    )
      for (const field of ['commitIndex', 'matchIndex'] as const)
        this.suspect(field, 'may count from the snapshot');
    if (survey.termAgrees.commonest === false)
      this.suspect('currentTerm', 'differs from the term in most requests');

    const [mark] =
      survey.isFirstRequestEarly &&
      !('RequestVote.preVote' in this.choices) &&
      !mapping['RequestVote.preVote'].name
        ? this.voteRequests.possibleMarks(mapping)
        : [];
    if (mark !== undefined) {
      this.ask('RequestVoteReply.voteGranted', 'may answer a pre-vote', {
        says: 'Your first vote request looks like a pre-vote, because its sender has not begun a new term.',
        readings: [
          {
            assumes: `the field “${mark}” tells pre-votes from real requests`,
            choices: { 'RequestVote.preVote': mark },
          },
          { assumes: 'all vote requests are real', choices: { 'RequestVote.preVote': null } },
        ],
      });
    } else if (survey.voteAgrees.commonest === false)
      this.suspect('votedFor', 'does not name the candidate after most votes');
  }

  readRoles(): Pick<RaftDialect, 'leaderRole' | 'candidateRole'> {
    const { initial, roles, candidateRole: candidates, leaderRole: leaders } = this.survey;
    const follower = valueIn(initial.fields, this.mapping.role);
    if (follower === 'follower') return { leaderRole: 'leader', candidateRole: 'candidate' };
    const candidateRole = candidates.commonest === follower ? undefined : candidates.commonest;
    const isNew = (role: unknown): boolean => role !== follower && role !== candidateRole;
    const leaderRole = isNew(leaders.commonest) ? leaders.commonest : undefined;
    if (leaderRole !== undefined && leaderRole !== 'leader')
      this.explain('role', `${clipped(commandText(leaderRole))} means leader`);
    else if (leaderRole === undefined && (leaders.values.length > 0 || roles.values.some(isNew)))
      this.reject('role', 'does not tell leaders from other servers');
    return { leaderRole, candidateRole };
  }

  private explain(field: RaftField, remark: string): void {
    const { mapping } = this;
    if (mapping[field].name !== undefined) mapping[field] = { ...mapping[field], remark };
  }

  private reject(field: RaftField, why: string): void {
    const { mapping } = this;
    const { name } = mapping[field];
    if (name !== undefined) mapping[field] = { ...mapping[field], name: undefined, remark: `${name} ${why}` };
  }

  /** Switches the field off until the user has answered. */
  private ask(field: RaftField, why: string, question: OpenQuestion): void {
    if (this.mapping[field].name !== undefined) this.questions.push(question);
    this.reject(field, why);
  }

  /** The user's word stands, since the disagreement may be the bug. */
  private suspect(field: RaftField, why: string): void {
    const { name = '' } = this.mapping[field];
    if (this.choices[field]) return;
    this.ask(field, why, {
      says: `Your field ${name} ${why}.`,
      readings: [
        { assumes: `it is the paper’s ${field}`, choices: { [field]: name } },
        { assumes: 'it means something else', choices: { [field]: null } },
      ],
    });
  }
}

export function dialectOf(tests: readonly OwnTest[], choices: FieldChoices): RaftDialect {
  const reader = new DialectReader(tests, choices);
  const { mapping, survey, questions, isPreVote } = reader;
  const first = reader.readPlaceholder();
  const index = reader.readShift(first);
  // Where there is doubt, a server is taken to claim less.
  const shift = {
    index,
    commitIndex: Math.min(index, 0 - (numberIn(survey.initial.fields, mapping.commitIndex) ?? 0)),
    lastLogIndex: Math.min(index, 0 - (survey.emptyLogIndex ?? 0)),
  };
  const offset = reader.readOffset(first, index);
  const keepsPlaceholder =
    offset !== undefined && reader.keepsPlaceholder(offset, first, index, shift.commitIndex);
  reader.readMeanings(first, index);
  return {
    mapping,
    ...reader.readRoles(),
    isPreVote,
    first,
    offset,
    keepsPlaceholder,
    shift,
    choices,
    questions,
  };
}
