import { readFileSync, truncateSync, writeFileSync } from 'node:fs';
import { zipSync } from 'fflate';
import { expect, it } from 'vitest';
import { join } from '../../../../node/files/paths.ts';
import { folderWith, parley } from '../../../../../tools/testing/command-line.ts';
import { submissionsIn } from '../submissions.ts';
import { ARCHIVE_LIMITS, archiveOpener, submittedFile } from '../submitted-files.ts';
import { sourceInWords } from '../table.ts';
import { canvas } from './canvas.ts';
import { SYSTEMS } from './divide.ts';

const code = (author: string): string => `export const exercise = 'raft'; // ${author}`;

const zip = (files: Readonly<Record<string, string | Uint8Array>>): Buffer =>
  Buffer.from(
    zipSync(Object.fromEntries(Object.entries(files).map(([name, data]) => [name, Buffer.from(data)]))),
  );

function saved(archive: Uint8Array): string {
  const path = join(folderWith(), 'all.zip');
  writeFileSync(path, archive);
  return path;
}

/** Changes the size that the first entry claims to have. */
function claiming(size: number, archive: Buffer): Buffer {
  archive.writeUInt32LE(size, archive.readUInt32LE(archive.length - 6) + 24);
  return archive;
}

const rowsIn = (...paths: readonly string[]) =>
  submissionsIn(paths, 'raft').submissions.map((one) => [
    one.owner?.student ?? one.name,
    one.owner?.id,
    'source' in one ? one.source : one.problem,
  ]);

it('gives each student of Moodle one row, packed, unpacked or packed again', () => {
  const files = {
    'Ada Byron_71_assignsubmission_file/raft.ts': code('71'),
    'Ada Byron_71_assignsubmission_file/report.pdf': '%PDF-',
    'Ada Byron_71_assignsubmission_onlinetext/onlinetext.html': code('quoted'),
    'Ada Byron_72_assignsubmission_file_/src/mine.js': code('72'),
    'Default group_assignsubmission_onlinetext/onlinetext.html': 'Sorry',
    'Zoë 李_9_assignsubmission_file_raft.js': 'undeclared',
    'Zoë 李_9_assignsubmission_file_util.js': 'other',
  };
  const wrapped = Object.fromEntries(Object.entries(files).map(([name, text]) => [`./Lab/${name}`, text]));
  for (const path of [saved(zip(files)), folderWith(files), saved(zip(wrapped))])
    expect(rowsIn(path)).toEqual([
      ['Ada Byron', '71', code('71')],
      ['Ada Byron', '72', code('72')],
      ['Default group', undefined, 'The submission has no .ts or .js file (onlinetext.html).'],
      ['Zoë 李', '9', 'undeclared'],
    ]);
});

it('gives each student of Canvas one row, whatever their files are called', () => {
  const archive = zip({
    'byronada_71_9003_report.pdf': '%PDF-',
    'byronada_71_9004_lab_2_3_raft-1.ts': code('ada'),
    'eve_5_9005_Ada_71_assignsubmission_file_raft.ts': code('eve'),
    'LATE_anon_x7Kp2_9006_raft.ts': code('anon'),
    'müllerjo_LATE_8_9007_lab.ZIP': zip({
      'lab\\raft.ts': code('jo'),
      'lab/copy.ts': code('jo'),
      'lab/node_modules/a.ts': code('other'),
      '__MACOSX/._raft.ts': '',
    }),
    'ng_6_text.html': 'Sorry',
  });
  expect(rowsIn(saved(archive))).toEqual([
    ['byronada', '71', code('ada')],
    ['eve', '5', code('eve')],
    ['anon', 'x7Kp2', code('anon')],
    ['müllerjo', '8', code('jo')],
    ['ng', '6', expect.stringContaining('no .ts or .js file')],
  ]);
});

