/** `npm run records`: updates or checks the records of figures, what-ifs, demonstrations and lectures. See docs/developing/reviewing-changes.md. */
import { existsSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { messageOf } from '../../src/engine/words.ts';
import { lectureIds, lecturePlan } from '../course/lecture-plans.ts';
import { resolveId } from '../course/resolve-id.ts';
import { demosOnFile } from '../demos/demos-on-file.ts';
import { commitOf } from '../pictures/git.ts';
import { bundleRecorder, loadRecorder } from './bundle.ts';
import { demoText } from './demo-text.ts';
import { type DrawnFigure, writeFigures } from './figure-record.ts';
import { lectureOutline } from './lecture-outline.ts';
import { DEMOS, FIGURES, LECTURES, processRecord, recordFiles, WHAT_IFS } from './record-files.ts';

const USAGE = 'Usage: npm run records -- [ID…] [--check | --against REV]';

async function main(): Promise<void> {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: { check: { type: 'boolean' }, against: { type: 'string', default: 'HEAD' } },
  });
  const commit = !values.check && existsSync('.git') ? commitOf(values.against) : undefined;
  const bundle = await bundleRecorder();
  const recorder = loadRecorder(bundle.code);
  const drawn = new Map<string, readonly DrawnFigure[]>();
  const demos = new Map(demosOnFile().map((demo) => [demo.lesson.id, demo]));
  const all = [
    ...recordFiles(FIGURES, recorder.figureIds, async (id) => {
      const figures = await recorder.figures(id);
      if (commit) drawn.set(id, figures);
      return writeFigures(figures);
    }),
    ...recordFiles(WHAT_IFS, recorder.whatIfIds, (id) => recorder.whatIfs(id)),
    ...recordFiles(DEMOS, [...demos.keys()], (id) => Promise.resolve(demoText(demos.get(id)!))),
    ...recordFiles(LECTURES, lectureIds, async (id) => lectureOutline(await lecturePlan(id))),
  ];
  const known = [...new Set(all.map(({ id }) => id))];
  const only = positionals.map((id) => resolveId(id, known));
  const files = only.length > 0 ? only.flatMap((id) => all.filter((file) => file.id === id)) : all;

  let failed = 0;
  for (const file of files) {
    const { hasFailed, report } = await processRecord(file, values.check ? 'check' : 'update');
    if (hasFailed) failed++;
    if (report) console.log(report);
  }
  if (failed > 0) process.exitCode = 1;
  if (values.check || failed > 0) return console.log(`${files.length - failed} passed, ${failed} failed`);
  console.log(
    `The records are up to date. Read the changes to their text with \`git diff ${values.against} ${WHAT_IFS} ${DEMOS} ${LECTURES}\`.`,
  );
  // Imported here, so that a check does not load Playwright.
  if (commit) await (await import('./change-sheet.ts')).showChanges(commit, drawn, bundle, only);
}

await main().catch((error: unknown) => {
  console.error(`${messageOf(error)}\n${USAGE}`);
  process.exitCode = 2;
});
