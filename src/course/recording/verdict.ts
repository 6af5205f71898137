/** The result of checking a recording, as plain data for the command line, its JSON and the page. */
import { plural } from '../../engine/words.ts';
import { type CheckId, checkOf } from './judging/checks.ts';
import { endingOf, type TestEnding } from './judging/ending.ts';
import type { RecordingFinding } from './judging/findings.ts';
import { judge } from './judging/judge.ts';
import type { RaftDialect } from './mapping/dialect.ts';
import type { MappedField } from './mapping/names.ts';
import { translate } from './mapping/translate.ts';
import type { OwnRecording, OwnTest } from './reading/reader.ts';

export interface RecordedTestVerdict extends Readonly<Pick<OwnTest, 'name' | 'outcome' | 'servers'>> {
  readonly events: number;
  /** The position of its last request or change of state, after which the servers are only shut down. */
  readonly lastActivity: number;
  readonly violation: RecordingFinding | undefined;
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
  let done = 0;
  const verdicts = tests.map((test): RecordedTestVerdict => {
    const run = translate(test, dialect);
    const { name, outcome, servers, events } = run;
    const findings = judge(run, (count) => onProgress?.((done + count) / total));
    const { violation } = findings;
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
      violation,
      notes: [...findings.notes.values()].filter(
        ({ at }) => !violation?.evidence.some((cited) => cited.at === at),
      ),
      notChecked: [...findings.off].map(([rule, why]) => ({ rule, name: checkOf(rule).name, why })),
      ending: violation || outcome === 'passed' ? undefined : endingOf(run),
    };
  });
  return { tests: verdicts, mapping: Object.values(dialect.mapping), notes };
}

export const NOTES_ARE = 'A note departs from Figure 2 in a way that your design may make harmless.';

export const NEVER_CHECKED = 'Timers, progress and the contents of snapshots are never checked.';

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

export const whereToLook = (source: string): string => `Read the critical section that ends at ${source}.`;

export function verdictInWords({ tests }: RecordingVerdict): string {
  const broken = tests.filter(({ violation }) => violation);
  const unexplained = tests.filter(({ ending }) => ending).length;
  const others =
    unexplained > 0 && tests.length > 1
      ? ` ${plural(unexplained, broken.length > 0 ? 'other test' : 'test')} did not pass.`
      : '';
  if (broken.length === 0)
    return `No violation was found in ${plural(tests.length, 'test')}.${others} Another run may still break a rule.`;
  const hidden = broken.filter(({ outcome }) => outcome === 'passed').length;
  const passed = hidden < broken.length ? `${hidden} of them` : hidden === 1 ? 'the test' : 'they';
  return `A rule of Raft is broken${tests.length > 1 ? ` in ${broken.length} of ${tests.length} tests` : ''}${hidden > 0 ? `, although ${passed} passed` : ''}.${others}`;
}
