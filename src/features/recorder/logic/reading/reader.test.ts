import { readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { expect, it } from 'vitest';
import { readRecording, verdictOnText } from '../../../../../tools/recordings/text.ts';
import { Rng } from '../../../checker/logic/rng.ts';
import { RecordingError } from '../format.ts';
import { RecordingReader } from './reader.ts';

const example = /```jsonl\n(.*?)```/s.exec(readFileSync('docs/reference/recording-format.md', 'utf8'))![1]!;
const sample = readFileSync('src/features/recorder/sample.jsonl', 'utf8');
const withLine = (text: string) => example.split('\n').toSpliced(6, 0, text).join('\n');

it.each([
  ['as it is', example],
  ['gzipped', gzipSync(example)],
  [
    'gzipped in two parts',
    Buffer.concat([example.slice(0, 300), example.slice(300)].map((part) => gzipSync(part))),
  ],
  ['from Windows', `\uFEFF${example.replaceAll('\n', '\r\n')}\r\n`],
  ['from PowerShell', Buffer.from(`\uFEFF${example}`, 'utf16le')],
  ['without its last line break', example.trim()],
])('reads the manual’s example %s', (_, data) => {
  expect(verdictOnText(data)).toMatchObject({
    notes: [],
    tests: [{ outcome: 'passed', violation: { rule: 'vote-is-saved', line: 13, source: 'raft.py:88' } }],
  });
});

it('reads files that were joined, in pieces of any size', () => {
  const reader = new RecordingReader();
  const bytes = gzipSync(example.replace('first', 'première') + example);
  for (let at = 0; at < bytes.length; at += 7) reader.push(bytes.subarray(at, at + 7));
  expect(reader.end().tests.map(({ name }) => name)).toEqual(['première election', 'first election']);
});

it('tolerates an end that is cut off', () => {
  expect(readRecording(example.slice(0, -9))).toMatchObject({
    notes: ['The last line, 15, is cut off and was left out.'],
    tests: [{ outcome: 'unfinished' }],
  });
  const { notes, tests } = verdictOnText(gzipSync(sample).subarray(0, -200));
  expect(notes).toEqual([expect.stringContaining('cut off')]);
  expect(tests[1]!.violation).toBeDefined();
});

it('refuses a log with a gap inside a range', () => {
  const entries = [1, 3, 4].map((id) => `{"kind":"entry","id":${id},"value":{"term":1}}\n`).join('');
  expect(() =>
    verdictOnText(withLine(`${entries}{"kind":"state","node":0,"set":{"log":{"ranges":[[1,3]]}}}`)),
  ).toThrow(/^Line 10: .*without an entry/);
});

it('notices a gzipped file whose content has changed', () => {
  const bytes = gzipSync(example, { level: 0 });
  bytes.write('7', bytes.indexOf('"currentTerm":1') + 14);
  expect(() => readRecording(bytes)).toThrow('damaged');
});

it.each([
  ['Test (3A): initial election', 'not a JSON object'],
  ['{"kind":"sned"}', 'send'],
  ['{"kind":"crash","node":"S1"}', '"node" of this crash event must be a server’s number'],
  ['{"kind":"deliver","id":9}', 'no request has this id'],
  ['{"kind":"start","node":2,"servers":2}', 'from 0 to 1'],
  ['{"kind":"start","node":0,"servers":3}', 'has 2 servers'],
  ['{"kind":"save","node":5}', 'has not started'],
  ['{"kind":"save","node":0,"set":{"log":{"keep":3,"add":[]}}}', 'only 0 elements'],
  ['{"kind":"save","node":0,"set":{"log":{"ranges":[[1,9000000000]]}}}', 'earlier entry events'],
  ['{"recording":2,"protocol":"raft"}', 'Update Parley'],
])('names the line of %s', (text, says) => {
  expect(() => verdictOnText(withLine(text))).toThrow(new RegExp(`^Line 7: .*${says}`));
});

it.each(['', 'PASS\nok raft 3.1s', '[1]', '{\n"recording": 1\n}'])('refuses %j as no recording', (text) => {
  expect(() => readRecording(text)).toThrow('This is not a recording');
});

it.each([
  ['x'.repeat(1e6), 9, 'Line 16 is longer than 8 MB'],
  ['\n'.repeat(1e5), 11, 'more than 1,000,000 lines'],
  [`${' '.repeat(4e6)}\n`, 65, 'more than 256 MB'],
])('stops decompressing at limit %#', { tags: 'slow' }, (part, count, says) => {
  const [reader, packed] = [new RecordingReader(), gzipSync(part)];
  reader.push(gzipSync(example));
  expect(() => {
    for (let i = 0; i <= count; i++) reader.push(packed);
  }).toThrow(says);
});

it('gives a verdict or a clear error, whichever values are damaged', () => {
  const rng = new Rng(1);
  const crashes = Array.from({ length: 120 }, () => {
    const text = sample.replaceAll(/(?<=":)(\d+|null|true|\[\])/g, (value) =>
      rng.chance(0.001) ? rng.pick(['null', '-1', '2', '1e15', '"x"', '{}', '[[]]', '0.5'])! : value,
    );
    try {
      return /undefined|NaN/.exec(JSON.stringify(verdictOnText(text)))?.input;
    } catch (error) {
      return error instanceof RecordingError ? undefined : error;
    }
  });
  expect(crashes.filter(Boolean)).toEqual([]);
});

it('refuses values that would fill the memory, wherever they are', () => {
  const line = (count: number) => `{"kind":"crash","node":0,"unread":"${'{'.repeat(count)}"}\n`;
  expect(() => readRecording(example + line(1e6))).toThrow('Line 16: a line may hold 4 million values');
  expect(() => readRecording(example + line(950_000).repeat(10))).toThrow('more than 36 million values');
});

it('takes more values than that if they have as much text as real entries', () => {
  const line = `{"kind":"crash","node":0,"unread":"${'{       '.repeat(950_000)}"}\n`;
  expect(readRecording(example + line.repeat(10)).tests).toHaveLength(1);
});
