/** `npm run release`: builds the files of a release. See docs/developing/releasing.md. */
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from '../../src/node/files/paths.ts';
import { EXIT, InputError, runCommand, UsageError } from '../../src/node/command.ts';
import { readPackageFolder } from '../../src/cli/package-files.ts';
import { npm, script } from '../programs.mjs';
import { artifacts, releaseNotes } from './artifacts.ts';
import { readCandidate, releaseProblems } from './readiness.ts';

const FOLDER = 'dist-release';
const NOTES = 'notes.md';

function pack(): Buffer {
  const args = ['pack', '--ignore-scripts', '--loglevel=error', '--pack-destination', FOLDER];
  const name = execFileSync(...npm(...args), { encoding: 'utf8', stdio: ['ignore', 'pipe', 'inherit'] });
  return readFileSync(join(FOLDER, name.trim()));
}

function release(isDraft: boolean): number {
  const candidate = readCandidate('.');
  const problems = releaseProblems(candidate).map((problem) => `- ${problem}\n`);
  if (problems.length > 0 && !isDraft)
    throw new InputError(
      `This checkout cannot be released.\n${problems.join('')}To build the files for your own use anyway, run: npm run release -- --draft`,
    );

  // A failed build must not leave the files of an earlier one to be published.
  rmSync(FOLDER, { recursive: true, force: true });
  if (spawnSync(...script('tools/package/build-if-stale.ts'), { stdio: 'inherit' }).status !== 0)
    return EXIT.failed;
  mkdirSync(FOLDER);
  for (const [name, bytes] of artifacts(candidate.version, readPackageFolder('dist'), pack())) {
    writeFileSync(join(FOLDER, name), bytes);
    console.log(`${FOLDER}/${name}: ${Math.ceil(bytes.length / 1000).toLocaleString('en')} kB`);
  }
  writeFileSync(join(FOLDER, NOTES), releaseNotes(candidate.version, candidate.changelog));
  if (problems.length > 0) console.log(`\nThese files are a draft, not a release:\n${problems.join('')}`);
  return EXIT.ok;
}

process.exitCode = await runCommand(
  'npm run release --',
  {
    usage: `[--draft]

Writes the site as a zip, parley.html, the package and their checksums to ${FOLDER}.
It refuses unless the version, the tag and the changelog agree, and everything is committed.
  --draft   build the files anyway, for your own use`,
    options: { draft: 'boolean' },
    run({ positionals, has }) {
      if (positionals.length > 0)
        throw new UsageError(`Leave out "${positionals[0]}". The version comes from package.json.`);
      return release(has('draft'));
    },
  },
  process.argv.slice(2),
);
