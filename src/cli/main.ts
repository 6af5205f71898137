/** Selects the subcommand of `parley`. */
import { didYouMean } from '../engine/spelling.ts';
import { type Command, EXIT, runCommand } from '../node/command.ts';
import { VERSION } from '../course/lesson/course/version.ts';

const COMMANDS = new Map<string, () => Promise<Command>>([
  ['serve', async () => (await import('./commands/serve.ts')).serve],
  ['class', async () => (await import('./commands/class.ts')).classCommand],
  ['check', async () => (await import('./commands/check.ts')).checkCommand()],
  ['record', async () => (await import('./commands/record.ts')).record],
  ['explore', async () => (await import('./commands/explore.ts')).explore],
  ['build', async () => (await import('./commands/build.ts')).build],
  ['init', async () => (await import('./commands/init.ts')).init],
]);

const HELP = `Usage: parley COMMAND [options]

Parley is an interactive course on distributed consensus.

Commands:
  serve [DIR]        serve the course on localhost, with the lessons and protocols in DIR
  class [DIR]        serve the course to your network, and let students vote from their phones
  class LECTURE      the same, with a lecture file ready to present
  check FILE...      validate lessons and protocols, or test solutions to an exercise
  record -- COMMAND  record the tests of your own Raft in Go, and check what it did
  explore PROTOCOL   search for a safety violation with the model checker
  build [DIR]        write a static site
  init DIR           create a starter project

Options:
  -h, --help         show this help, or a command's: parley serve --help
  -v, --version      show the version

Exit codes:
  0  success
  1  a claim, a property or a test failed
  2  an invalid command line, file or folder
  3  explore found a violation`;

/** Runs a command line and returns its exit code. */
export async function main([name, ...args]: readonly string[]): Promise<number> {
  if (name === 'help') return main([...args, '--help']);
  if (name === '--help' || name === '-h' || name === '--version' || name === '-v') {
    console.log(name.includes('-h') ? HELP : VERSION);
    return EXIT.ok;
  }
  const load = COMMANDS.get(name ?? '');
  if (load) return runCommand(`parley ${name}`, await load(), args);
  if (name !== undefined) {
    const hint = didYouMean(name, COMMANDS.keys());
    console.error(`there is no command "${name}"${hint ? ` (${hint})` : ''}\n`);
  }
  console.error(HELP);
  return EXIT.invalid;
}
