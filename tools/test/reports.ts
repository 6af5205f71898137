/** Reads how many tests a tool ran, and where the time went. */
import { existsSync, readFileSync } from 'node:fs';
import { relative } from '../../src/node/files/paths.ts';

export interface Report {
  readonly passed: number;
  readonly failed: number;
  /** The names of the failed tests, as far as they are known. */
  readonly failures: readonly string[];
  /** How long each file took, in ms. */
  readonly files?: readonly (readonly [file: string, ms: number])[];
  /** The names of the tests that passed only when retried. `passed` includes them. */
  readonly flaky?: readonly string[];
}

const readJson = <T>(file: string): Partial<T> =>
  existsSync(file) ? (JSON.parse(readFileSync(file, 'utf8')) as T) : {};

const sum = (numbers: readonly number[]): number => numbers.reduce((total, one) => total + one, 0);

interface VitestJson {
  readonly numPassedTests: number;
  readonly numFailedTests: number;
  readonly testResults: readonly {
    name: string;
    status: string;
    assertionResults: readonly { fullName: string; status: string; duration?: number }[];
  }[];
}

const hasFailed = ({ status }: { readonly status: string }): boolean => status === 'failed';

export function vitestReport(file: string): Report {
  const { numPassedTests = 0, numFailedTests = 0, testResults = [] } = readJson<VitestJson>(file);
  const files = testResults.map(({ name, status, assertionResults: tests }) => ({
    path: relative('.', name),
    status,
    tests,
  }));
  return {
    passed: numPassedTests,
    failed: numFailedTests,
    failures: files.filter(hasFailed).flatMap(({ path, tests }) => {
      const names = tests.filter(hasFailed).map(({ fullName }) => ` › ${fullName}`);
      // A file that does not load has no tests.
      return (names.length > 0 ? names : ['']).map((name) => path + name);
    }),
    files: files.map(({ path, tests }) => [path, sum(tests.map(({ duration = 0 }) => duration))]),
  };
}

interface Suite {
  /** The outermost suites are files. */
  readonly title: string;
  readonly specs?: readonly {
    title: string;
    tests: readonly { status: string; results: readonly { duration: number }[] }[];
  }[];
  readonly suites?: readonly Suite[];
}

interface BrowserTest {
  readonly name: string;
  readonly status: string;
  readonly ms: number;
}

const testsIn = ({ title, specs = [], suites = [] }: Suite, parents = 'e2e/'): readonly BrowserTest[] => [
  ...specs.flatMap((spec) =>
    spec.tests.map(({ status, results }) => ({
      name: `${parents}${title} › ${spec.title}`,
      status,
      ms: sum(results.map(({ duration }) => duration)),
    })),
  ),
  ...suites.flatMap((suite) => testsIn(suite, `${parents}${title} › `)),
];

export function playwrightReport(file: string): Report {
  const { suites = [] } = readJson<Suite>(file);
  const tests = suites.flatMap((suite) => testsIn(suite));
  const namesOf = (wanted: string): readonly string[] =>
    tests.filter(({ status }) => status === wanted).map(({ name }) => name);
  const [failures, flaky] = [namesOf('unexpected'), namesOf('flaky')];
  return {
    passed: namesOf('expected').length + flaky.length,
    failed: failures.length,
    failures,
    flaky,
    files: suites.map((suite) => [`e2e/${suite.title}`, sum(testsIn(suite).map(({ ms }) => ms))]),
  };
}

/** For a program that ends with `N passed, N failed`, and may mark each failure with ✕. */
export function printedReport(output: string): Report {
  const last = [...output.matchAll(/^(\d+) passed, (\d+) failed\s*$/gm)].at(-1);
  return {
    passed: Number(last?.[1] ?? 0),
    failed: Number(last?.[2] ?? 0),
    failures: output.match(/(?<=^✕ ).*/gm) ?? [],
  };
}
