import { strToU8, zipSync } from 'fflate';
import { expect, it } from 'vitest';
import { idOfTitle } from '../../../../course/lecture/lecture.ts';
import { csvRows, gradebooksOf } from './gradebook.ts';
import { readSubmissions, type SubmissionBatch } from './read-submissions.ts';
import { type StudentResults, writeResults } from '../../../../stored/grades/results-file.ts';

const results = (
  name: string,
  id: string,
  scores: readonly (number | null)[],
  day = 1,
  title = 'Week 3',
): string =>
  writeResults({
    assignment: { id: idOfTitle(title), title },
    student: { name, id },
    saved: `2026-03-0${day}T10:00:00.000Z`,
    exercises: scores.map((score, i) => ({ name: `q/${i}`, label: 'Who leads?', outOf: 2, score })),
    work: '',
  });

const read = (files: Record<string, BlobPart>): Promise<SubmissionBatch> =>
  readSubmissions(Object.entries(files).map(([name, content]) => new File([content], name)));

const zoe = results('Zoë', '1', [1, null]);

it('counts the latest file of a student, and explains the others', async () => {
  const latest = results('zoë ', '1', [1, 2], 3);
  const { submissions } = await read({ a: zoe, b: latest, c: latest, d: results('Zoë', '1', [0, 0], 2) });
  expect(gradebooksOf([...submissions, ...submissions])[0]!.rows).toMatchObject([
    {
      file: 'b',
      percent: 75,
      notes:
        'Duplicate: c. Started over: d has other first attempts (0 of 4). Replaces the earlier a (1 of 4).',
    },
  ]);
});

it('keeps apart students who share a name or an ID, other assignments and other versions', async () => {
  const { submissions } = await read({
    a: results('Zoë', '1', [2, 2], 2, 'Week 4'),
    b: results('Zoë', '1', [2]),
    c: zoe,
    d: results('Zoë', '2', [0, 0]),
    e: results('Al', '2', [2, 2]),
  });
  const books = gradebooksOf(submissions);
  expect(books.map(({ rows }) => rows.map(({ file }) => file).join(''))).toEqual(['ecd', 'a', 'b']);
  expect(
    csvRows(books[0]!)
      .slice(1, 3)
      .map((row) => row.slice(-3)),
  ).toEqual([
    ['Another row has the same ID.', 2, 2],
    ['Another row has the same name.', 1, ''],
  ]);
});

it.each([
  ['a withdrawn question, and another lesson', ['raft-replication/enough'], ['raft-diverging-logs/nap'], 2],
  [
    'a question that left its step, and another of its lesson',
    ['raft-membership/hurry'],
    ['raft-membership/new'],
    2,
  ],
  [
    'a question in common, but not the replacement of the other',
    ['raft-replication/enough', 'raft-figure-8/safe'],
    ['raft-diverging-logs/nap', 'raft-figure-8/safe'],
    2,
  ],
  ['an added step', ['raft-figure-8/safe'], ['raft-diverging-logs/nap', 'raft-figure-8/safe'], 1],
])('tells whether two quizzes of one title are the same: %s', async (_, first, second, tables) => {
  const [one] = (await read({ zoe })).submissions;
  const files = [first, second].map((names) => ({
    ...one!,
    results: { ...one!.results, exercises: names.map((name) => ({ name, label: name, outOf: 1, score: 1 })) },
  }));
  expect(gradebooksOf(files)).toHaveLength(tables);
});

it.each([
  ['Raft', 1],
  ['Raft lecture', 2],
])('takes only a ready-made lecture for itself, whatever it asks: %s', async (title, tables) => {
  const [one] = (await read({ zoe })).submissions;
  const files = ['raft-figure-8/safe', 'raft-diverging-logs/nap'].map((name) => ({
    ...one!,
    results: {
      ...one!.results,
      assignment: { id: 'raft-lecture', title },
      exercises: [{ name, label: name, outOf: 1, score: 1 }],
    },
  }));
  expect(gradebooksOf(files)).toHaveLength(tables);
});

it('reads a file that an editor saved again', async () => {
  const { submissions, errors } = await read({
    'windows.txt': `\ufeff${zoe.replaceAll('\n', '\r\n')}`,
    utf16: Buffer.from(`\ufeff${zoe}`, 'utf16le'),
    latin1: Buffer.from(zoe, 'latin1'),
    decomposed: zoe.normalize('NFD'),
    reordered: JSON.stringify(Object.fromEntries(Object.entries(JSON.parse(zoe) as object).reverse())),
  });
  expect(errors).toEqual([]);
  expect(submissions.map((one) => one.results.student.name)).toEqual(Array(5).fill('Zoë'));
});

const zipped = zipSync({ 'r.json': strToU8(zoe) });

it.each([
  ['empty.json', 'is empty', ''],
  ['cut.json', 'is damaged', zoe.slice(0, 200)],
  ['edited.json', 'was changed', zoe.replace('"score": 1', '"score": 2')],
  ['future.json', 'newer version', zoe.replace('"version": 1', '"version": 2')],
  ['essay.pdf', 'not a results file', '%PDF-1.7'],
  ['huge.json', 'at most 2 MB', zoe.padEnd(2_000_001)],
  ['all.7z', 'not in ZIP format', '7z'],
  ['cut.zip', 'could not be unpacked', zipped.slice(0, 100)],
  ['empty.zip', 'contains no files', zipSync({})],
  [
    'deep.zip',
    'too many other archives',
    zipSync({ 'a.zip': zipSync({ 'b.zip': zipSync({ 'c.zip': zipped }) }) }),
  ],
  [
    'many.zip',
    '5000 files',
    zipSync(Object.fromEntries(Array.from({ length: 5001 }, (_, i) => [i, new Uint8Array()])), { level: 0 }),
  ],
])('skips %s: %s', async (name, reason, content) => {
  expect(await read({ [name]: content, 'good.json': zoe })).toMatchObject({
    submissions: [{ file: 'good.json' }],
    errors: [expect.stringMatching(`^${name}.*${reason}`)],
  });
});

it('reads folders and inner archives, even after a damaged entry', async () => {
  const file = strToU8(zoe);
  const archive = zipSync({
    bad: file,
    Zoë_17: { 'r.json': file, '.DS_Store': file },
    __MACOSX: { '._r.json': file },
    'al.ZIP': zipped,
  });
  expect(await read({ 'all.zip': archive.fill(255, 33, 50) })).toMatchObject({
    submissions: [{ file: 'all.zip/Zoë_17/r.json' }, { file: 'all.zip/al.ZIP/r.json' }],
    errors: [expect.stringContaining('all.zip/bad could not be unpacked')],
  });
});

it('counts points for withdrawn questions in the same table, and says so', async () => {
  const withdrawn = { name: 'q/old', label: '', outOf: 1, score: 1, isWithdrawn: true };
  const plain = JSON.parse(results('Ada', '2', [2, 0])) as StudentResults;
  const ada = writeResults({ ...plain, exercises: [...plain.exercises, withdrawn] });
  const [book, ...others] = gradebooksOf((await read({ ada, zoe })).submissions);
  expect(others).toEqual([]);
  expect(book!.rows).toMatchObject([
    { points: 3, outOf: 5, notes: 'This includes 1 of 1 point for questions that are no longer asked.' },
    { points: 1, outOf: 4, notes: '' },
  ]);
  expect(new Set(csvRows(book!).map(({ length }) => length)).size).toBe(1);
});
