/** `parley check RECORDING` */
import { statSync } from 'node:fs';
import { RecordingError } from '../logic/format.ts';
import { dialectOf } from '../logic/mapping/dialect.ts';
import type { FieldChoices } from '../logic/mapping/names.ts';
import { refuseIfTooLarge } from '../logic/reading/lines.ts';
import { type RecordingVerdict, verdictOn } from '../logic/verdict.ts';
import { type Arguments, EXIT, InputError, UsageError } from '../../../node/command.ts';
import { printable, printableJson } from '../../../node/printable.ts';
import { isRecordingFile } from './file-kind.ts';
import { readRecordingFile } from './read-file.ts';
import { reportOf } from './report.ts';

/** Reads the values of `--map`. */
export const fieldChoices = (given: readonly string[]): FieldChoices =>
  Object.fromEntries(
    given
      .flatMap((text) => text.split(','))
      .map((pair) => {
        const [field, name] = pair.split('=').map((part) => part.trim());
        if (!field || !name)
          throw new UsageError(
            `--map takes FIELD=NAME or FIELD=off, such as currentTerm=epoch, not "${pair}"`,
          );
        return [field, name === 'off' ? null : name];
      }),
  );

async function verdictOnFile(file: string, choices: FieldChoices): Promise<RecordingVerdict> {
  const stats = statSync(file, { throwIfNoEntry: false });
  if (!stats) throw new InputError(`there is no ${file}`);
  try {
    refuseIfTooLarge(stats.size);
    const recording = await readRecordingFile(file);
    return verdictOn(recording, dialectOf(recording.tests, choices));
  } catch (error) {
    throw error instanceof RecordingError ? new InputError(printable(`${file}: ${error.message}`)) : error;
  }
}

/** Prints the verdict and how to view it, and returns the exit code. A file that cannot be read is an `InputError`. */
export async function checkRecording(
  file: string,
  choices: FieldChoices = {},
  asJson = false,
  print: (text: string) => void = console.log,
): Promise<number> {
  const verdict = await verdictOnFile(file, choices);
  if (asJson) print(printableJson({ file, ...verdict }, (_, value) => value ?? null));
  else print(reportOf(file, verdict).map(printable).join('\n'));
  return verdict.tests.some(({ violation }) => violation) ? EXIT.failed : EXIT.ok;
}

export async function checkRecordings(args: Arguments): Promise<number> {
  const other = args.positionals.find((path) => !isRecordingFile(path));
  if (other !== undefined) throw new UsageError(`${other} is not a recording; check it separately`);
  const choices = fieldChoices(args.all('map'));
  let worst: number = EXIT.ok;
  for (const file of args.positionals) {
    if (args.positionals.length > 1 && !args.has('json')) console.log(`\n== ${file}`);
    try {
      worst = Math.max(worst, await checkRecording(file, choices, args.has('json')));
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      console.error(error.message);
      worst = EXIT.invalid;
    }
  }
  return worst;
}
