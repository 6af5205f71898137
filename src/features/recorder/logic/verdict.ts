/** The result of checking a recording, as plain data for the command line, its JSON and the page. */
import { plural } from '../../../engine/words.ts';
import { type CheckId, checkOf } from './judging/checks.ts';
import { endingOf, type TestEnding, type TestPanic, panicOf } from './judging/ending.ts';
import type { RecordingFinding, SourceKind } from './judging/findings.ts';
import { judge } from './judging/judge.ts';
import { Lapses } from './judging/lapses.ts';
import { watchProgress } from './judging/progress/watch.ts';
import { type RecordedDoubt, RivalReadings } from './doubts.ts';
import type { RaftDialect } from './mapping/dialect.ts';
import type { MappedField } from './mapping/names.ts';
import { translate } from './mapping/translate.ts';
import type { OwnRecording, OwnTest } from './reading/reader.ts';

export interface RecordedTestVerdict extends Readonly<Pick<OwnTest, 'name' | 'outcome' | 'servers'>> {
  readonly events: number;
  /** The position of its last request or change of state, after which the servers are only shut down. */
  readonly lastActivity: number;
  readonly panic: TestPanic | undefined;
  readonly violation: RecordingFinding | undefined;
  /** A lock that is never released, unless the `ending` names it as the cause. */
  readonly hang: RecordingFinding | undefined;
  /** What would be a violation under one reading of the program's fields, but not under another. */
  readonly doubts: readonly RecordedDoubt[];
  readonly notes: readonly RecordingFinding[];
  readonly notChecked: readonly { readonly rule: CheckId; readonly name: string; readonly why: string }[];
  /** For a test that did not pass, and has no violation. */
  readonly ending: TestEnding | undefined;
}

export interface RecordingVerdict {
  readonly tests: readonly RecordedTestVerdict[];
  readonly mapping: readonly MappedField[];
  /** About the file. */
  readonly notes: readonly string[];
}

export function verdictOn(
  { tests, notes }: OwnRecording,
  dialect: RaftDialect,
  onProgress?: (share: number) => void,
): RecordingVerdict {
  const total = tests.reduce((sum, { events }) => sum + events.length, 0);
  const rivals = new RivalReadings(tests, dialect);
  let done = 0;
  const verdicts = tests.map((test): RecordedTestVerdict => {
    const run = translate(test, dialect);
    const { name, outcome, servers, events } = run;
    const lapses = new Lapses(run);
    const findings = judge(run, lapses, (count) => onProgress?.((done + count) / total));
    const { violation, doubts } = rivals.compare(test, findings.violation);
    watchProgress(run, lapses);
    const { cause, hang, notes: lapsed } = lapses.report(findings, violation);
    done += events.length;
    return {
      name,
      outcome,
      servers,
      events: events.length,
      lastActivity: Math.max(
        0,
        events.findLastIndex(({ kind }) => kind === 'send' || kind === 'state'),
      ),
      panic: panicOf(run),
      violation,
      hang,
      doubts,
      notes: [...findings.notes.values(), ...lapsed].filter(
        ({ at }) => at !== violation?.at && !violation?.evidence.some((cited) => cited.at === at),
      ),
      notChecked: [...findings.off].map(([rule, why]) => ({ rule, name: checkOf(rule).name, why })),
      ending: violation || outcome === 'passed' ? undefined : endingOf(run, cause),
    };
  });
  return { tests: verdicts, mapping: Object.values(dialect.mapping), notes };
}

export const NOTES_ARE =
  'A note depends on timing, or departs from Figure 2 in a way that your design may make harmless.';

export const NEVER_CHECKED = 'The contents of snapshots are never checked.';

/** The names of the rules that were not checked, and in how many of the tests, for each reason. */
export function skippedChecks(
  tests: readonly RecordedTestVerdict[],
): readonly { why: string; names: readonly string[]; tests: number }[] {
  const all = tests.flatMap(({ notChecked }) => notChecked);
  return [...new Set(all.map(({ why }) => why))].map((why) => ({
    why,
    names: [...new Set(all.filter((one) => one.why === why).map(({ name }) => name))],
    tests: tests.filter(({ notChecked }) => notChecked.some((one) => one.why === why)).length,
  }));
}

const PLACES: Readonly<Record<SourceKind, string>> = {
  unlock: 'Read the critical section that ends at',
  lock: 'Read the critical section that begins at',
  send: 'Read the code around the call at',
  reply: 'Read what is done with the reply to the call at',
  wait: 'Read the code around',
};

export const whereToLook = ({ source, sourceKind }: RecordingFinding): string =>
  source === undefined ? '' : `${PLACES[sourceKind]} ${source}.`;

export function verdictInWords({ tests }: RecordingVerdict): string {
  const panics = tests.flatMap(({ name, panic }) =>
    panic ? [`${name} panics${panic.source ? ` at ${panic.source}` : ''}.`] : [],
  );
  const hung = tests.find(({ hang }) => hang);
  const broken = tests.filter(({ violation }) => violation);
  const doubted = tests.filter(({ doubts }) => doubts.length > 0).length;
  const failed = tests.filter(({ ending, panic }) => ending && !panic);
  const causes = failed.flatMap(({ ending }) => ending!.cause ?? []);
  const hidden = broken.filter(({ outcome }) => outcome === 'passed').length;
  const passed = hidden < broken.length ? `${hidden} of them` : hidden === 1 ? 'the test' : 'they';
  return [
    panics[0],
    broken.length > 0 &&
      `A rule of Raft is broken${tests.length > 1 ? ` in ${broken.length} of ${tests.length} tests` : ''}${hidden > 0 ? `, although ${passed} passed` : ''}.`,
    failed.length > 0 &&
      (tests.length > 1 || causes.length > 0) &&
      `${tests.length > 1 ? plural(failed.length, broken.length > 0 ? 'other test' : 'test') : 'The test'} did not pass${causes[0] ? `${failed.length > 1 ? '. One likely cause is that' : ', probably because'} ${causes[0].server} ${causes[0].label}` : ''}.`,
    hung && `${tests.length > 1 ? `In ${hung.name}, ` : ''}${hung.hang!.server} ${hung.hang!.label}.`,
    doubted > 0 &&
      `Whether a rule is broken${tests.length > 1 ? ` in ${plural(doubted, 'test')}` : ''} depends on how your fields are read.`,
    broken.length + doubted === 0 &&
      `No violation was found ${panics.length === tests.length ? 'before that' : `in ${plural(tests.length, 'test')}`}.${panics.length + causes.length === 0 ? ' Another run may still break a rule.' : ''}`,
  ]
    .filter(Boolean)
    .join(' ');
}
