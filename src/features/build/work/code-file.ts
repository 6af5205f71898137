/** A student's code as a file. */
import type { BuildExercise } from '../logic/exercise.ts';
import { normalized } from '../logic/sandbox/compile.ts';
import { LIMITS } from '../logic/sandbox/limits.ts';
import { decodeText } from '../../../course/lesson/files/decode.ts';
import { save } from '../../../app/shell/download.ts';

/** JavaScript is valid in a `.ts` file, because nothing checks its types. */
export const downloadCode = ({ id }: BuildExercise, code: string): void =>
  save(new Blob([code], { type: 'text/plain' }), `${id}.ts`);

/** Rejects with a message for the user. */
export async function readCodeFile({ id, name }: BuildExercise, file: File): Promise<string> {
  const tooLong = new Error(
    `${file.name} is longer than the limit of ${LIMITS.source.toLocaleString('en')} characters.`,
  );
  if (file.size > 4 * LIMITS.source) throw tooLong;
  const decoded = decodeText(new Uint8Array(await file.arrayBuffer()), file.name);
  if (!decoded.ok) throw new Error(decoded.why);
  const code = normalized(decoded.text);
  if (code.length > LIMITS.source) throw tooLong;
  if (!/\binitialState\b/.test(code))
    throw new Error(
      `${file.name} has no initialState, so it is not code for this exercise. Choose a file saved with “Download code”.`,
    );
  const [, named = id] = /\bconst\s+exercise\s*=\s*['"`]([\w-]{1,20})/.exec(code) ?? [];
  if (named !== id)
    throw new Error(`${file.name} belongs to the exercise “${named}”, and this one is ${name}.`);
  return code;
}
