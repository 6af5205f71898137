import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { gunzipSync } from 'node:zlib';
import { buildSync } from 'esbuild';
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { filesBelow, join, resolve } from '../../src/node/files/paths.ts';
import { writeFiles } from '../../src/cli/site/write.ts';
import type { RecordingLine } from '../../src/features/recorder/logic/format.ts';
import { STAND_IN } from './stand-in.ts';

// Go's build cache is keyed by path, so all tests use the same one.
const root = mkdtempSync(join(tmpdir(), 'parley-go-'));
const lab = join(root, 'my lab');

beforeAll(() => {
  if (spawnSync('go', ['version']).status !== 0)
    throw new Error('These tests need Go and a C compiler: sudo apt-get install golang-go gcc libc6-dev');
  // A bundle starts much faster than the sources. Beside it are only the Go files that the package ships.
  buildSync({
    entryPoints: ['src/cli/parley.ts'],
    outdir: join(root, 'lib'),
    bundle: true,
    splitting: true,
    format: 'esm',
    platform: 'node',
    packages: 'external',
  });
  symlinkSync(resolve('node_modules'), join(root, 'node_modules'), 'junction');
  const { files } = JSON.parse(readFileSync('package.json', 'utf8')) as { files: string[] };
  for (const path of ['package.json', ...files.filter((name) => name.endsWith('/go'))])
    cpSync(path, join(root, path), { recursive: true });
});
beforeEach(() => {
  rmSync(lab, { recursive: true, force: true });
  mkdirSync(lab);
});
afterAll(() => rmSync(root, { recursive: true }));

function install(files: Readonly<Record<string, string>>, from = '', to = ''): void {
  writeFiles(lab, new Map(Object.entries(files).map(([path, text]) => [path, text.replaceAll(from, to)])));
}

/** Presses Ctrl+C when a test says that it hangs. */
async function record(
  command: string,
  env = {},
  cwd = lab,
): Promise<{ code: number | null; output: string; out: string }> {
  const child = spawn(
    process.execPath,
    [join(root, 'lib/parley.js'), 'record', '--', ...command.split(' ')],
    {
      cwd,
      env: { ...process.env, PWD: cwd, ...env },
    },
  );
  let [output, out] = ['', ''];
  child.stdout.on('data', (chunk) => (out += String(chunk)));
  for (const stream of [child.stdout, child.stderr])
    stream.on('data', (chunk) => {
      output += String(chunk);
      if (output.includes('hanging') && !child.killed) child.kill('SIGINT');
    });
  await once(child, 'close');
  return { code: child.exitCode, output, out };
}

async function expectExit(code: number, text: RegExp, ...args: Parameters<typeof record>): Promise<void> {
  expect(await record(...args)).toMatchObject({ code, output: expect.stringMatching(text) as string });
}

/** Without their times. */
const recorded = (path = 'recording-1.jsonl.gz'): readonly RecordingLine[] =>
  String(gunzipSync(readFileSync(join(lab, path))))
    .trim()
    .split('\n')
    .map((line) => ({ ...(JSON.parse(line) as RecordingLine), time: undefined as never }));

const ofKind = (kind: RecordingLine['kind'], lines = recorded()): readonly RecordingLine[] =>
  lines.filter((line) => line.kind === kind);

const lineOf = (file: string, comment: string): number =>
  STAND_IN.onePackage[`raft/${file}`]!.split(comment)[0]!.split('\n').length;
const VOTE_SOURCE = `raft.go:${lineOf('raft.go', 'The vote ends here')}`;

