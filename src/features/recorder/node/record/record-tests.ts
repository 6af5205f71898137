/** Runs a test command with the hooks, and saves what they wrote as recordings. */
import { createReadStream, mkdirSync, mkdtempSync, readdirSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { createInterface } from 'node:readline';
import { basename, join } from '../../../../node/files/paths.ts';
import { InputError } from '../../../../node/command.ts';
import { RawConverter } from './convert.ts';
import { CrashReports } from './crash-reports.ts';
import { findGo, goInRealFolder, type GoTool } from './go-tool.ts';
import { findLab, type GoLab } from './layout.ts';
import { writeOverlay } from './overlay.ts';
import { TestProcess } from './test-process.ts';
import { RecordingWriter } from './writer.ts';

export interface RecordRequest {
  readonly command: readonly string[];
  /** Set before the command, as a shell allows. */
  readonly variables: Readonly<Record<string, string>>;
  readonly raft: string | undefined;
  readonly out: string | undefined;
}

export interface RecordedTests {
  /** Empty only if a signal came before the first server started. */
  readonly paths: readonly string[];
  readonly passed: boolean;
  readonly signal: NodeJS.Signals | undefined;
}

interface Setup {
  readonly go: GoTool;
  readonly lab: GoLab;
  readonly scratch: string;
  readonly env: NodeJS.ProcessEnv;
}

/** Builds with the hooks. If that fails, a build without them shows whose fault it is. */
function compile({ go, lab, env }: Setup, args: readonly string[]): void {
  const hooked = go.run(args, lab.raft, env);
  if (hooked.status === 0) return;
  const plain = go.run(args, lab.raft);
  throw new InputError(
    plain.status === 0
      ? `Your code compiles, but not with the recorder's hooks. See the limits in docs/reference/recorder.md.\n${hooked.stderr.trim()}`
      : `Your code does not compile, even without the recorder. Fix this, and record again:\n${plain.stderr.trim()}`,
  );
}

/** `go test` alone would start the server program of an earlier build, which has no hooks. Make builds its own. */
function buildServer(setup: Setup, command: readonly string[]): string | undefined {
  const { go, lab, scratch } = setup;
  if (!go.direct || lab.serverProgram === undefined) return undefined;
  const program = join(scratch, basename(lab.serverProgram, '.go'));
  const flags = command.flatMap((word, index) => {
    if (/^--?tags$/.test(word)) return command.slice(index, index + 2);
    return /^--?(race|tags)(=|$)/.test(word) ? [word] : [];
  });
  compile(setup, ['build', ...flags, '-o', program, lab.serverProgram]);
  return program;
}

async function saveRecordings(
  rawFolder: string,
  out: string | undefined,
  crashes: CrashReports,
): Promise<readonly string[]> {
  const writer = new RecordingWriter(out);
  for (const name of readdirSync(rawFolder).sort()) {
    const converter = new RawConverter(writer, crashes);
    for await (const line of createInterface(createReadStream(join(rawFolder, name)))) converter.read(line);
    converter.finish();
  }
  writer.close();
  for (const note of writer.notes) console.error(note);
  return writer.paths;
}

function explainEmptyRecording(setup: Setup, testsRan: boolean): never {
  const { go, lab, scratch } = setup;
  if (testsRan)
    throw new InputError(
      lab.serverProgram && !go.direct
        ? `Nothing was recorded, because no server with hooks started. Record "go test" itself, or a command that also builds ${lab.serverProgram}.`
        : "Nothing was recorded, because the tests started no cluster that the recorder can follow. Choose one of the course's Raft tests with -run.",
    );
  compile(setup, ['test', '-c', '-vet=off', '-o', join(scratch, 'test')]);
  throw new InputError(
    `Nothing was recorded, because no test of ${lab.raft} ran with the hooks.
Check the output above and the pattern after -run. A script must compile the tests itself, and keep GOFLAGS.`,
  );
}

/** Go takes only one overlay, and its coverage tool reads the original files. */
function refuseClashingFlags(flags: string): void {
  const flag = /(?:^|[\s"'=])-?(-overlay|-cover(?:mode|pkg|profile)?)\b/.exec(flags)?.[1];
  if (flag)
    throw new InputError(
      `With ${flag}, Go would leave out the recorder's hooks. Remove ${flag} from the command and from GOFLAGS.`,
    );
}

export async function recordTests({ command, variables, raft, out }: RecordRequest): Promise<RecordedTests> {
  const lab = findLab(command, raft);
  const go = findGo(command[0]!, variables);
  refuseClashingFlags([go.flags, ...command].join(' '));
  const scratch = mkdtempSync(join(tmpdir(), 'parley-record-'));
  const tests = new TestProcess();
  try {
    const rawFolder = join(scratch, 'raw');
    mkdirSync(rawFolder);
    // Any -count turns the test cache off, and the last one wins.
    const env = { GOFLAGS: `-count=1 ${go.flags} ${writeOverlay(go, lab, scratch)}` };
    const setup = { go, lab, scratch, env };
    const crashes = new CrashReports(basename(lab.raft));
    const passed = await tests.run(
      command,
      {
        ...variables,
        ...env,
        ...(!go.direct && goInRealFolder(scratch, variables)),
        // Go matches the overlay against this path, in which a shell keeps symbolic links.
        PWD: process.cwd(),
        PARLEY_RAW_FOLDER: rawFolder,
        PARLEY_SERVER_PROGRAM: buildServer(setup, command),
      },
      (line) => crashes.read(line, Date.now() * 1000),
    );
    const paths = await saveRecordings(rawFolder, out, crashes);
    const [signal] = tests.signals;
    if (paths.length === 0 && !signal) explainEmptyRecording(setup, readdirSync(rawFolder).length > 0);
    return { paths, passed, signal };
  } finally {
    // Windows may still have a file or a program open.
    await rm(scratch, { recursive: true, force: true, maxRetries: 5 });
    tests.release();
  }
}
