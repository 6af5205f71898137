/** What the workflows promise, beyond the syntax that actionlint checks. */
import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { parse } from 'yaml';

interface Job {
  readonly uses?: string;
  readonly if?: string;
  readonly 'runs-on'?: string;
  readonly needs?: string | readonly string[];
  readonly strategy?: {
    readonly matrix: { readonly node: readonly string[]; readonly os?: readonly string[] };
  };
  readonly steps?: readonly {
    readonly uses?: string;
    readonly run?: string;
    readonly if?: string;
    readonly with?: Readonly<Record<string, unknown>>;
  }[];
}

const jobsOf = (file: string): Readonly<Record<string, Job>> =>
  (parse(readFileSync(file, 'utf8')) as { jobs: Record<string, Job> }).jobs;
const stepsOf = (file: string): NonNullable<Job['steps']> =>
  Object.values(jobsOf(file)).flatMap(({ steps = [] }) => steps);

const TEST = '.github/workflows/test.yml';
const PAGES = '.github/workflows/pages.yml';
const RELEASE = '.github/workflows/release.yml';
const STARTER = 'examples/pages.yml';
const SYSTEMS = '.github/workflows/systems.yml';

it.each([
  [PAGES, 'deploy', 'npm test'],
  [RELEASE, 'publish', `./${TEST}`],
])('%s runs %s only after %s has passed, and waits for no other tests', (file, last, tests) => {
  const jobs = jobsOf(file);
  const chain = (name: string): readonly Job[] => [
    jobs[name]!,
    ...[jobs[name]!.needs ?? []].flat().flatMap(chain),
  ];
  const commands = chain(last).flatMap(
    ({ uses, steps = [] }) => uses ?? steps.flatMap(({ run }) => run ?? []),
  );
  expect(commands.filter((command) => /test|\.yml$/.test(command))).toEqual([tests]);
  // A condition such as `always()` would let a job or a step run after a failure.
  expect([...chain(last), ...stepsOf(file)].filter((part) => part.if !== undefined)).toEqual([]);
});

const runnersOf = (file: string): readonly string[] =>
  Object.values(jobsOf(file)).flatMap((job) => job.strategy?.matrix.os ?? job['runs-on'] ?? []);

// A label such as ubuntu-latest moves to a system whose packages have other names.
it('names one version of each system', () => {
  const files = [STARTER, ...readdirSync('.github/workflows').map((name) => `.github/workflows/${name}`)];
  expect([...new Set(files.flatMap(runnersOf))].sort().join(' ')).toMatch(
    /^macos-\d+ ubuntu-[\d.]+ windows-\d+$/,
  );
});

it('runs the README’s command for the tests on Windows and macOS', () => {
  expect(runnersOf(SYSTEMS).join(' ')).toMatch(/windows.* macos/);
  const commands = stepsOf(SYSTEMS).flatMap(({ run }) => (run?.startsWith('npm ') ? run : []));
  expect(commands).toEqual(['npm ci', 'npm test']);
  expect(readFileSync('README.md', 'utf8').split('\n')).toContain(commands.join(' && '));
});

it('tests the oldest supported Node.js, and publishes with the newest that it tests', () => {
  const { engines } = JSON.parse(readFileSync('package.json', 'utf8')) as { engines: { node: string } };
  const [oldest, newest] = jobsOf(TEST).quick!.strategy!.matrix.node;
  expect(engines.node).toBe(`>=${oldest}`);
  const used = [PAGES, RELEASE, STARTER]
    .flatMap(stepsOf)
    .flatMap((step) => step.with?.['node-version'] ?? []);
  expect(used).toEqual([newest, newest, newest]);
});

// Dependabot updates only the files in .github.
it('gives the starter project the same versions of the actions', () => {
  const actionsOf = (file: string): readonly string[] => stepsOf(file).flatMap(({ uses }) => uses ?? []);
  expect(actionsOf(STARTER)).toEqual(actionsOf(PAGES));
});
