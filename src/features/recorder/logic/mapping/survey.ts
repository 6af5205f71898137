/** Collects the evidence on how a program's author counts, and on what the values mean. */
import type { OwnFields } from '../format.ts';
import type { OwnEvent, OwnRequest, OwnTest } from '../reading/reader.ts';
import { isSameEntry } from './compaction.ts';
import { CutFinder, type Offsets } from './cuts.ts';
import type { FieldMapping } from './names.ts';
import { entryIn, listIn, numberIn, OwnServer, valueIn } from './own-server.ts';

export class ValueTally<T> {
  private readonly counts = new Map<T, number>();

  add(value: T): void {
    this.counts.set(value, (this.counts.get(value) ?? 0) + 1);
  }

  /** The commonest first. */
  get values(): readonly T[] {
    return [...this.counts].sort(([, a], [, b]) => b - a).map(([value]) => value);
  }

  get commonest(): T | undefined {
    return this.values[0];
  }
}

/** The index that a request implies for the first element of its sender's list, and each candidate for the offset then. */
export interface LogSample {
  readonly first: number;
  /** That element is the next to be committed, so it is no placeholder. A late request may carry a placeholder too. */
  readonly isPending: boolean;
  /** Its leaderCommit is beyond its sender's commitIndex. */
  readonly outrunsCommit: boolean;
  readonly offsets: Offsets;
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
  /** The lowest prevLogIndex of the requests with entries, and the first of any request. */
  lowestPrevious: number | undefined;
  firstPrevious: number | undefined;
  /** The sender of the first vote request had not voted for itself in that term. */
  isFirstRequestEarly = false;
  readonly termAgrees = new ValueTally<boolean>();
  readonly voteAgrees = new ValueTally<boolean>();
  /** The roles of any server, of those that send AppendEntries, and of those that have just begun a term by themselves. */
  readonly roles = new ValueTally<unknown>();
  readonly leaderRole = new ValueTally<unknown>();
  readonly candidateRole = new ValueTally<unknown>();
  /** `first` in the requests that follow some entry, as long as no log has been compacted. */
  readonly uncompactedFirst = new ValueTally<number>();
  readonly samples: LogSample[] = [];
  readonly offsetNames: readonly string[];
  readonly compaction: CutFinder;
  /** commitIndex fell by as much as the log shrank at its front. */
  isCommitRelative = false;
  /** A list has lost all of its elements. */
  isLogEmptied = false;
  private readonly mapping: FieldMapping;
  private readonly isPreVote: (body: OwnFields) => boolean;
  private readonly sampled = new WeakSet<OwnServer>();
  /** Each server's latest vote request, until a state of that term has been seen. */
  private readonly standing = new WeakMap<OwnServer, OwnRequest>();
  private firstRequest: OwnRequest | undefined;
  private comparisons = 0;
  private hasState = false;

  constructor(
    tests: readonly OwnTest[],
    mapping: FieldMapping,
    offsetNames: readonly string[],
    isPreVote: (body: OwnFields) => boolean,
  ) {
    this.mapping = mapping;
    this.offsetNames = offsetNames;
    this.isPreVote = isPreVote;
    this.compaction = new CutFinder(mapping, offsetNames);
    for (const { events } of tests) {
      const servers: OwnServer[] = [];
      for (const event of events) this.read(event, servers);
    }
  }

