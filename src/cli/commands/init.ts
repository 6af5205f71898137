/** `parley init`: copies the starter project, and a workflow that publishes it. */
import { readFileSync } from 'node:fs';
import { join } from '../../node/files/paths.ts';
import { type Command, EXIT, onlyPositional, UsageError } from '../../node/command.ts';
import { readPackageFolder } from '../package-files.ts';
import { writeFiles } from '../site/write.ts';
import { packagePath } from '../../node/files/package-path.ts';

/** Not a file in examples/starter, which the repository's own configuration has to type-check. */
const TSCONFIG = {
  compilerOptions: {
    target: 'ES2023',
    module: 'preserve',
    strict: true,
    noEmit: true,
    allowImportingTsExtensions: true,
  },
};

const WORKFLOW = '.github/workflows/pages.yml';

export const init: Command = {
  usage: `DIR

Creates a starter project with one protocol, one lesson and a workflow for GitHub Pages.
Existing files are never overwritten.`,
  options: {},
  run(args) {
    const folder = onlyPositional(args, 'folder');
    if (!folder) throw new UsageError('which folder?');
    const files = new Map(readPackageFolder('examples/starter'))
      .set('tsconfig.json', `${JSON.stringify(TSCONFIG, undefined, 2)}\n`)
      .set(WORKFLOW, readFileSync(packagePath('examples/pages.yml')));
    writeFiles(folder, files);
    for (const name of files.keys()) console.log(`wrote ${join(folder, name)}`);
    // A local installation is not on the path, and without one, npx would look the name up in the registry.
    const program = process.env.npm_command === 'exec' ? 'npx parley' : 'parley';
    console.log(`\nNext: ${program} serve ${/\s/.test(folder) ? `"${folder}"` : folder}`);
    console.log(`To publish it, follow the two steps at the top of ${join(folder, WORKFLOW)}.`);
    return EXIT.ok;
  },
};
