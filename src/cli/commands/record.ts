/** `parley record`: records the tests of a Raft in Go, and checks the recording. */
import { accessSync, constants as access, existsSync } from 'node:fs';
import { constants } from 'node:os';
import { dirname } from '../../node/files/paths.ts';
import { type Command, EXIT, UsageError } from '../../node/command.ts';
import { recordTests } from '../../features/recorder/node/record/record-tests.ts';
import { RECORDING_SUFFIX } from '../../features/recorder/node/record/writer.ts';
import { checkRecording, fieldChoices } from '../../features/recorder/node/check.ts';

/** As in a shell, the signal's number is added to this. */
const EXIT_BY_SIGNAL = 128;

export const record: Command = {
  usage: `[options] -- COMMAND...

Runs the tests of your Raft for MIT's Go lab, records what its servers do, and checks that
against Figure 2 of the Raft paper. It changes none of your files.
Check your course's rules on outside aids first.

  parley record -- go test -run Unreliable
  parley record -- make RUN="-run 3B" raft1

Options:
  --out FILE        where to write (default: the first unused recording-N${RECORDING_SUFFIX})
  --raft FOLDER     your Raft package, if it is not found from the command or the current folder
  --map FIELD=NAME  correct how one of your fields is read, as in parley check

Exit codes:
  0    the command succeeded, and no violation was found
  1    the command failed, or a violation was found
  2    nothing could be recorded
  130  stopped by Ctrl+C; what ran until then is saved and checked`,
  options: { out: 'string', raft: 'string', map: 'string' },
  async run({ positionals, last, all }) {
    const program = positionals.findIndex((word) => !/^[a-z_]\w*=/i.test(word));
    const command = program < 0 ? [] : positionals.slice(program);
    if (!command[0])
      throw new UsageError('which command? For example: parley record -- go test -run Unreliable');
    const choices = fieldChoices(all('map'));
    const out = last('out');
    if (out?.endsWith(RECORDING_SUFFIX) === false)
      throw new UsageError(`--out must end with ${RECORDING_SUFFIX}, but is "${out}"`);
    // The tests may take many minutes, so this must not fail only afterwards.
    accessSync(out && existsSync(out) ? out : dirname(out ?? '.'), access.W_OK);

    const variables = Object.fromEntries(
      positionals.slice(0, program).map((word) => word.split(/=(.*)/s, 2) as [string, string]),
    );
    const { paths, passed, signal } = await recordTests({ command, variables, out, raft: last('raft') });
    // Another program reads the output of `go test -json`.
    const print = command.some((word) => /(^|\s|=)--?json\b/.test(word)) ? console.error : console.log;
    let code: number = passed ? EXIT.ok : EXIT.failed;
    if (paths.length === 0) console.error('\nStopped before anything was recorded.');
    for (const path of paths) {
      print(`\nSaved the recording as ${path}\n`);
      code = Math.max(code, await checkRecording(path, choices, false, print));
    }
    return signal ? EXIT_BY_SIGNAL + constants.signals[signal] : code;
  },
};