it('does not join students whose files only share a prefix, or split their own archives', () => {
  expect(rowsIn(folderWith({ 'lab_2_2026_ada.ts': code('a'), 'lab_2_2026_ben.ts': code('b') }))).toHaveLength(
    2,
  );
  const numbered = ['hw_3_1001_ada.ts', 'hw_3_1002_ben.ts', 'hw_3_1003_cem.ts'];
  expect(rowsIn(folderWith(Object.fromEntries(numbered.map((name) => [name, code(name)]))))).toHaveLength(3);
  const paths = ['a', 'b'].map((name) => saved(zip({ 'raft.ts': code(name), 'notes.txt': '' })));
  expect(rowsIn(...paths).map((row) => row[2])).toEqual([code('a'), code('b')]);
});

it.each([
  ['is not a complete ZIP', zip({ 'raft.ts': code('') }).subarray(0, 60)],
  ['more.zip is an archive that was not opened', zip({ 'more.zip': zip({ 'raft.ts': code('') }) })],
  ['has 4,000,000,000 bytes', claiming(4e9, zip({ 'raft.ts': '' }))],
  ['is damaged', claiming(2_000, zip({ 'raft.ts': code(' '.repeat(1e6)) }))],
])('goes on after a student’s archive of which it says "%s"', (says, archive) => {
  expect(rowsIn(saved(zip({ 'a.zip': archive, 'b.ts': code('b') }))).map((row) => row[2])).toEqual([
    expect.stringContaining(says),
    code('b'),
  ]);
});

it('refuses what is over a limit without unpacking it', () => {
  const path = saved(claiming(6e7, zip({ 'a.zip': 'x', 'b.ts': 'four' })));
  expect(rowsIn(path)[0]![2]).toContain('60 MB to search, and the limit is 50 MB');
  expect(archiveOpener(3)(submittedFile(path, 'all.zip'))[1]!.bytes).toThrow('unpack to more than');
  truncateSync(path, ARCHIVE_LIMITS.export + 1);
  expect(() => rowsIn(path)).toThrow('has 1,001 MB, and the limit is 1,000 MB');
  const crowd = Object.fromEntries(
    Array.from({ length: ARCHIVE_LIMITS.submissions + 1 }, (_, i) => [`${i}.ts`, '']),
  );
  expect(() => rowsIn(saved(zip(crowd)))).toThrow('2001 submissions');
});

it('writes ids as numbers, and names as text', async () => {
  const path = saved(zip({ '=1+1_71_assignsubmission_file/raft.ts': '' }));
  await parley(
    'check',
    path,
    saved(zip({ 'ng_LATE_6_link.html': '' })),
    '--exercise',
    'raft',
    '--csv',
    `${path}.csv`,
  );
  expect(readFileSync(`${path}.csv`, 'utf8')).toMatch(
    /"Student","ID","Points"[^]*"'=1\+1","71",0,[^]*"ng","6",0,\d+,"Handed in late\."/,
  );
});

const receipt = (name: string, ...files: readonly string[]): string =>
  `Name: ${name}\r\nAssignment: Lab\r\n\r\nFiles:\r\n${files.map((file) => `\tOriginal filename: x\r\n\tFilename: ${file}\r\n`).join('')}`;

const notesIn = (path: string) =>
  submissionsIn([path], 'raft').submissions.map(({ notes }) => notes.join(' '));

it('tells a number in a Canvas name from one in the name of a file', () => {
  const files = {
    'ada_71_9004_2026_raft.js': code('ada'),
    'ben_72_9005_raft.js': code('ben'),
    'group_1_74_9008_raft.js': code('1'),
    'group_2_LATE_75_9009_raft.js': code('2'),
  };
  expect(rowsIn(saved(zip(files))).map((row) => row.slice(0, 2).join())).toEqual([
    'ada,71',
    'ben,72',
    'group_1,74',
    'group_2,75',
  ]);
  expect(notesIn(folderWith({ 'group_1_74_9008_raft.js': '' }))[0]).toContain(
    'also stand for group, with the ID 1',
  );
});

