/** Checks that a line has the fields of its kind. */
import { didYouMean } from '../../../../engine/spelling.ts';
import {
  type OwnFields,
  RECORDING_HEADER,
  RECORDING_LIMITS,
  RecordingError,
  type RecordingLine,
} from '../format.ts';

export const damaged = (line: number, problem: string): RecordingError =>
  new RecordingError(`Line ${line}: ${problem}`);

export const isObject = (value: unknown): value is OwnFields =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

export const isCount = (value: unknown): value is number =>
  Number.isSafeInteger(value) && (value as number) >= 0;

/** Text from the file, short enough for a sentence. */
export const clipped = (text: string, most = 80): string =>
  text.length > most ? `${text.slice(0, most - 1)}…` : text;

type Shape = readonly [expected: string, fits: (value: unknown) => boolean];

const optional = ([expected, fits]: Shape): Shape => [
  expected,
  (value) => value === undefined || value === null || fits(value),
];
const { servers: MOST } = RECORDING_LIMITS;
const text: Shape = ['text', (value) => typeof value === 'string'];
const flag: Shape = ['true or false', (value) => typeof value === 'boolean'];
const whole: Shape = ['a whole number', Number.isSafeInteger];
const fields: Shape = ['an object', isObject];
const id: Shape = ['a number or text', (value) => typeof value === 'number' || typeof value === 'string'];
const node: Shape = [`a server’s number from 0 to ${MOST - 1}`, (value) => isCount(value) && value < MOST];
const servers: Shape = [
  `a number from 1 to ${MOST}`,
  (value) => isCount(value) && value > 0 && value <= MOST,
];
const time = optional(['a number of milliseconds', Number.isFinite]);

const SHAPES = new Map(
  Object.entries<Readonly<Record<string, Shape>>>({
    test: { name: text },
    end: { failed: flag },
    start: { servers, node },
    crash: { node },
    link: { from: node, to: node, up: flag },
    send: { id, from: node, to: node, type: text, body: fields },
    deliver: { id },
    reply: { id, body: fields },
    return: { id },
    drop: { id },
    state: { node, set: fields, cause: optional(id), source: optional(text), unlocked: optional(flag) },
    save: { node, set: optional(fields) },
    apply: { node, index: whole, snapshot: optional(flag) },
    entry: { id: whole, value: fields },
  } satisfies Record<RecordingLine['kind'], object>).map(([kind, shapes]) => [
    kind,
    Object.entries({ ...shapes, time }),
  ]),
);

export function checkEvent(event: OwnFields, line: number): void {
  const kind = typeof event.kind === 'string' ? clipped(event.kind) : '';
  const shapes = SHAPES.get(kind);
  if (!shapes) {
    const hint = didYouMean(kind, SHAPES.keys());
    throw damaged(line, `"kind" must be one of ${[...SHAPES.keys()].join(', ')}${hint ? ` (${hint})` : ''}.`);
  }
  for (const [name, [expected, fits]] of shapes)
    if (!fits(event[name])) throw damaged(line, `the "${name}" of this ${kind} event must be ${expected}.`);
}

export const notARecording = (): RecordingError =>
  new RecordingError(
    `This is not a recording: its first line must be ${JSON.stringify(RECORDING_HEADER)}, followed by one event per line. Make one with “parley record”.`,
  );

export function checkHeader({ recording, protocol }: OwnFields, line: number): void {
  if (isCount(recording) && recording > RECORDING_HEADER.recording)
    throw damaged(line, `this recording has version ${recording} of the format. Update Parley to read it.`);
  if (recording !== RECORDING_HEADER.recording || protocol !== RECORDING_HEADER.protocol)
    throw notARecording();
}
