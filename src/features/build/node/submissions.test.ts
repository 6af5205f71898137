import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { dirname, join } from '../../../node/files/paths.ts';
import { runCommand } from '../../../node/command.ts';
import { checkCommand } from '../../../cli/commands/check.ts';
import { submissionsIn } from './submissions.ts';

const SOURCE = "export const exercise = 'raft';\nexport function initialState() {}\n";

let folder = '';
let output: string[] = [];
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'parley-'));
  output = [];
  for (const method of ['log', 'error'] as const)
    vi.spyOn(console, method).mockImplementation((line: string) => void output.push(line));
});
afterEach(() => {
  vi.restoreAllMocks();
  rmSync(folder, { recursive: true });
});

function save(files: Readonly<Record<string, string | Buffer>>): void {
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), content);
  }
}

const check = (...args: readonly string[]): Promise<number> =>
  runCommand('parley check', checkCommand(), args);

it('finds one file per student, and says what is wrong with the others', () => {
  save({
    'ada.ts': SOURCE,
    'bom.js': `\uFEFF${SOURCE}`,
    'utf16/raft.ts': Buffer.from(`\uFEFF${SOURCE}`, 'utf16le'),
    'renamed.ts.txt': SOURCE,
    'Lin_7_assignsubmission_file_/src/mine.ts': SOURCE,
    'Lin_7_assignsubmission_file_/notes.js': 'notes',
    'undeclared/RAFT.JS': 'code',
    'undeclared/other.js': 'other',
    'binary.ts': Buffer.from([0, 0, 0, 0, 255, 254, 1]),
    'empty.ts': ' \n',
    'huge.ts': SOURCE + ' '.repeat(400_000),
    'paxos.ts': SOURCE.replace('raft', 'paxos'),
    'twice/a.ts': SOURCE,
    'twice/b.ts': `${SOURCE}// final`,
    'zipped/raft.zip': 'PK\x03\x04',
    'notes.txt': 'Sorry',
    'raft.py': 'pass',
    'results.csv': '',
    '.DS_Store': '',
    '__MACOSX/ada.ts': '',
  });
  mkdirSync(join(folder, 'late'));
  const found = submissionsIn([folder], 'raft').submissions.map((one) => [
    one.name,
    'source' in one ? one.source : one.problem,
  ]);
  expect(Object.fromEntries(found)).toEqual({
    'ada.ts': SOURCE,
    'bom.js': SOURCE,
    utf16: SOURCE,
    'renamed.ts.txt': SOURCE,
    Lin_7_assignsubmission_file_: SOURCE,
    undeclared: 'code',
    'binary.ts': 'binary.ts is not a text file, or is damaged. Save it as plain text (UTF-8) and try again.',
    'empty.ts': 'empty.ts is empty.',
    'huge.ts': 'huge.ts has 400,066 bytes, and the limit is 100,000 characters.',
    'paxos.ts': 'paxos.ts belongs to the exercise "paxos".',
    twice: '2 files could be the submission (a.ts, b.ts). Check the right one alone.',
    zipped:
      'raft.zip is not a complete ZIP archive, or has more than 100,000 entries. Unpack it into a folder, or get a new copy.',
    'raft.py': 'raft.py is not a .ts or .js file.',
    late: 'The submission has no .ts or .js file.',
  });
});

it('keeps names as text in the terminal and in the spreadsheet', async () => {
  save({ 'all/=1+1.ts': '', 'all/red\u202e.ts': '' });
  const csv = join(folder, 'out.csv');
  expect(await check(join(folder, 'all'), '--exercise', 'raft', '--csv', csv, '--seed', '5')).toBe(1);
  expect(output.join('\n')).toMatch(/seed 5[^]*red\\u202e\.ts +0 of \d+ +0 of 7 +invalid/);
  expect(readFileSync(csv, 'utf8')).toMatch(
    /\n"'=1\+1\.ts",.*,"invalid",0,7,"","","","'=1\+1\.ts is empty\.","raft",5,0,"","","",0,\d+,""(,"not run")+\r\n/,
  );
});

/** It would leave a trace if it ran outside the interpreter. */
const protocolLike = (): string =>
  `import { defineProtocol } from 'parley';\nprocess.getBuiltinModule('fs').writeFileSync(${JSON.stringify(join(folder, 'ran'))}, '');\ndefineProtocol({});\n`;

it.each([
  ['a folder', { 'ada.ts': SOURCE }, 'eve.ts', ['.']],
  [
    'a folder with a parley.json',
    { 'ada.ts': SOURCE, 'bob.ts': SOURCE, 'parley.json': '{}' },
    'eve.ts',
    ['.'],
  ],
  [
    'a project among submissions',
    { 'ada/raft.ts': SOURCE, 'eve/parley.json': '{}', 'eve/a.md': '## A' },
    'eve/a.ts',
    ['.'],
  ],
  [
    'a project’s drafts',
    { '_all/ada.ts': SOURCE, '_all/bob.ts': SOURCE, 'parley.json': '{}' },
    '_all/eve.ts',
    ['.'],
  ],
  ['a list of files', { 'ada.ts': SOURCE }, 'eve.ts', ['ada.ts', 'eve.ts']],
  ['a list of folders', { 'ada/raft.ts': SOURCE, 'eve/parley.json': '{}' }, 'eve/a.ts', ['ada', 'eve']],
])('runs nothing in %s if --exercise is forgotten', async (_, files, program, paths) => {
  save({ ...files, [program]: protocolLike() });
  expect(await check(...paths.map((path) => join(folder, path)))).toBe(2);
  expect(output.join()).toContain('add --exercise raft');
  expect(existsSync(join(folder, 'ran'))).toBe(false);
  // The trace is real: named alone, the file is a protocol.
  await check(join(folder, program));
  expect(existsSync(join(folder, 'ran'))).toBe(true);
});

it.each([
  [SOURCE.replace('raft', 'rafft'), 'did you mean "raft"?'],
  ['export function initialState() {}', "add export const exercise = 'raft'"],
])('does not run handlers that name no known exercise', async (source, says) => {
  save({ 'a.ts': `${source}\nthrow new Error('ran');` });
  expect(await check(join(folder, 'a.ts'))).toBe(2);
  expect(output.join()).toContain(says);
});

it('says that a file is empty', async () => {
  save({ 'raft.ts': '' });
  expect(await check(join(folder, 'raft.ts'))).toBe(2);
  expect(output.join()).toContain('the file is empty');
});

it.each([
  ['--exercise rfat', 'there is no exercise "rfat"'],
  ['--exercise raft --stage 8', '1 (elections)'],
  ['--exercise raft --seed 1.5', 'whole number'],
  ['--exercise raft --csv ada.ts', '--csv results.csv'],
  ['--exercise raft', 'no submissions in'],
  ['--json', 'add --exercise'],
])('explains %s', async (flags, says) => {
  expect(await check(folder, ...flags.split(' '))).toBe(2);
  expect(output.join()).toContain(says);
});

it('does not follow a link', () => {
  save({ 'ada.ts': SOURCE });
  symlinkSync(join(folder, 'ada.ts'), join(folder, 'link.ts'), 'junction');
  expect(submissionsIn([folder], 'raft').submissions).toMatchObject([
    { name: 'ada.ts', source: SOURCE },
    { name: 'link.ts', problem: 'link.ts is a link or a device, not a file.' },
  ]);
});