function expectRestartRun(lines: readonly RecordingLine[]): void {
  const after = (kind: string, count: number): unknown =>
    lines.slice(lines.findIndex((line) => line.kind === kind)).slice(0, count);
  expect(ofKind('state', lines)[0]).toMatchObject({ set: { 'hard.CurrentTerm': 0, 'hard.VotedFor': null } });
  expect(after('send', 8)).toMatchObject([
    {
      kind: 'send',
      id: 1,
      from: 0,
      to: 1,
      type: 'RequestVote',
      source: `raft.go:${lineOf('raft.go', 'Raft.RequestVote')}`,
      body: { Term: 1, CandidateID: 0 },
    },
    { kind: 'deliver', id: 1 },
    { kind: 'save', node: 1, set: { 'hard.CurrentTerm': 1 } },
    { kind: 'save', node: 1, set: { 'hard.VotedFor': 0 } },
    { kind: 'state', node: 1, cause: 1, source: VOTE_SOURCE },
    { kind: 'reply', id: 1, source: VOTE_SOURCE, body: { Term: 1, VoteGranted: true } },
    { kind: 'return', id: 1 },
    { kind: 'state', node: 0, cause: 1, set: { role: 'leader' } },
  ]);
  expect(after('crash', 3)).toMatchObject([
    { kind: 'crash', node: 1 },
    { kind: 'start', node: 1, servers: 3 },
    { kind: 'state', set: { 'hard.CurrentTerm': 1, 'hard.Log': { ranges: [[0, 2]] }, role: 'follower' } },
  ]);
  expect(ofKind('crash', lines)).toHaveLength(1);
  expect(ofKind('drop', lines)).toMatchObject([{ id: 4 }]);
  expect(ofKind('link', lines)).toMatchObject([false, true].map((up) => ({ from: 0, to: 2, up })));
  expect(ofKind('apply', lines)).toMatchObject([0, 1, 2].map((node) => ({ node, index: 1, command: 'x=1' })));
  expect(lines.slice(-2)).toMatchObject([{ set: { matchIndex: [0, 1, 1] } }, { kind: 'end', failed: false }]);
  expect(lines.filter((line) => 'unlocked' in line)).toEqual([]);
}

describe('parley record', () => {
  test('finds the bug in a passing test, again without the cache, and through a symbolic link', async () => {
    install(STAND_IN.onePackage);
    symlinkSync(lab, join(root, 'link'), 'junction');
    for (const cwd of [lab, join(root, 'link')])
      await expectExit(
        1,
        new RegExp(`^ok .*${VOTE_SOURCE}.*#/recording`, 's'),
        'go test ./raft -run Restart',
        { FORGET_VOTE: '1' },
        cwd,
      );
    expect(recorded('recording-2.jsonl.gz')).toEqual(recorded());
  });
});

