/** Divides the raw lines of one test process into runs. */
import { RECORDING_LIMITS, type RecordingLine } from '../../logic/format.ts';
import { RecordedCluster } from './cluster.ts';
import type { CrashReports } from './crash-reports.ts';
import type { RawClusterLine, RawLine } from './raw-line.ts';
import { type RunOutcome, RunTrouble } from './trouble.ts';
import type { RecordingWriter } from './writer.ts';

const NOTES = {
  noLock:
    "The server's lock is not a sync.Mutex or sync.RWMutex, so its state was not recorded. Give the field mu one of those types.",
  parallel: 'Tests that ran in parallel were left out. Remove t.Parallel(), or choose one test with -run.',
  tooManyServers: `Tests with more than ${RECORDING_LIMITS.servers} servers were left out.`,
  damaged: 'A process was stopped while it wrote an event, so the rest of that test was left out.',
};

export class RawConverter {
  readonly #writer: RecordingWriter;
  readonly #crashes: CrashReports;
  /** The tests that have begun and not ended. One that another test calls has the caller's name, or one below it. */
  readonly #tests: string[] = [];
  #cluster: RecordedCluster | undefined;
  #skipping = false;
  #runStart = 0;
  #trouble: RunTrouble | undefined;
  #micros = 0;

  constructor(writer: RecordingWriter, crashes: CrashReports) {
    this.#writer = writer;
    this.#crashes = crashes;
  }

  read(text: string): void {
    let line: RawLine;
    try {
      line = JSON.parse(text) as RawLine;
    } catch {
      return this.#skip(NOTES.damaged);
    }
    // A goroutine can be overtaken between reading the clock and writing.
    this.#micros = Math.max(this.#micros, line.micros);
    if (line.kind === 'test') this.#beginTest(line.name);
    else if (line.kind === 'end') this.#endTest(line);
    else if (line.kind === 'no-lock') this.#writer.notes.add(NOTES.noLock);
    // The crashes and broken links of the tester's cleanup would hide how the test really ended.
    else if (line.kind === 'cleanup') this.#leaveCluster();
    else if (
      line.kind === 'alive' ||
      line.kind === 'stuck' ||
      line.kind === 'resume' ||
      line.kind === 'panic'
    ) {
      if (this.#cluster) this.#trouble?.read(line, this.#cluster.running, this.#micros);
    }
    // Other goroutines may see a half-done change before the process dies.
    else if (this.#tests.length > 0 && !this.#skipping && !this.#trouble?.hasPanicked)
      this.#readCluster(line);
  }

  /** The process has ended, perhaps in the middle of a test. */
  finish(): void {
    this.#endRun('died');
  }

  #skip(note: string): void {
    this.#writer.notes.add(note);
    this.#skipping = true;
  }

  #beginTest(name: string): void {
    const outer = this.#tests.at(-1);
    if (outer === undefined) this.#skipping = false;
    else if (!`${name}/`.startsWith(`${outer}/`)) this.#skip(NOTES.parallel);
    this.#tests.push(name);
  }

  #endTest({ name, failed, panicked }: Extract<RawLine, { kind: 'end' }>): void {
    this.#tests.splice(this.#tests.lastIndexOf(name), 1);
    this.#endRun(panicked ? 'panicked' : failed ? 'failed' : 'passed');
  }

  #leaveCluster(): void {
    if (this.#cluster) this.#trouble?.close(this.#cluster.running, this.#micros);
    this.#cluster = undefined;
  }

  #endRun(outcome: RunOutcome): void {
    this.#leaveCluster();
    if (this.#trouble && !this.#skipping)
      this.#write(this.#trouble.end(outcome, this.#crashes, this.#micros));
    this.#trouble = undefined;
  }

  #readCluster(line: RawClusterLine): void {
    // A run begins with its first server, because a test may have no cluster or several in turn.
    if (line.kind === 'start' && this.#cluster?.started !== true) {
      if (line.ends.length > RECORDING_LIMITS.servers) return this.#skip(NOTES.tooManyServers);
      if (this.#trouble) this.#write({ kind: 'end', failed: false });
      this.#runStart = this.#micros;
      this.#trouble = new RunTrouble(this.#micros);
      this.#writer.beginRun(this.#tests.at(-1)!);
    }
    this.#cluster ??= new RecordedCluster(
      (event) => this.#write(event),
      (value) => this.#writer.entryId(value),
    );
    this.#cluster.read(line);
  }

  #write(line: RecordingLine): void {
    this.#writer.write({ ...line, time: (this.#micros - this.#runStart) / 1000 });
  }
}
