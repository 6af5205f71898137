/** `npm run lesson`: `parley check`, run from the sources and with the stricter rules of the built-in course. */
import { keepChecked } from './check-cache.ts';
import { syllabusIds } from './syllabus-items.ts';
import { runCommand } from '../../src/node/command.ts';
import { checkCommand } from '../../src/cli/commands/check.ts';
import { bundledOutlines } from '../demos/demos-on-file.ts';

const command = checkCommand({
  folder: 'lessons',
  syllabusIds,
  lessons: () => new Map(bundledOutlines().map(([id, outline]) => [id, () => outline])),
  onPassed: keepChecked,
});
process.exitCode = await runCommand('npm run lesson --', command, process.argv.slice(2));
