/** Compares what servers hold with what they send, which shows how their author counts and what the values mean. */
import type { OwnFields } from '../format.ts';
import type { OwnEvent, OwnRequest, OwnTest } from '../reading/reader.ts';
import type { FieldMapping } from './names.ts';
import { entryIn, listIn, numberIn, OwnServer, valueIn } from './own-server.ts';

export class ValueTally<T> {
  private readonly counts = new Map<T, number>();

  add(value: T): void {
    this.counts.set(value, (this.counts.get(value) ?? 0) + 1);
  }

  get commonest(): T | undefined {
    return [...this.counts].sort(([, a], [, b]) => b - a)[0]?.[0];
  }
}

/** The index that a request implies for the first element of its sender's list, and each candidate for the offset then. */
export interface LogSample {
  readonly first: number;
  /** That element is the next to be committed, so it is no placeholder. A late request may carry a placeholder too. */
  readonly isPending: boolean;
  /** Its leaderCommit is beyond its sender's commitIndex. */
  readonly outrunsCommit: boolean;
  readonly offsets: readonly (number | undefined)[];
}

/** Bounds on the work of placing the log. */
const [MOST_SAMPLES, MOST_COMPARISONS] = [2000, 1_000_000];

export class ConventionSurvey {
  /** A server that has just started for the first time. */
  readonly initial = new OwnServer();
  /** The term of the first element that any log holds. */
  firstElementTerm: number | undefined;
  /** What a candidate with an empty log gives as lastLogIndex. */
  emptyLogIndex: number | undefined;
  readonly termAgrees = new ValueTally<boolean>();
  readonly voteAgrees = new ValueTally<boolean>();
  readonly leaderRole = new ValueTally<unknown>();
  readonly candidateRole = new ValueTally<unknown>();
  /** `first` in each test's first request with entries, before which nothing can have been compacted. */
  readonly uncompactedFirst = new ValueTally<number>();
  readonly samples: LogSample[] = [];
  /** commitIndex fell by as much as the log shrank at its front. */
  isCommitRelative = false;
  /** A list has lost all of its elements. */
  isLogEmptied = false;
  private readonly mapping: FieldMapping;
  private readonly sampled = new WeakSet<OwnServer>();
  private comparisons = 0;
  private hasState = false;
  private hasEntries = false;

  constructor(tests: readonly OwnTest[], mapping: FieldMapping) {
    this.mapping = mapping;
    for (const { events } of tests) {
      const servers: OwnServer[] = [];
      this.hasEntries = false;
      for (const event of events) this.read(event, servers);
    }
  }

  private read(event: OwnEvent, servers: OwnServer[]): void {
    const { mapping } = this;
    if (event.kind === 'start') servers[event.node] = new OwnServer();
    else if (event.kind === 'send') this.readRequest(event, servers[event.from]!);
    else if (event.kind === 'reply' && this.isCandidacy(event.request!)) {
      const { from, to } = event.request!;
      if (valueIn(event.body, mapping['RequestVoteReply.voteGranted']))
        this.voteAgrees.add(valueIn(servers[to]!.fields, mapping.votedFor) === from);
    } else if ((event.kind === 'state' || event.kind === 'save') && event.set)
      this.readChange(event.set, servers[event.node]!, event.line);
  }

  private readChange(set: OwnFields, server: OwnServer, line: number): void {
    const { mapping } = this;
    if (!this.hasState) this.initial.update(set, mapping, line);
    this.hasState ||= Object.keys(set).length > 0;
    const { length } = server.log;
    const fall = numberIn(server.fields, mapping.commitIndex)! - numberIn(set, mapping.commitIndex)!;
    if (server.update(set, mapping, line) <= 1) {
      this.sampled.delete(server);
      this.isLogEmptied ||= length > 0 && server.log.length === 0;
      this.isCommitRelative ||= fall > 0 && fall === length - server.log.length;
    }
    this.firstElementTerm ??= server.log[0] && entryIn(server.log[0], mapping).term;
  }

  private isCandidacy({ type, body }: OwnRequest): boolean {
    return type === this.mapping.RequestVote.name && !valueIn(body, this.mapping['RequestVote.preVote']);
  }

  private readRequest(request: OwnRequest, server: OwnServer): void {
    const { mapping } = this;
    const { type, body } = request;
    const role = valueIn(server.fields, mapping.role);
    if (this.isCandidacy(request)) {
      this.candidateRole.add(role);
      this.emptyLogIndex ??= numberIn(body, mapping['RequestVote.lastLogIndex']);
    }
    if (type !== mapping.AppendEntries.name) return;
    this.leaderRole.add(role);
    const term = numberIn(body, mapping['AppendEntries.term']);
    if (term !== undefined) this.termAgrees.add(term === valueIn(server.fields, mapping.currentTerm));
    if (
      this.sampled.has(server) ||
      this.samples.length >= MOST_SAMPLES ||
      this.comparisons > MOST_COMPARISONS
    )
      return;

    const index = numberIn(body, mapping['AppendEntries.prevLogIndex'], 1);
    const [sent] = listIn(body, mapping['AppendEntries.entries'])
      .take(1)
      .map((one) => entryIn(one, mapping));
    if (!sent || mapping['entry.term'].name === undefined || index === undefined) return;
    this.comparisons += server.log.length;
    const [place, another] = server.log.flatMap((one, i) => {
      const held = entryIn(one, mapping);
      return held.term === sent.term && held.command === sent.command ? [i] : [];
    });
    if (place === undefined || another !== undefined) return;
    if (!this.hasEntries) this.uncompactedFirst.add(index - place);
    this.hasEntries = true;
    this.sampled.add(server);
    this.samples.push({
      first: index - place,
      isPending: place === 0 && index === numberIn(server.fields, mapping.commitIndex, 1),
      outrunsCommit:
        numberIn(body, mapping['AppendEntries.leaderCommit'])! >
        numberIn(server.fields, mapping.commitIndex)!,
      offsets: mapping.lastIncludedIndex.candidates.map((name) => server.offset(name)),
    });
  }
}
