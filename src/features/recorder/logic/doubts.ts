/** Judges a test under each reading that the evidence leaves open. Only what all readings find is a violation. */
import type { RecordingFinding } from './judging/findings.ts';
import { judge } from './judging/judge.ts';
import { Lapses } from './judging/lapses.ts';
import { type DialectReading, dialectOf, type RaftDialect } from './mapping/dialect.ts';
import { translate } from './mapping/translate.ts';
import type { OwnTest } from './reading/reader.ts';

export interface RecordedDoubt {
  /** What leaves the question open. */
  readonly says: string;
  /** Each with the first violation that it would show. */
  readonly readings: readonly (DialectReading & { readonly violation: RecordingFinding | undefined })[];
}

const isSame = (a: RecordingFinding | undefined, b: RecordingFinding | undefined): boolean =>
  a?.at === b?.at && a?.rule === b?.rule;

export class RivalReadings {
  private readonly dialect: RaftDialect;
  private readonly rivals: ReadonlyMap<DialectReading, RaftDialect>;

  constructor(tests: readonly OwnTest[], dialect: RaftDialect) {
    const readings = dialect.questions.flatMap((question) => question.readings);
    this.dialect = dialect;
    this.rivals = new Map(
      readings.map((one) => [one, dialectOf(tests, { ...dialect.choices, ...one.choices })]),
    );
  }

  /** `found` is the violation that needs none of the fields in doubt. */
  compare(
    test: OwnTest,
    found: RecordingFinding | undefined,
  ): { readonly violation: RecordingFinding | undefined; readonly doubts: readonly RecordedDoubt[] } {
    let violation = found;
    const doubts = this.dialect.questions.flatMap(({ says, readings }): RecordedDoubt[] => {
      const judged = readings.map((reading) => {
        const run = translate(test, this.rivals.get(reading)!);
        return { ...reading, violation: judge(run, new Lapses(run)).violation };
      });
      const { violation: first } = judged[0]!;
      if (!judged.every((one) => isSame(one.violation, first))) return [{ says, readings: judged }];
      if (first && first.at < (violation?.at ?? Infinity)) violation = first;
      return [];
    });
    return { violation, doubts };
  }
}