describe('parley record', { tags: 'slow' }, () => {
  test.each([
    ['onePackage', 'raft'],
    ['testerPackage', 'raft1'],
    ['separateProcesses', 'raft1'],
  ] as const)('records the layout %s, and changes no file', async (layout, raft) => {
    const files = STAND_IN[layout];
    install(files);
    await expectExit(0, /^PASS\nok .*\n\nSaved/, 'go test -run Restart', {}, join(lab, raft));
    expectRestartRun(recorded(`${raft}/recording-1.jsonl.gz`));
    for (const [path, text] of Object.entries(files))
      expect(readFileSync(join(lab, path), 'utf8')).toBe(text);
    expect(filesBelow(lab)).toHaveLength(Object.keys(files).length + 1);
  });

  test('follows a script that builds the server, which afterwards still works alone', async () => {
    install({
      ...STAND_IN.separateProcesses,
      'test.sh': 'go build -o main/raft1d main/raft1d.go && cd raft1 && go test -run Restart',
    });
    await expectExit(0, /PASS/, 'sh test.sh');
    expectRestartRun(recorded());
    expect(spawnSync('go', ['test', './raft1', '-run', 'Restart'], { cwd: lab }).status).toBe(0);
  });

  test("keeps the user's GOFLAGS", async () => {
    install(STAND_IN.onePackage);
    await expectExit(0, /=== RUN/, 'go test ./...', { GOFLAGS: '-v -count=2 -run=Restart' });
    expect(ofKind('test')).toHaveLength(2);
  });

  test('marks what happens outside the lock, and adds no data race', async () => {
    install(STAND_IN.onePackage);
    await expectExit(0, /^ok /, 'go test -race ./raft -run Oddities');
    expect(recorded()).toContainEqual({ kind: 'state', node: 0, set: { ticks: 1 }, unlocked: true });
    expect(ofKind('save').at(-1)).toEqual({ kind: 'save', node: 0 });
    expect(ofKind('entry').at(-1)).toMatchObject({ value: { Command: String(2n ** 62n + 1n) } });
  });

  test.each([
    [
      'TestPanic',
      1,
      /my lab\/raft1\/raft_test.go:\d+.*PANIC at raft_test.go:\d+/s,
      [{ failed: true, panic: { message: 'on purpose' } }],
    ],
    ['TestBackgroundPanic', 1, /The program panics at raft_test.go:\d+: on purpose/, [{ unfinished: true }]],
    ['TestPanicWithLock', 1, new RegExp(`S1 panics.*No violation`, 's'), [{ panic: { node: 1 } }]],
    ['TestHang', 130, /Saved the recording/, [{ unfinished: true }]],
  ])('keeps the recording of %s', async (name, code, text, ends) => {
    install(STAND_IN.separateProcesses);
    await expectExit(code, text, `go test -v ./raft1 -run ^${name}$`);
    expect(ofKind('return')).toHaveLength(2);
    expect(ofKind('end')).toMatchObject(ends);
  });

  test('names the line of a panic, and does not judge the change that it interrupts', async () => {
    install(STAND_IN.onePackage);
    const place = `service.go:${lineOf('service.go', 'It panics here')}`;
    await expectExit(
      1,
      new RegExp(`S1 panics at ${place} .*index out of range.*No violation`, 's'),
      'go test ./raft -run PanicWithLock',
    );
  });

  test('says where a lock that is still held was taken, and what its holder waits for', async () => {
    install(STAND_IN.onePackage);
    const line = lineOf('service.go', 'The deadlock begins here');
    await expectExit(
      1,
      new RegExp(
        `S1 hangs with a lock held.*waits to send on a channel at service.go:${line + 2}\\..*\\[service.go:${line}]`,
        's',
      ),
      'go test -race ./raft -run Deadlock',
    );
    expect(ofKind('end')).toMatchObject([{ unfinished: true, timeout: true }]);
  });

  test('takes variables before the command, follows a script through a link, and keeps JSON apart', async () => {
    install({ ...STAND_IN.onePackage, 'test.sh': 'cd ../other/raft && go test "$@" -run Restart' });
    symlinkSync(lab, join(root, 'other'), 'junction');
    const { code, output, out } = await record('FORGET_VOTE=1 sh test.sh -json');
    expect([code, output]).toEqual([1, expect.stringContaining('does not save its vote')]);
    expect(
      out
        .trim()
        .split('\n')
        .filter((line) => !line.startsWith('{')),
    ).toEqual([]);
  });

  test.each([
    ['a syntax error', 'func (r *Raft) persist', 'fun', /raft\.go:\d+.*Your code does not compile/s],
    ['a type error', '"leader"', '1', /Your code does not compile.*raft\.go:\d+/s],
    ['a missing place', 'DeleteServer', 'Unplug', /no place.*Network\.DeleteServer in .*labrpc/s],
    ['a clash with the hooks', 'durable', 'parley', /compiles, but not with the recorder's hooks/],
    ['a pattern that matches no test', 'TestRestart', 'TestOther', /no test of .* ran/],
    ['a complaint of vet', 'Println("hanging")', 'Printf("%d")', /raft_test\.go:\d+.*Printf.*output above/s],
  ])('explains %s', async (_, from, to, text) => {
    install(STAND_IN.onePackage, from, to);
    await expectExit(2, text, 'go test ./raft -run Restart');
    expect(readdirSync(lab)).toEqual(['go.mod', 'labrpc', 'raft']);
  });

  test('explains a command that cannot be recorded', async () => {
    install(STAND_IN.onePackage);
    await expectExit(2, /could not start "\.\/missing\.sh"/, './missing.sh');
    await expectExit(2, /Remove -cover/, 'go test -cover');
    await expectExit(2, /Remove -overlay/, 'go test', { GOFLAGS: '-overlay=mine.json' });
  });
});
