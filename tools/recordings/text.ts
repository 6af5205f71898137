/** Turns lines with whole states into the text of a recording, and reads such a text. */
import {
  type OwnFields,
  RECORDING_HEADER,
  type RecordingLine,
} from '../../src/features/recorder/logic/format.ts';
import { dialectOf } from '../../src/features/recorder/logic/mapping/dialect.ts';
import type { FieldChoices } from '../../src/features/recorder/logic/mapping/names.ts';
import { type OwnRecording, RecordingReader } from '../../src/features/recorder/logic/reading/reader.ts';
import { type RecordingVerdict, verdictOn } from '../../src/features/recorder/logic/verdict.ts';

const isSame = (a: unknown, b: unknown): boolean => a === b || JSON.stringify(a) === JSON.stringify(b);

function changed(old: OwnFields, set: OwnFields): OwnFields {
  return Object.fromEntries(
    Object.entries(set).flatMap(([name, value]): [string, unknown][] => {
      const was = old[name];
      if (!Array.isArray(value) || !Array.isArray(was) || typeof value[0] !== 'object')
        return isSame(was, value) ? [] : [[name, value]];
      let keep = 0;
      while (keep < value.length && isSame(was[keep], value[keep])) keep++;
      return keep === was.length && keep === value.length ? [] : [[name, { keep, add: value.slice(keep) }]];
    }),
  );
}

export function recordingText(lines: Iterable<RecordingLine>): string {
  const states: OwnFields[] = [];
  const texts = [JSON.stringify(RECORDING_HEADER)];
  for (const line of lines) {
    if (line.kind === 'start') states[line.node] = {};
    if ('set' in line && line.set) {
      texts.push(JSON.stringify({ ...line, set: changed(states[line.node]!, line.set) }));
      states[line.node] = { ...states[line.node], ...line.set };
    } else texts.push(JSON.stringify(line));
  }
  return `${texts.join('\n')}\n`;
}

export function readRecording(data: string | Uint8Array): OwnRecording {
  const reader = new RecordingReader();
  reader.push(typeof data === 'string' ? Buffer.from(data) : data);
  return reader.end();
}

export function verdictOnText(data: string | Uint8Array, choices: FieldChoices = {}): RecordingVerdict {
  const recording = readRecording(data);
  return verdictOn(recording, dialectOf(recording.tests, choices));
}
