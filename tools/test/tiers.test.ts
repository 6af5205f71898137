import { readdirSync, readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { expect, it, vi } from 'vitest';
import { RUNS, seedRanges } from '../testing/random-runs.ts';
import { runStages, type Stage } from './run-stages.ts';
import { printedReport } from './reports.ts';
import { selectSlowTests } from './selection.ts';
import { slowStages } from './stages.ts';
import { unitFiles } from './tiers.ts';

const { quick, slow } = unitFiles();
const stagesOf = (...paths: string[]) =>
  slowStages({ folder: '.', port: 1 }, selectSlowTests(paths)).map(({ name }) => name);

it('puts every unit test in a tier, and all random runs in the slow one', () => {
  const all = ['src', 'tools'].flatMap((folder) =>
    readdirSync(folder, { recursive: true }).filter((name) => /\.test\.tsx?$/.test(String(name))),
  );
  expect(new Set([...quick, ...slow]).size).toBe(all.length);
  const importing = (file: string) => (one: string) =>
    new RegExp(`from '[./]+/(tools/)?testing/${file}'`).test(readFileSync(one, 'utf8'));
  expect(slow).toEqual(
    expect.arrayContaining(
      quick.filter(importing('random-runs.ts')).filter((file) => !file.startsWith('tools/test/')),
    ),
  );
  expect(quick.filter(importing('random-runs.ts')).length).toBeGreaterThan(3);
  expect(slow).toEqual(expect.arrayContaining(quick.filter(importing('redis.ts'))));
});

it.each([...Object.values(RUNS), { all: 3, quick: 10 }, { all: 11, quick: 10 }])(
  'runs each of $all seeds once',
  (counts) => {
    const from = (first: number, length: number) => Array.from({ length }, (_, i) => first + i);
    const ranges = seedRanges(counts);
    expect(ranges.flatMap(({ first, last }) => from(first, last - first + 1))).toEqual(from(1, counts.all));
    expect(ranges[0]!.count).toBe(Math.min(counts.all, counts.quick));
  },
);

/** The modules whose code a test file imports. */
const importsOf = (file: string) =>
  [...readFileSync(file, 'utf8').matchAll(/^import (?!type )[^;]*?'(\.[^']+)';$/gm)].map(([, path]) =>
    posix.join(posix.dirname(file), path!),
  );

it('has a quick test for every module that a slow-only file in its folder tests', () => {
  const inQuickTests = new Set(quick.flatMap(importsOf));
  const untested = slow
    .filter((file) => file.startsWith('src/') && !quick.includes(file))
    .flatMap((file) => importsOf(file).filter((module) => posix.dirname(module) === posix.dirname(file)))
    .filter((module) => !inQuickTests.has(module));
  expect(untested, 'Add a quick test, or tag only the expensive tests as slow.').toEqual([]);
});

it('limits the slow tier to some lessons or files, and sets up only what they need', () => {
  expect(selectSlowTests(['lessons/pbft', './lessons/raft/figure-8.md', 'e2e/lab.spec.ts'])).toMatchObject({
    lessons: ['pbft', 'raft/figure-8.md'],
    specs: ['e2e/layout.spec.ts', 'e2e/lab.spec.ts'],
    unitFiles: [],
  });
  expect(stagesOf('src/course/compat/')).toEqual(['unit tests']);
  expect(stagesOf('e2e/class-servers.spec.ts')).toContain('redis');
  expect(() => selectSlowTests(['lessons/rfat'])).toThrow('neither a lesson nor a test');
});

it('counts a stage that crashes or runs nothing as a failure, and keeps the order of dependent stages', async () => {
  const log = vi.spyOn(console, 'log').mockImplementation(() => undefined);
  const stage = (name: string, code: string, after: string[] = []): Stage => ({
    name,
    command: [process.execPath, ['-e', code]],
    after,
    report: printedReport,
  });
  const results = await runStages([
    stage('fails', 'console.log("✕ a menu opens\\n1 passed, 1 failed")', ['empty']),
    stage('empty', '', ['crashes']),
    stage('crashes', 'console.log("2 passed, 0 failed"); process.exitCode = 1', ['passes']),
    stage('passes', 'console.log("3 passed, 0 failed")', ['not in this run']),
  ]);
  log.mockRestore();
  expect(results.map(({ passed, failed }) => [passed, failed])).toEqual([
    [3, 0],
    [2, 1],
    [0, 1],
    [1, 1],
  ]);
  expect(results.flatMap(({ failures }) => failures)).toEqual(['crashes', 'empty', 'fails: a menu opens']);
});
