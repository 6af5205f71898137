import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { join } from '../../../../node/files/paths.ts';
import { folderWith } from '../../../../../tools/testing/command-line.ts';
import { RECORDING_LIMITS, type RecordingLine } from '../../logic/format.ts';
import { RawConverter } from './convert.ts';
import { CrashReports } from './crash-reports.ts';
import { publicFields } from './raw-fields.ts';
import { RecordingWriter } from './writer.ts';

function convert(
  raw: readonly (object | string)[],
  limits = {},
  output: readonly string[] = [],
): { files: RecordingLine[][]; kinds: string[]; notes: string } {
  const writer = new RecordingWriter(join(folderWith(), 'run.jsonl.gz'), { ...RECORDING_LIMITS, ...limits });
  const crashes = new CrashReports('raft');
  for (const line of output) crashes.read(line, 5e6);
  const converter = new RawConverter(writer, crashes);
  for (const line of raw)
    converter.read(typeof line === 'string' ? line : JSON.stringify({ micros: 0, ...line }));
  converter.finish();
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

const PANIC = [
  'panic: runtime error: index out of range [3] [recovered]',
  '',
  'goroutine 7 [running]:',
  'runtime.panicIndex(...)',
  '\t/usr/lib/go/src/runtime/panic.go:113 +0x7f',
  'lab/raft.(*Raft).termAt(...)',
  '\tC:/my lab/raft/log.go:12',
  'lab/raft.(*Raft).send(0xc0)',
  '\tC:/my lab/raft/raft.go:80 +0x2d4',
  'created by lab/raft.Make',
  '\tC:/my lab/raft/raft.go:99 +0x1a5',
];
const panic = { message: 'runtime error: index out of range [3]', stack: ['log.go:12', 'raft.go:80'] };
const alive = (micros: number, process = ''): object => ({ kind: 'alive', process, micros });
const unfinished = (...lines: readonly object[]) => run(...lines).slice(0, -1);

test.each([
  ['plain', PANIC],
  ['in JSON', PANIC.map((line) => JSON.stringify({ Action: 'output', Output: `${line}\n` }))],
])('a panic ends the run with Go’s own location, %s', (_, output) => {
  const { files, kinds } = convert(unfinished({ kind: 'panic', life: 'b', micros: 4e6 }, save), {}, output);
  expect(kinds).toEqual(['test start start end']);
  expect(files[0]!.at(-1)).toMatchObject({ failed: true, unfinished: true, panic: { node: 1, ...panic } });
});

test('a server whose process falls silent gets the panic that was printed', () => {
  const lives = ['7-1', '8-1'].map((life, node) => ({ kind: 'start', life, node, ends: ['end', 'end'] }));
  const raw = [
    { kind: 'test', name: 'T' },
    ...lives,
    alive(1e6, '7-'),
    alive(9e6, '8-'),
    { kind: 'end', name: 'T', failed: true },
  ];
  expect(convert(raw, {}, PANIC).files[0]!.at(-1)).toEqual({
    kind: 'end',
    failed: true,
    time: 9000,
    panic: { node: 0, ...panic },
  });
});

test('a run that times out lasts until its process ended, and names the locks of running servers', () => {
  const stuck = {
    kind: 'stuck',
    id: 's',
    since: 1000,
    name: 'mu',
    isLock: true,
    source: 'raft.go:5',
    status: 'chan send',
    place: 'raft.go:9',
  };
  const raw = unfinished(
    { ...stuck, life: 'a' },
    { ...stuck, life: 'b', id: 't' },
    { kind: 'kill', life: 'b' },
    { ...stuck, life: 'a', id: 'u', status: 'runnable' },
    { kind: 'resume', life: 'a', id: 'u' },
    alive(4.9e6),
  );
  expect(convert(raw, {}, ['panic: test timed out after 5s']).files[0]!.at(-1)).toEqual({
    kind: 'end',
    failed: true,
    unfinished: true,
    timeout: true,
    time: 4900,
    stuck: [
      {
        node: 0,
        time: 1,
        lock: 'mu',
        source: 'raft.go:5',
        doing: 'waits to send on a channel',
        place: 'raft.go:9',
      },
    ],
  });
});

test('an ApplyMsg of the author’s own design is left out', () => {
  const apply = (body: object): object => ({ kind: 'apply', life: 'a', body });
  const forms = [
    { CommandValid: true, CommandIndex: 1 },
    { UseSnapshot: false, Index: 2 },
    { Type: 2, CommandIndex: 2 },
  ];
  expect(convert(run(...forms.map(apply))).kinds).toEqual(['test start start apply apply end']);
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
