/** The file that a student hands in. Its checksum detects damage and casual edits; anyone can recompute it. */
import * as v from 'valibot';
import { decodeText } from '../../course/lesson/files/decode.ts';
import { digest } from '../../course/lesson/ids/digest.ts';
import { readAs, upTo } from '../../playback/player/validation.ts';
import { MAX_EXERCISES } from './scoring.ts';

const FORMAT = 'parley-results';
const VERSION = 1;

const text = v.pipe(v.string(), v.normalize('NFC'));
const exercise = v.pipe(
  v.object({
    name: text,
    label: text,
    outOf: upTo(100),
    score: v.nullable(upTo(100)),
    isWithdrawn: v.optional(v.boolean()),
  }),
  v.check(({ score, outOf }) => (score ?? 0) <= outOf),
);
const schema = v.object({
  assignment: v.object({ id: text, title: text }),
  student: v.object({ name: text, id: text }),
  saved: v.pipe(v.string(), v.isoTimestamp()),
  // As many again may have been withdrawn.
  exercises: v.pipe(v.array(exercise), v.maxLength(2 * MAX_EXERCISES), v.readonly()),
  /** What the student needs in order to continue; see `suspend-data.ts`. */
  work: v.string(),
});

export type StudentResults = Readonly<v.InferOutput<typeof schema>>;

/** Parsing fixes the order of the keys, so that reformatting a file does not change its checksum. */
const checksumOf = (results: StudentResults): string => digest(JSON.stringify(v.parse(schema, results)), 12);

export const writeResults = (results: StudentResults): string =>
  `${JSON.stringify({ format: FORMAT, version: VERSION, ...results, checksum: checksumOf(results) }, null, 2)}\n`;

export const notResults = (name: string): string =>
  `${name} is not a results file. Use the .json file from “Save results file” in the assignment.`;

function parseJson(source: string): unknown {
  try {
    return JSON.parse(source.trim());
  } catch {
    return undefined;
  }
}

/** The results, or a message that says why the file cannot be used. */
export function readResults(bytes: Uint8Array, name: string): StudentResults | string {
  const again = 'It needs to be saved again from the assignment.';
  if (bytes.length === 0) return `${name} is empty. ${again}`;
  const decoded = decodeText(bytes, name);
  if (!decoded.ok || !decoded.text.includes(FORMAT)) return notResults(name);
  const data = parseJson(decoded.text);
  if (v.is(v.object({ version: v.pipe(v.number(), v.gtValue(VERSION)) }), data))
    return `${name} comes from a newer version of Parley. Open it in the version that exported the assignment.`;
  const results = readAs(schema, data);
  if (!results) return `${name} is damaged or incomplete. ${again}`;
  return v.is(v.object({ checksum: v.literal(checksumOf(results)) }), data)
    ? results
    : `${name} was changed after it was saved. ${again}`;
}
