/** Recordings as a release writes them, with its verdicts. */
import { readFileSync } from 'node:fs';
import { join } from '../../src/node/files/paths.ts';
import type { RecordingVerdict } from '../../src/features/recorder/logic/verdict.ts';
import type { Checkout } from './checkout.ts';

export interface RecordingFixture {
  readonly name: string;
  readonly text: string;
  /** The result of `findingsOf`. */
  readonly findings: readonly string[];
}

/** A line for each test, without the verdict's wording. */
export const findingsOf = ({ tests }: RecordingVerdict): readonly string[] =>
  tests.map(
    ({ name, outcome, events, violation }) =>
      `${name} ${outcome} with ${events} events: ${violation ? `${violation.rule} at ${violation.at}` : 'no violation'}`,
  );

/** The page's sample, and in each dialect a correct run with snapshots and a run that deletes too much. */
export function recordings(
  { DIALECTS, exported, randomRun, recordingText, verdictOnText }: Checkout,
  folder: string,
): readonly RecordingFixture[] {
  const tests = [
    [...exported('TestCorrect', randomRun({ seed: 1, options: { snapshotEvery: 3 } }))],
    [...exported('TestTruncates', randomRun({ seed: 1, off: ['SW-TRUNC-ALWAYS'] }))],
  ];
  return [
    { name: 'sample', text: readFileSync(join(folder, 'src/features/recorder/sample.jsonl'), 'utf8') },
    ...Object.entries(DIALECTS).map(([name, rewrite]) => ({
      name,
      text: recordingText(tests.flatMap((lines) => rewrite(lines))),
    })),
  ].map((one) => ({ ...one, findings: findingsOf(verdictOnText(one.text)) }));
}
