/** `npm run checker`: `parley explore`, run from the sources. */
import { runCommand } from '../src/node/command.ts';
import { explore } from '../src/cli/commands/explore.ts';

process.exitCode = await runCommand('npm run checker --', explore, process.argv.slice(2));
