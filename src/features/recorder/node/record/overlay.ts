/** Writes a Go overlay, which makes the compiler read copies of the lab's files that have hooks in them. */
import { writeFileSync } from 'node:fs';
import { basename, join } from '../../../../node/files/paths.ts';
import { InputError } from '../../../../node/command.ts';
import type { GoTool } from './go-tool.ts';
import type { GoLab } from './layout.ts';
import { packagePath } from '../../../../node/files/package-path.ts';

/** What go/instrument prints. */
interface Report {
  readonly files: Readonly<Record<string, string>>;
  readonly placed: Readonly<Record<string, boolean>>;
  readonly syntaxErrors: readonly string[];
}

/** Without one of these hooks, the recording would have gaps that look like bugs. */
const requiredPlaces = ({ raft, rpc, tester, serverProgram }: GoLab): Record<string, string> => ({
  import: `an import of labrpc in ${raft}`,
  start: `func Make(peers, me, persister, applyCh) in ${raft}`,
  test: `a test function in ${raft}`,
  apply: `the tester's loop "for m := range applyCh" in ${raft}`,
  save: `the method Persister.Save in ${tester ?? raft}`,
  copy: `a method that copies a Persister in ${tester ?? raft}`,
  call: `the method ClientEnd.Call in ${rpc}`,
  handler: `the handler's call in the method Service.dispatch in ${rpc}`,
  link: `the method Network.Enable in ${rpc}`,
  remove: `the method Network.DeleteServer in ${rpc}`,
  ...(serverProgram && tester && { program: `the exec.Command that starts a server in ${tester}` }),
});

const goSource = (path: string): string => packagePath(`src/features/recorder/node/record/go/${path}`);

function instrument(go: GoTool, lab: GoLab): Report {
  const program = ['instrument/main.go', 'instrument/places.go'].map(goSource);
  const folders = [goSource('hooks'), lab.raft, lab.rpc, ...(lab.tester ? [lab.tester] : [])];
  // The user's module and flags do not apply to this program. An empty GOFLAGS would count as unset.
  const { status, stdout, stderr } = go.run(['run', ...program, ...folders], lab.raft, {
    GO111MODULE: 'off',
    GOFLAGS: '-race=false',
  });
  if (status !== 0)
    throw new InputError(`Go could not run the program that places the hooks:\n${stderr.trim()}`);
  return JSON.parse(stdout) as Report;
}

function requireHooks(lab: GoLab, { placed, syntaxErrors }: Report): void {
  const missing = Object.entries(requiredPlaces(lab)).filter(([hook]) => !placed[hook]);
  if (missing.length === 0) return;
  if (syntaxErrors.length > 0)
    throw new InputError(
      `${syntaxErrors.join('\n')}\nYour code does not compile. Fix that, and record again.`,
    );
  throw new InputError(
    `the recorder found no place for some of its hooks. It looked for:
${missing.map(([, place]) => `  ${place}`).join('\n')}
If you changed these, restore the course's version. Otherwise this layout is not supported: see docs/reference/recorder.md.`,
  );
}

/** Returns the flag that selects the overlay, as it is written in GOFLAGS. */
export function writeOverlay(go: GoTool, lab: GoLab, folder: string): string {
  const needsQuotes = /\s/.test(folder);
  // Go 1.19 has no quoting in GOFLAGS.
  if (
    needsQuotes &&
    (folder.includes('"') || go.run(['list', 'unsafe'], lab.raft, { GOFLAGS: '"-tags=a b"' }).status !== 0)
  )
    throw new InputError(
      `This Go cannot use the temporary folder ${folder}. Update Go, or set ${process.platform === 'win32' ? 'TEMP' : 'TMPDIR'} to a path without spaces.`,
    );
  const report = instrument(go, lab);
  requireHooks(lab, report);
  const replacements: Record<string, string> = {};
  for (const [index, [path, text]] of Object.entries(report.files).entries()) {
    replacements[path] = join(folder, `${index}-${basename(path)}`);
    writeFileSync(replacements[path], text);
  }
  const overlay = join(folder, 'overlay.json');
  writeFileSync(overlay, JSON.stringify({ Replace: replacements }));
  return needsQuotes ? `"-overlay=${overlay}"` : `-overlay=${overlay}`;
}