it('gives each student of Blackboard one row, for the last attempt that has code', () => {
  const at = (user: string, second: number): string => `lab_3_${user}_attempt_2026-10-01-12-00-0${second}`;
  const path = saved(
    zip({
      [`${at('1001', 1)}.txt`]: receipt('Zoë 李 (1001)'),
      [`${at('1001', 1)}_raft.js`]: code('old'),
      [`${at('1001', 2)}_lab.zip`]: zip({ 'raft.js': code('new') }),
      [`${at('1001', 3)}_report.pdf`]: '%PDF-',
      [`${at('1002', 1)}.txt`]: receipt('Ben (1002)', 'a81f.js'),
      'a81f.js': code('ben'),
      [`${at('1003', 1)}.txt`]: code('pasted'),
      [`${at('Team A', 1)}_raft.js`]: code('team'),
    }),
  );
  expect(rowsIn(path)).toEqual([
    ['Zoë 李', '1001', code('new')],
    ['Ben', '1002', code('ben')],
    ['1003', '1003', 'The submission has no .ts or .js file.'],
    ['Team A', 'Team A', code('team')],
  ]);
  expect(notesIn(path)[0]).toBe('Attempt 2 of 3 was tested, because no later one has code.');
});

it('gives each submitter of Gradescope one row, whatever the autograder has printed', () => {
  const path = folderWith({
    'export/submission_1/raft.js': code('pair'),
    'export/submission_3/raft.js': code('unknown'),
    'export/submission_metadata.yml': `---
submission_1:
  :submitters:
  - :name: "O'Neil, Zoë"
    :sid: 00123
  - :name: Ben
    :sid:
    :email: ben@example.edu
  :results:
    output: |
      :submitters:
      - :name: Eve
...
submission_2:
  :submitters:
  - :name: Cem
    :sid: '7'
`,
  });
  expect(rowsIn(path)).toEqual([
    ["O'Neil, Zoë", '00123', code('pair')],
    ['Ben', 'ben@example.edu', code('pair')],
    ['Cem', '7', 'The submission has no .ts or .js file.'],
    ['submission_3', undefined, code('unknown')],
  ]);
  expect(notesIn(path).slice(1)).toEqual([
    "Handed in with O'Neil, Zoë.",
    'The export has no folder submission_2.',
    'submission_metadata.yml does not say whose it is.',
  ]);
});

const TIME = 'attempt_2026-10-01-12-00-00';

const folderOf = (names: readonly string[]): string =>
  folderWith(Object.fromEntries(names.map((name) => [name, code(name)])));

const MOODLE = ['Ada_7_assignsubmission_file_raft.ts', 'Cem_8_assignsubmission_file_raft.ts'];

it.each([
  ['no receipt from Blackboard says whose x.ts is', [`Lab_ada_${TIME}.txt`, 'x.ts'], 'blackboard', 2],
  ['is not for the assignment "A"', [`A_ada_${TIME}.txt`, `B_ada_${TIME}_raft.ts`], 'blackboard', 2],
  ['but ben_6_90_raft.ts as in Canvas', [`Lab_ada_${TIME}.txt`, 'ben_6_90_raft.ts'], 'blackboard', 2],
  ['lists no folder such as', ['submission_1/raft.ts', 'submission_metadata.yml'], 'plain', 1],
  ['all is the only submission', ['all/ada.ts', 'all/ben.ts'], 'plain', 1],
  [
    'a is not one student, but an export from Moodle',
    [...MOODLE.map((name) => `a/${name}`), 'b.ts'],
    'plain',
    2,
  ],
])('refuses a folder because of "%s", until it is told the system', async (reason, names, from, rows) => {
  const path = folderOf(names);
  const { code: exit, out, errors } = await parley('check', path, '--exercise', 'raft');
  expect([exit, out, errors]).toEqual([2, '', expect.stringContaining(reason)]);
  expect(errors).toContain('--from');
  const system = SYSTEMS.find(({ id }) => id === from);
  expect(submissionsIn([path], 'raft', system).submissions).toHaveLength(rows);
});