  private read(event: OwnEvent, servers: OwnServer[]): void {
    const { mapping } = this;
    if (event.kind === 'start') servers[event.node] = new OwnServer();
    else if (event.kind === 'send') this.readRequest(event, servers[event.from]!);
    // What follows a reply is a new step.
    else if (event.kind === 'return') this.standing.delete(servers[event.request!.from]!);
    else if (event.kind === 'deliver' || event.kind === 'reply') {
      const { from, to } = event.request!;
      this.compaction.read(event, servers[to]!);
      if (
        event.kind === 'reply' &&
        this.isCandidacy(event.request!) &&
        valueIn(event.body, mapping['RequestVoteReply.voteGranted'])
      )
        this.voteAgrees.add(valueIn(servers[to]!.fields, mapping.votedFor) === from);
    } else if ((event.kind === 'state' || event.kind === 'save') && event.set) {
      const server = servers[event.node]!;
      this.readChange(event.set, server, event.line);
      if (event.kind === 'save') return;
      this.compaction.read(event, server);
      this.roles.add(valueIn(server.fields, mapping.role));
      // A request can leave before the change that it follows from has ended.
      const request = this.standing.get(server);
      if (request) this.readCandidate(request, server);
      this.standing.delete(server);
    }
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
    return type === this.mapping.RequestVote.name && !this.isPreVote(body);
  }

  /** Returns whether the server is in the request's term. */
  private readCandidate(request: OwnRequest, { fields }: OwnServer): boolean {
    const { mapping } = this;
    const [own, asked] = [
      numberIn(fields, mapping.currentTerm),
      numberIn(request.body, mapping['RequestVote.term']),
    ];
    const hasBegun =
      own === undefined ||
      asked === undefined ||
      (own >= asked && own !== numberIn(this.initial.fields, mapping.currentTerm));
    if (request === this.firstRequest) this.isFirstRequestEarly = !hasBegun;
    if (hasBegun) this.candidateRole.add(valueIn(fields, mapping.role));
    return hasBegun;
  }

  private readRequest(request: OwnRequest, server: OwnServer): void {
    const { mapping } = this;
    const { type, body } = request;
    if (type === mapping.RequestVote.name)
      this.emptyLogIndex ??= numberIn(body, mapping['RequestVote.lastLogIndex']);
    if (this.isCandidacy(request)) {
      this.firstRequest ??= request;
      if (!this.readCandidate(request, server) && !this.standing.has(server))
        this.standing.set(server, request);
    }
    if (type !== mapping.AppendEntries.name) return;
    this.leaderRole.add(valueIn(server.fields, mapping.role));
    const term = numberIn(body, mapping['AppendEntries.term']);
    if (term !== undefined) this.termAgrees.add(term === valueIn(server.fields, mapping.currentTerm));
    const previous = numberIn(body, mapping['AppendEntries.prevLogIndex']);
    const entries = listIn(body, mapping['AppendEntries.entries']);
    this.firstPrevious ??= previous;
    if (previous === undefined || entries.length === 0) return;
    this.lowestPrevious = Math.min(previous, this.lowestPrevious ?? previous);
    if (previous >= 0 && mapping['entry.term'].name !== undefined)
      this.sample(body, previous + 1, entries.take(1)[0]!, server);
  }

  /** Looks for the request's first entry, which it gives the index `index`, in its sender's list. */
  private sample(body: OwnFields, index: number, entry: OwnFields, server: OwnServer): void {
    const { mapping } = this;
    if (
      this.sampled.has(server) ||
      this.samples.length >= MOST_SAMPLES ||
      this.comparisons > MOST_COMPARISONS
    )
      return;
    this.comparisons += server.log.length;
    const sent = entryIn(entry, mapping);
    const [place, another] = server.log.flatMap((one, i) =>
      isSameEntry(entryIn(one, mapping), sent) ? [i] : [],
    );
    if (place === undefined || another !== undefined) return;
    if (!this.compaction.isCompacted) this.uncompactedFirst.add(index - place);
    this.sampled.add(server);
    this.samples.push({
      first: index - place,
      isPending: place === 0 && index === numberIn(server.fields, mapping.commitIndex, 1),
      outrunsCommit:
        numberIn(body, mapping['AppendEntries.leaderCommit'])! >
        numberIn(server.fields, mapping.commitIndex)!,
      offsets: this.offsetNames.map((name) => server.offset(name)),
    });
  }
}
