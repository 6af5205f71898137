/** Collects what goes wrong with the processes of one run, for its `end` line: stuck goroutines, a panic, a timeout. */
import { ENDED_WITH_LOCK, type RecordingLine, type StuckThread } from '../../logic/format.ts';
import type { CrashReports } from './crash-reports.ts';
import type { RawStuckLine, RawTroubleLine } from './raw-line.ts';

/** `died` means that the test's process ended during the test. */
export type RunOutcome = 'passed' | 'failed' | 'panicked' | 'died';

/** The server of each life. */
type Running = ReadonlyMap<string, number>;

/** In µs: the silence after which a server's process counts as dead, and how long Go may take to print a panic. */
const [SILENCE, PRINTING] = [2e6, 10e6];

/** Node and Go round the same clock differently. */
const CLOCK_ERROR = 50_000;

/** By the goroutine's status, as Go names it. */
const DOINGS: readonly (readonly [RegExp, string])[] = [
  [/^gone/, ENDED_WITH_LOCK],
  [/^rpc/, 'waits for the reply to an RPC'],
  [/^chan send/, 'waits to send on a channel'],
  [/^chan receive/, 'waits to receive from a channel'],
  [/^select/, 'waits in a select statement'],
  [/^sleep/, 'sleeps'],
  [/Cond/, 'waits on a condition variable'],
  [/Mutex/, 'waits for a lock'],
  [/^semacquire|WaitGroup/, 'waits for a lock or a WaitGroup'],
];

export class RunTrouble {
  readonly #began: number;
  readonly #stuck = new Map<
    string,
    { readonly line: RawStuckLine; readonly life: string; readonly node: number; until?: number }
  >();
  /** When each process last showed that it was alive. */
  readonly #alive = new Map<string, number>();
  #death: { readonly node: number; readonly micros: number; readonly isCertain: boolean } | undefined;

  constructor(began: number) {
    this.#began = began;
  }

  get hasPanicked(): boolean {
    return this.#death?.isCertain === true;
  }

  read(line: RawTroubleLine, running: Running, micros: number): void {
    if (line.kind === 'alive') return void this.#alive.set(line.process, micros);
    const node = running.get(line.life);
    if (node === undefined || this.hasPanicked) return;
    if (line.kind === 'panic') this.#death = { node, micros, isCertain: true };
    else if (line.kind === 'stuck') this.#stuck.set(line.id, { line, life: line.life, node });
    else if (this.#stuck.has(line.id)) this.#stuck.get(line.id)!.until = micros;
  }

  /** The cluster is about to be shut down. A server that is a process of its own may have died unnoticed. */
  close(running: Running, micros: number): void {
    for (const [life, node] of running) {
      const last = this.#alive.get(life.replace(/\d+$/, '')) ?? micros;
      if (micros - last > SILENCE && last < (this.#death?.micros ?? Infinity) && !this.hasPanicked)
        this.#death = { node, micros: last, isCertain: false };
    }
    // When a server that has crashed stopped being stuck is unknown.
    for (const [id, { life, until }] of this.#stuck)
      if (until === undefined && !running.has(life)) this.#stuck.delete(id);
  }

  end(outcome: RunOutcome, crashes: CrashReports, micros: number): RecordingLine {
    const death = this.#death;
    const endsProcess = outcome === 'died' || outcome === 'panicked';
    const report = death
      ? crashes.take(death.micros - CLOCK_ERROR, micros + (endsProcess ? PRINTING : Infinity))
      : endsProcess
        ? crashes.take(micros - SILENCE, micros + PRINTING)
        : undefined;
    const panic = report?.isTimeout ? undefined : report;
    const stuck = this.#threads();
    return {
      kind: 'end',
      failed: outcome !== 'passed',
      ...(outcome === 'died' && { unfinished: true }),
      ...(report?.isTimeout && { timeout: true }),
      ...((panic !== undefined || this.hasPanicked || outcome === 'panicked') && {
        panic: { node: death?.node, message: panic?.message, stack: panic?.stack },
      }),
      ...(stuck.length > 0 && { stuck }),
    };
  }

  #threads(): readonly StuckThread[] {
    const time = (micros: number): number => (micros - this.#began) / 1000;
    return [...this.#stuck.values()].flatMap(({ line, node, until }): StuckThread[] => {
      const doing = DOINGS.find(([status]) => status.test(line.status))?.[1];
      // A goroutine that was ready to run, and went on, may only have waited for a processor.
      if (doing === undefined && until !== undefined) return [];
      return [
        {
          node,
          time: time(line.since),
          until: until === undefined ? undefined : time(until),
          ...(line.isLock ? { lock: line.name, source: line.source } : { function: line.name }),
          doing: doing ?? 'keeps running',
          place: line.place || undefined,
        },
      ];
    });
  }
}
