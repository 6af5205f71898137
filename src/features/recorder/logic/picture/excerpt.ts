/** Cuts the few events that a picture needs out of a run, so that drawing takes the same time anywhere in it. */
import type { RecordingFinding } from '../judging/findings.ts';
import {
  callOfEvent,
  type RecordedCall,
  type RecordedEvent,
  type RecordedRun,
  type RecordedState,
} from '../run.ts';

export interface ServerSnapshot {
  readonly up: boolean;
  readonly state: RecordedState;
  /** What it last saved, if that is known. */
  readonly disk: RecordedState | undefined;
  /** The servers that it cannot reach, as a bit set. */
  readonly cuts: number;
}

export interface ExcerptFrame {
  readonly at: number;
  readonly event: RecordedEvent;
  readonly before: readonly ServerSnapshot[];
  readonly after: readonly ServerSnapshot[];
  /** It sends a request or a reply that never arrives. */
  readonly isLost: boolean;
}

/** The window's start moves by this many events, so that the picture mostly keeps still. */
const STRIDE = 25;

function changedBy(event: RecordedEvent, server: ServerSnapshot): ServerSnapshot {
  switch (event.kind) {
    case 'start':
    case 'crash':
      return {
        ...server,
        up: event.kind === 'start',
        disk: undefined,
        state: { ...server.state, role: undefined },
      };
    case 'state':
      return { ...server, state: event.state };
    case 'save':
      return { ...server, disk: event.state };
    case 'link':
      return { ...server, cuts: event.up ? server.cuts & ~(1 << event.to) : server.cuts | (1 << event.to) };
    default:
      return server;
  }
}

const isLandmark = (event: RecordedEvent): boolean =>
  event.kind === 'crash' ||
  (event.kind === 'start' && event.isRestart) ||
  (event.kind === 'state' && event.state.role === 'leader' && event.before?.role !== 'leader');

export class RunExcerpts {
  /** The positions of new leaders, crashes and restarts. */
  readonly landmarks: number[] = [];
  private readonly events: readonly RecordedEvent[];
  /** The cluster before each event, and after the last. */
  private readonly clusters: (readonly ServerSnapshot[])[];
  /** The positions of each call's first few events. */
  private readonly calls = new Map<RecordedCall | undefined, number[]>();

  constructor({ events, servers }: RecordedRun) {
    const unstarted: ServerSnapshot = { up: true, state: { lastIncludedIndex: 0 }, disk: undefined, cuts: 0 };
    this.events = events;
    this.clusters = [Array.from({ length: servers }, () => unstarted)];
    events.forEach((event, at) => {
      if (isLandmark(event)) this.landmarks.push(at);
      const cluster = this.clusters[at]!;
      const server = changedBy(event, cluster[event.node]!);
      this.clusters.push(server === cluster[event.node] ? cluster : cluster.with(event.node, server));
      if (event.kind === 'send') this.calls.set(event.call, [at]);
      else if ('call' in event && this.calls.get(event.call)!.length < STRIDE)
        this.calls.get(event.call)!.push(at);
    });
  }

  /** The latest events up to `at`. */
  latest(at: number): readonly ExcerptFrame[] {
    const from = Math.max(0, STRIDE * (Math.floor(at / STRIDE) - 2));
    const positions = Array.from({ length: at + 1 - from }, (_, i) => from + i);
    return this.framesAt(
      at,
      positions.flatMap((one) => (this.events[one]!.kind === 'drop' ? [] : [one, ...this.callAt(one)])),
    );
  }

  /** The events that a finding cites, up to `at`. An election is left out of a finding about the log that it led to. */
  evidence(at: number, finding: RecordingFinding): readonly ExcerptFrame[] {
    const isAboutLog =
      finding.index !== undefined && callOfEvent(this.events[finding.at]!)?.rpc !== 'RequestVote';
    const positions = [...finding.evidence, finding].flatMap(({ at: cited }) => {
      const event = this.events[cited]!;
      if (event.kind === 'state' && !event.before)
        return [
          this.events.findLastIndex(
            ({ kind, node }, i) => i < cited && kind === 'start' && node === event.node,
          ),
          cited,
        ];
      if (isAboutLog && callOfEvent(event)?.rpc === 'RequestVote') return [];
      return [cited, ...this.callAt(cited)];
    });
    return this.framesAt(at, positions);
  }

  private framesAt(last: number, positions: readonly number[]): readonly ExcerptFrame[] {
    return [...new Set([...positions, last])]
      .filter((one) => one <= last)
      .sort((a, b) => a - b)
      .map((one) => this.frameAt(one));
  }

  private callAt(at: number): readonly number[] {
    return this.calls.get(callOfEvent(this.events[at]!)) ?? [];
  }

  private frameAt(at: number): ExcerptFrame {
    const event = this.events[at]!;
    const kinds = this.callAt(at).map((one) => this.events[one]!.kind);
    const isCut =
      event.kind === 'send' && (this.clusters[at]![event.node]!.cuts & (1 << event.call.to)) !== 0;
    const isLost =
      (isCut || kinds.includes('drop')) && !kinds.includes(event.kind === 'send' ? 'deliver' : 'return');
    return { at, event, before: this.clusters[at]!, after: this.clusters[at + 1]!, isLost };
  }
}
