/** `npm run checker`: `parley explore`, run from the sources. */
import { runCommand } from '../src/node/cli/command.ts';
import { explore } from '../src/node/cli/commands/explore.ts';

process.exitCode = await runCommand('npm run checker --', explore, process.argv.slice(2));
