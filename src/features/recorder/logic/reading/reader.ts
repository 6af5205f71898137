/** Reads a recording into its tests, and leaves out what crashed servers still do. */
import {
  type CallId,
  type OwnFields,
  RECORDING_LIMITS,
  RecordingError,
  type RecordingLine,
  type RecordedPanic,
  type StuckThread,
  valuesIn,
} from '../format.ts';
import { panicIn, stuckThreadsIn } from './end.ts';
import { EntryList, FieldReader } from './fields.ts';
import { LineSplitter, tooLarge } from './lines.ts';
import { checkEvent, checkHeader, clipped, damaged, isObject, notARecording } from './shapes.ts';

type Placed<T> = T & { readonly line: number; readonly time: number };
export type OwnRequest = Placed<Extract<RecordingLine, { kind: 'send' }>>;

/** `time` counts from the start of the test, and never decreases. `request` is the one that its `id` or `cause` names. */
export type OwnEvent = Placed<
  Exclude<RecordingLine, { kind: 'test' | 'end' | 'entry' }> | ({ readonly kind: 'stuck' } & StuckThread)
> & {
  readonly request: OwnRequest | undefined;
};

export interface OwnTest {
  readonly name: string;
  outcome: 'passed' | 'failed' | 'unfinished';
  servers: number;
  /** In ms. */
  duration: number;
  /** The test's own time limit ended it. */
  isTimedOut?: boolean;
  panic?: RecordedPanic | undefined;
  readonly events: OwnEvent[];
}

export interface OwnRecording {
  readonly tests: readonly OwnTest[];
  readonly notes: readonly string[];
}

/** A life is the line at which a running server started. */
interface OpenCall {
  readonly request: OwnRequest;
  readonly callerLife: number | undefined;
  handlerLife?: number | undefined;
  wasDelivered?: boolean;
}

export class RecordingReader {
  private readonly splitter = new LineSplitter((text, line) => this.readLine(text, line));
  private readonly tests: OwnTest[] = [];
  private fields: FieldReader | undefined;
  /** The line that is not JSON, which is tolerated if it turns out to be the last. */
  private broken: number | undefined;
  private entries = 0;
  private values = 0;
  private characters = 0;
  private hasEnded = false;
  private began: number | undefined;
  private readonly lives = new Map<number, number | undefined>();
  private readonly calls = new Map<CallId, OpenCall>();

  push(chunk: Uint8Array): void {
    this.splitter.push(chunk);
  }

  end(): OwnRecording {
    const isWhole = this.splitter.end();
    if (!this.fields) throw notARecording();
    const tests = this.tests.filter(({ servers }) => servers > 0);
    if (tests.length === 0)
      throw new RecordingError('No server starts in this recording. Record a test that runs your Raft.');
    if (this.broken) return { tests, notes: [`The last line, ${this.broken}, is cut off and was left out.`] };
    return { tests, notes: isWhole ? [] : ['The file is cut off, and was read as far as it goes.'] };
  }

  private readLine(untrimmed: string, line: number): void {
    const text = untrimmed.trim();
    if (text === '') return;
    if (this.broken)
      throw damaged(
        this.broken,
        'this is not a JSON object. Write each event as one whole line, and other output elsewhere.',
      );
    const values = valuesIn(text);
    if (values > RECORDING_LIMITS.lineValues)
      throw damaged(
        line,
        `a line may hold ${RECORDING_LIMITS.lineValues / 1e6} million values. Write a long list of entries with "keep" and "ranges".`,
      );
    this.values += values;
    this.characters += text.length;
    if (
      this.values > Math.max(RECORDING_LIMITS.values, this.characters / RECORDING_LIMITS.charactersPerValue)
    )
      throw tooLarge(`${RECORDING_LIMITS.values / 1e6} million values, most of them empty or tiny`);
    const value = parsed(text);
    if (!this.fields || (value && 'recording' in value && !('kind' in value))) {
      checkHeader(value ?? {}, line);
      this.fields = new FieldReader();
      this.beginTest('Run');
    } else if (value) {
      checkEvent(value, line);
      this.readEvent(value as RecordingLine, line, this.fields);
    } else this.broken = line;
  }

  private beginTest(name: string): void {
    if (this.tests.at(-1)?.servers === 0) this.tests.pop();
    if (this.tests.length >= RECORDING_LIMITS.tests)
      throw tooLarge(`${RECORDING_LIMITS.tests.toLocaleString('en')} tests`);
    this.tests.push({ name: clipped(name), outcome: 'unfinished', servers: 0, duration: 0, events: [] });
    this.began = undefined;
    this.hasEnded = false;
    this.lives.clear();
    this.calls.clear();
  }

