/** `npm run build`: the site, the single file and the static pages. */
import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { serverReminder } from '../src/cli/class/address-options.ts';
import { EXIT } from '../src/node/command.ts';
import { readPackageFolder } from '../src/cli/package-files.ts';
import { withVoting } from '../src/cli/site/voting.ts';
import { messageOf } from '../src/engine/words.ts';
import { buildOptions } from './pages/build-options.ts';
import { type CommandLine, program, script } from './programs.mjs';
import { SITE, startRecord } from './package/build-record.ts';

function run([command, args]: CommandLine): void {
  const { status } = spawnSync(command, args, { stdio: 'inherit' });
  if (status !== 0) process.exit(status ?? 1);
}

function options(): ReturnType<typeof buildOptions> {
  try {
    return buildOptions(process.argv.slice(2));
  } catch (error) {
    console.error(`${messageOf(error)}\nUsage: npm run build -- [--base-url URL] [--class-server URL]`);
    return process.exit(EXIT.invalid);
  }
}

const { baseUrl, classServer, forVite } = options();
const finishRecord = startRecord(SITE, process.argv.slice(2));
run(program('vite', 'build'));
run(program('vite', 'build', '--mode', 'single', '--outDir', 'dist', '--emptyOutDir', 'false', ...forVite));
run(script('tools/pages/build.ts', ...(baseUrl === undefined ? [] : [baseUrl])));
if (classServer !== undefined) {
  const site = readPackageFolder('dist');
  for (const [name, content] of withVoting(site, classServer))
    if (content !== site.get(name)) writeFileSync(`dist/${name}`, content);
  console.log(serverReminder(classServer, baseUrl));
}
finishRecord();
