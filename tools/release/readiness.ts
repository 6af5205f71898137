/** Whether a checkout can be released: its version, tag and changelog must agree. */
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from '../../src/node/files/paths.ts';

export interface Candidate {
  /** From package.json. */
  readonly version: string;
  readonly lockedVersion: string;
  readonly changelog: string;
  /** Undefined outside a Git repository. */
  readonly commit: { readonly tags: readonly string[]; readonly changedFiles: readonly string[] } | undefined;
}

export function readCandidate(folder: string): Candidate {
  const read = (name: string): string => readFileSync(join(folder, name), 'utf8');
  const versionIn = (name: string): string => (JSON.parse(read(name)) as { version: string }).version;
  const git = (...args: readonly string[]): readonly string[] | undefined => {
    const { status, stdout } = spawnSync('git', args, { cwd: folder, encoding: 'utf8' });
    return status === 0 ? stdout.split('\n').filter(Boolean) : undefined;
  };
  const tags = git('tag', '--points-at', 'HEAD');
  // Untracked files count, because the build and the package take whole folders.
  const changes = git('status', '--porcelain', '--untracked-files=normal');
  return {
    version: versionIn('package.json'),
    lockedVersion: versionIn('package-lock.json'),
    changelog: read('CHANGELOG.md'),
    commit: tags && changes && { tags, changedFiles: changes.map((line) => line.slice(3)) },
  };
}

/** The changelog's first section, which is about the newest version. */
export function newestSection(changelog: string): { readonly heading: string; readonly text: string } {
  const [heading = '', ...lines] = (changelog.split(/^## /m)[1] ?? '').split(/\r?\n/);
  return { heading: heading.trim(), text: lines.join('\n').trim() };
}

function changelogProblems({ version, changelog }: Candidate): readonly string[] {
  const { heading, text } = newestSection(changelog);
  if (heading.split(' ')[0] !== version)
    return [
      `CHANGELOG.md begins with ${heading ? `"${heading}"` : 'no version'}, but package.json has version ${version}. Begin it with a section "## ${version}".`,
    ];
  return [
    ...(/not yet released|unreleased/i.test(heading)
      ? [`CHANGELOG.md still says "${heading}". Change that heading to "## ${version}".`]
      : []),
    ...(text === '' ? [`CHANGELOG.md says nothing about ${version}. List its changes.`] : []),
  ];
}

function commitProblems({ version, commit }: Candidate): readonly string[] {
  if (!commit) return ['Git cannot tell which commit this is. Release from a clone of the repository.'];
  const { tags, changedFiles } = commit;
  const tag = `v${version}`;
  const others = tags.filter((name) => /^v\d/.test(name) && name !== tag);
  const problems = others.map(
    (other) =>
      `This commit has the tag ${other}, but package.json has version ${version}. Delete the tag, or correct the version.`,
  );
  if (others.length === 0 && !tags.includes(tag))
    problems.push(
      `This commit does not have the tag ${tag}. Check that tag out, or create it: git tag ${tag}`,
    );
  if (changedFiles.length > 0) {
    const more = changedFiles.length > 3 ? ` and ${changedFiles.length - 3} more` : '';
    problems.push(
      `The tag would not contain the changes to ${changedFiles.slice(0, 3).join(', ')}${more}. Commit or remove them.`,
    );
  }
  return problems;
}

/** Each reason not to release, with its remedy. */
export function releaseProblems(candidate: Candidate): readonly string[] {
  const { version, lockedVersion } = candidate;
  return [
    ...(lockedVersion === version
      ? []
      : [
          `package-lock.json has version ${lockedVersion}, but package.json has ${version}. Run: npm install --package-lock-only`,
        ]),
    ...changelogProblems(candidate),
    ...commitProblems(candidate),
  ];
}