  private readEvent(given: RecordingLine, line: number, fields: FieldReader): void {
    if (given.kind === 'entry') return void fields.numbered.set(given.id, given.value);
    if (given.kind === 'test') this.beginTest(given.name);
    const test = this.tests.at(-1)!;
    if (this.hasEnded) return;
    if (typeof given.time === 'number')
      test.duration = Math.max(test.duration, given.time - (this.began ??= given.time));
    if (given.kind === 'end') this.endTest(test, given, line);
    if (given.kind === 'test' || given.kind === 'end') return;

    const id = given.kind === 'state' ? given.cause : 'id' in given ? given.id : undefined;
    const call = id === undefined ? undefined : this.calls.get(id);
    const event: OwnEvent = Object.assign(given, { line, time: test.duration, request: call?.request });
    if (event.kind === 'send' || event.kind === 'reply')
      Object.assign(event, { body: fields.read(event.body, line) });
    else if ((event.kind === 'state' || event.kind === 'save') && event.set)
      Object.assign(event, { set: this.counted(fields.read(event.set, line)) });
    if (this.takesPart(event, test, call)) test.events.push(event);
  }

  private endTest(test: OwnTest, end: Extract<RecordingLine, { kind: 'end' }>, line: number): void {
    const { events, servers, duration } = test;
    const since = (time: number): number => Math.min(duration, Math.max(0, time - (this.began ?? 0)));
    this.hasEnded = true;
    if (end.unfinished !== true) test.outcome = end.failed ? 'failed' : 'passed';
    test.isTimedOut = end.timeout === true;
    test.panic = panicIn(end.panic, servers);
    for (const thread of stuckThreadsIn(end.stuck, servers)) {
      const [time, until] = [
        since(thread.time),
        thread.until === undefined ? undefined : since(thread.until),
      ];
      const at = events.findLastIndex((event) => event.time <= time) + 1;
      events.splice(at, 0, { ...thread, kind: 'stuck', line, time, until, request: undefined });
    }
  }

  private counted(set: OwnFields): OwnFields {
    for (const value of Object.values(set)) if (value instanceof EntryList) this.entries += value.length;
    if (this.entries > RECORDING_LIMITS.entries) throw tooManyEntries();
    return set;
  }

  /** Follows servers and calls. Returns whether the event is the work of a running server. */
  private takesPart(event: OwnEvent, test: OwnTest, call: OpenCall | undefined): boolean {
    const { line } = event;
    switch (event.kind) {
      case 'start':
        if ((test.servers ||= event.servers) !== event.servers)
          throw damaged(
            line,
            `this run has ${test.servers} servers, not ${event.servers}. Begin each cluster with a test event.`,
          );
        checkMember(event.node, test, line);
        if (this.lives.get(event.node)) test.events.push({ ...event, kind: 'crash' });
        this.lives.set(event.node, line);
        return true;
      case 'crash':
        return this.lives.get(event.node) !== undefined && Boolean(this.lives.set(event.node, undefined));
      case 'link':
        return event.from !== event.to;
      case 'state':
      case 'save':
      case 'apply':
        return this.lifeOf(event.node, line) !== undefined;
      case 'send': {
        if (call)
          throw damaged(line, `line ${call.request.line} already uses this id. Give each request its own.`);
        const callerLife = this.lifeOf(event.from, line);
        checkMember(event.to, test, line);
        this.calls.set(event.id, { request: event, callerLife });
        return callerLife !== undefined;
      }
      default:
        if (!call)
          throw damaged(line, `no request has this id. Write its send event before its ${event.kind} event.`);
        return call.callerLife !== undefined && this.continues(event, call);
    }
  }

  private continues({ kind, line }: OwnEvent, call: OpenCall): boolean {
    const { from, to } = call.request;
    if (kind === 'drop') return true;
    if (kind === 'return') return this.lives.get(from) === call.callerLife;
    if (kind === 'deliver') Object.assign(call, { wasDelivered: true, handlerLife: this.lives.get(to) });
    if (!call.wasDelivered)
      throw damaged(
        line,
        'this request has not been delivered. Write a deliver event when its handler begins.',
      );
    return call.handlerLife !== undefined && call.handlerLife === this.lives.get(to);
  }

  private lifeOf(node: number, line: number): number | undefined {
    if (!this.lives.has(node))
      throw damaged(line, `server ${node} has not started. Write its start event first.`);
    return this.lives.get(node);
  }
}

export const tooManyEntries = (): RecordingError =>
  tooLarge(`${RECORDING_LIMITS.entries / 1e6} million entries written to logs`);

function checkMember(node: number, { servers }: OwnTest, line: number): void {
  if (node >= servers)
    throw damaged(line, `there is no server ${node}. Number the servers from 0 to ${servers - 1}.`);
}

function parsed(text: string): OwnFields | undefined {
  try {
    const value: unknown = JSON.parse(text);
    return isObject(value) ? value : undefined;
  } catch {
    return undefined;
  }
}