it.each([
  ['may be two files of one student in Canvas', ['hw_3_1001_ada.ts', 'hw_3_1002_ben.ts'], [null, null]],
  ['may be two files of one student in Canvas', ['ada_3_1001_raft.ts', 'ada_3_1002_old.zip'], ['3']],
  ['but ben_6_90_raft.ts as in Canvas', [...MOODLE, 'ben_6_90_raft.ts'], ['7', '6', '8']],
  ['but ben_6_90_raft.ts as in Canvas', [...MOODLE, 'ben_6_90_raft.ts', 'ben_6_91_old.zip'], ['7', '6', '8']],
  ['fit both Moodle and Canvas', [`ben_6_90_${MOODLE[0]}`], ['6']],
  ['no receipt from Blackboard says whose x.ts is', [`Lab_ada_${TIME}_raft.ts`, 'x.ts'], ['ada', null]],
  ['ada is the only submission', ['ada/raft.ts', 'ada/old.zip'], [null]],
  ['a may not be one student', ['a/lab_1_8_raft.ts', 'a/lab_2_9_report.pdf', 'b.ts'], [null, null]],
])('grades as 0.10.0 did, with the remark "%s"', (reason, names, ids) => {
  const { sources, submissions } = submissionsIn([folderOf(names)], 'raft');
  expect(submissions.map((one) => ('source' in one ? (one.owner?.id ?? null) : one.problem))).toEqual(ids);
  expect(sourceInWords(sources[0]!)).toMatch(new RegExp(`${reason}.* with --from`));
});

it('does not take the folder of the only student for an export', () => {
  const path = folderOf(['ada/raft.ts', 'ada/lab_2_1_report.pdf']);
  expect(rowsIn(path)).toEqual([['ada', undefined, code('ada/raft.ts')]]);
});

it('gives a row to a student who handed in only a document, and names each document without one', () => {
  const nobodys = [
    'ada.pdf',
    'ada_report.pdf',
    'handout.pdf',
    'README.md',
    ...Array.from({ length: 9 }, (_, i) => `${i}.csv`),
  ];
  const { sources, submissions } = submissionsIn([folderOf(['ada.ts', 'ben.pdf', ...nobodys])], 'raft');
  expect(submissions).toMatchObject([
    { name: 'ada.ts' },
    { name: 'ben.pdf', problem: expect.stringContaining('no .ts or .js file') as string },
  ]);
  for (const name of nobodys) expect(sourceInWords(sources[0]!)).toContain(name);
});

it.each([
  [['ada/raft.ts', 'ben.pdf'], ['ada', 'ben.pdf'], []],
  [['class/ada.ts', 'README.md'], ['ada.ts'], ['README.md']],
  [['class/ada_7_90_raft.ts', 'ben.pdf'], ['ada_7_90_raft.ts'], ['ben.pdf']],
])('accounts for the document beside the only folder of an archive with %j', (names, rows, leftOut) => {
  const path = saved(zip(Object.fromEntries(names.map((name) => [name, code(name)]))));
  expect(submissionsIn([path], 'raft')).toMatchObject({
    sources: [{ leftOut }],
    submissions: rows.map((name) => ({ name })),
  });
});

it('joins the files of a single student in Canvas on request', () => {
  const path = folderOf(['ada_3_1001_raft.ts', 'ada_3_1002_util.ts']);
  expect(submissionsIn([path], 'raft', canvas)).toMatchObject({
    sources: [{ doubts: [] }],
    submissions: [{}],
  });
});

it('says how it read the archive, and keeps JSON alone on standard output', async () => {
  const path = saved(zip({ 'ada_7_90_raft.ts': '', 'rubric.pdf': '' }));
  const check = (...flags: readonly string[]) => parley('check', path, '--exercise', 'raft', ...flags);
  const sentence = `Read ${path} as an export from Canvas (--from canvas). These documents have no row: rubric.pdf.`;
  expect((await check()).out).toContain(sentence);
  const { out, errors } = await check('--json');
  expect([JSON.parse(out), errors]).toMatchObject([
    { sources: [{ path, from: 'canvas', leftOut: ['rubric.pdf'], doubts: [] }] },
    '',
  ]);
  expect((await check('--from', 'Plain')).out).toContain('\nada_7_90_raft.ts ');
  expect((await check('--from', 'moodle')).errors).toContain('no file is named as in Moodle');
  expect((await check('--from', 'ilias')).errors).toContain('--from must be moodle, canvas');
});
