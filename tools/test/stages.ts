/** The stages of `npm test`, `npm run test:slow` and `npm run check`. */
import { join } from '../../src/node/files/paths.ts';
import { program, script, STRIP_TYPES, V8_FLAGS } from '../programs.mjs';
import { playwrightReport, printedReport, vitestReport } from './reports.ts';
import type { Stage } from './run-stages.ts';
import { LAYOUT_SPEC, selectByPath } from './selection.ts';

/** Where reports go, and the port for the browser tests' server. */
export interface Scratch {
  readonly folder: string;
  readonly port: number;
}

const NOT_SLOW = '--tagsFilter=!slow';

const STATIC_CHECKS: readonly Stage[] = [
  // Parallel checkers repeat each other's work, and the other cores are busy anyway.
  { name: 'types', command: program('tsc', '--noEmit', '--checkers', '1'), env: { GOGC: '400' } },
  { name: 'lint', command: program('oxlint', '-c', 'oxlint.config.js', '--deny-warnings') },
  { name: 'format', command: program('oxfmt', '--check') },
];

const BROWSER: Stage = { name: 'browser', command: script('tools/browser/chromium.mjs'), isSetup: true };
const FULL_BUILD: Stage = { name: 'build', command: script('tools/package/build-if-stale.ts') };

function unitTests({ folder }: Scratch, name: string, args: readonly string[]): Stage {
  const report = join(folder, `${name}.json`);
  const reporters = ['--reporter=dot', '--reporter=json', `--outputFile.json=${report}`];
  return {
    name,
    command: program('vitest', 'run', ...reporters, ...args),
    env: { PARLEY_TIER: '1' },
    report: () => vitestReport(report),
  };
}

function browserTests({ folder, port }: Scratch, args: readonly string[], env = {}): Stage {
  const report = join(folder, 'browser.json');
  return {
    name: 'browser tests',
    command: program('playwright', 'test', ...args),
    env: { ...env, PARLEY_E2E_REPORT: report, PARLEY_PORT: String(port) },
    // The unit stages of the slow tier use every core, and so do these tests.
    after: ['browser', 'redis', 'build', 'integration', 'slow tests'],
    report: () => playwrightReport(report),
  };
}

export const quickStages = (scratch: Scratch): readonly Stage[] => [
  BROWSER,
  {
    name: 'lessons',
    command: [
      process.execPath,
      [...V8_FLAGS, STRIP_TYPES, 'tools/course/check-lessons.ts', 'lessons', 'lectures'],
    ],
    report: printedReport,
  },
  // The lessons stage caches the parsed course, and the build the compiled one. Later stages use both.
  { name: 'build', command: program('vite', 'build'), after: ['lessons'] },
  { ...unitTests(scratch, 'unit tests', ['--project=unit', NOT_SLOW]), after: ['build'] },
  ...STATIC_CHECKS,
  {
    name: 'records',
    command: [process.execPath, [...V8_FLAGS, '--import=tsx', 'tools/records/main.ts', '--check']],
    after: ['build'],
    report: printedReport,
  },
  browserTests(scratch, ['--project=smoke']),
];

/** What CI adds to the quick tier, with more browser tests if `projects` names them. */
const sampleStages = (scratch: Scratch, ...projects: readonly string[]): readonly Stage[] => [
  BROWSER,
  FULL_BUILD,
  unitTests(scratch, 'integration', ['--project=integration', NOT_SLOW]),
  { name: 'size', command: program('size-limit'), after: ['build'] },
  { name: 'architecture', command: script('tools/diagram.mjs', '--check') },
  { name: 'dead code', command: program('knip') },
  browserTests(scratch, ['--project', 'ci', ...projects], { PARLEY_LESSONS: '' }),
];

const OTHER_ENGINES = ['firefox', 'webkit'].map((name): Stage => ({
  name,
  command: [process.execPath, ['--experimental-websocket', '--import', 'tsx', 'tools/engines/main.ts', name]],
  after: ['build'],
  report: printedReport,
}));

/** `args` are those of `npm run test:slow`. */
export function slowStages(scratch: Scratch, args: readonly string[]): readonly Stage[] {
  if (args.length === 0)
    return [
      { name: 'redis', command: script('tools/testing/redis.ts'), isSetup: true },
      ...sampleStages(scratch, 'slow'),
      { ...unitTests(scratch, 'slow tests', ['--tagsFilter=slow']), after: ['redis', 'integration'] },
      ...OTHER_ENGINES,
    ];
  if (args.join() === '--sample') return sampleStages(scratch);
  const { unit, browser, lessons } =
    args.join() === '--searches'
      ? { unit: ['--tagsFilter=slow && search'], browser: [LAYOUT_SPEC], lessons: [] }
      : selectByPath(args);
  const inBrowser = browserTests(scratch, browser, { PARLEY_LESSONS: lessons.join(',') });
  return [
    ...(unit.length > 0 ? [unitTests(scratch, 'slow tests', unit)] : []),
    ...(browser.length > 0 ? [BROWSER, FULL_BUILD, inBrowser] : []),
  ];
}

export const CHANGED_STAGES: readonly Stage[] = [
  ...STATIC_CHECKS,
  {
    name: 'unit tests',
    command: program(
      'vitest',
      'run',
      '--reporter=dot',
      '--changed',
      '--passWithNoTests',
      '--project=unit',
      NOT_SLOW,
    ),
  },
  // Scenes are not imported, so `--changed` does not see them.
  { name: 'scenes', command: program('vitest', 'run', '--reporter=dot', 'src/protocols/scenes.test.ts') },
];
