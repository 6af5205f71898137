import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { folderWith } from '../../../../tools/testing/command-line.ts';
import { RECORDING_LIMITS, type RecordingLine } from '../../../course/recording/format.ts';
import { RawConverter } from './convert.ts';
import { publicFields } from './raw-fields.ts';
import { RecordingWriter } from './writer.ts';

function convert(
  raw: readonly (object | string)[],
  limits = {},
): { files: RecordingLine[][]; kinds: string[]; notes: string } {
  const writer = new RecordingWriter(join(folderWith(), 'run.jsonl.gz'), { ...RECORDING_LIMITS, ...limits });
  const converter = new RawConverter(writer);
  for (const line of raw)
    converter.read(typeof line === 'string' ? line : JSON.stringify({ micros: 0, ...line }));
  writer.close();
  const files = writer.paths.map((path) =>
    String(gunzipSync(readFileSync(path)))
      .split('\n')
      .slice(1, -1)
      .map((line) => JSON.parse(line) as RecordingLine),
  );
  return {
    files,
    kinds: files.map((lines) => lines.map(({ kind }) => kind).join(' ')),
    notes: [...writer.notes].join(),
  };
}

const starts = ['a', 'b'].map((life, node) => ({ kind: 'start', life, node, ends: ['end', 'end'] }));
const run = (...lines: readonly (object | string)[]): readonly (object | string)[] => [
  { kind: 'test', name: 'TestOne' },
  ...starts,
  { kind: 'link', end: 'end', up: true },
  ...lines,
  { kind: 'end', name: 'TestOne', failed: false },
];
const save = { kind: 'save', life: 'a' };
const send = { kind: 'send', life: 'a', id: 'c', to: 1, method: 'Raft.Ask', body: {} };
const deliver = { kind: 'deliver', life: 'b', id: 'c', goroutine: '1' };
const reply = { ...deliver, kind: 'reply', body: {} };
const returned = { kind: 'return', life: 'a', id: 'c', goroutine: '1', ok: true };

test('a server crashes when its persister is copied after its removal', () => {
  const copy = { kind: 'copy', life: 'a' };
  expect(convert(run(copy, { kind: 'remove', server: 'server-1-0' }, save, copy, save, send)).kinds).toEqual([
    'test start start save crash end',
  ]);
});

test('a call whose handler crashes is dropped', () => {
  expect(convert(run(send, deliver, { kind: 'kill', life: 'b' }, reply, returned)).kinds).toEqual([
    'test start start send deliver crash drop end',
  ]);
});

test("a request causes all of its handler's changes, and a reply only the caller's next one", () => {
  const state = (life: string, goroutine = '1'): object => ({ kind: 'state', life, goroutine, set: {} });
  const { files } = convert(
    run(
      send,
      deliver,
      state('b'),
      state('b', '2'),
      state('b'),
      reply,
      state('b'),
      returned,
      state('a'),
      state('a'),
    ),
  );
  expect(files[0]!.flatMap((line) => (line.kind === 'state' ? [line.cause ?? 0] : []))).toEqual([
    1, 0, 1, 0, 1, 0,
  ]);
});

test('each cluster of a test is a run, without its cleanup', () => {
  expect(convert(run({ kind: 'cleanup' }, { kind: 'kill', life: 'a' }, ...starts)).kinds).toEqual([
    'test start start end test start start end',
  ]);
});

test.each([
  [/parallel/, [{ kind: 'test', name: 'TestOneMore' }, ...starts, { kind: 'end', name: 'TestOneMore' }]],
  [/stopped while it wrote/, ['{"kind":"sa']],
])('a run with a gap ends there, with the note %s', (note, lines) => {
  const { kinds, notes } = convert([...run(...lines, save), ...run(save)]);
  expect(kinds).toEqual(['test start start test start start save end']);
  expect(notes).toMatch(note);
});

test('many runs are divided among files that each define their entries', () => {
  const one = run({ kind: 'entry', life: 'a', id: 1, value: { Term: 1 } });
  expect(convert([...one, ...one, ...one], { lines: 14 })).toMatchObject({
    kinds: ['test start start entry end test start start end', 'test start start entry end'],
    notes: '',
  });
});

test.each([{ lines: 5 }, { bytes: 220 }])('a run past the limit %o keeps its beginning', (limits) => {
  const { kinds, notes } = convert([...run(save, save, save), ...run()], limits);
  expect(kinds).toEqual(['test start start save', 'test start start end']);
  expect(notes).toMatch(/TestOne is too long/);
});

test('entries are renumbered, and a struct for each peer becomes lists', () => {
  const raw = { log: { keep: 2, '#ranges': [[1, 3]] }, peers: [null, { match: 4, name: 'b' }] };
  expect(JSON.stringify(publicFields(raw, [0, 7, 8, 3]))).toBe(
    '{"log":{"keep":2,"ranges":[[7,2],[3,1]]},"peers":{"match":[0,4]}}',
  );
});
