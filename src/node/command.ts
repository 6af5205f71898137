/** What all commands share: argument parsing, help, error reporting and exit codes. */
import { parseArgs } from 'node:util';
import { ProtocolError } from '../engine/fingerprint.ts';
import { didYouMean } from '../engine/spelling.ts';

export const EXIT = { ok: 0, failed: 1, invalid: 2, violation: 3, wrongStep: 4 } as const;

/** A mistake in the user's files or environment. It is printed without a stack trace. */
export class InputError extends Error {}

/** A mistake in the command line. The first line of the usage is printed after it. */
export class UsageError extends InputError {}

export interface Arguments {
  readonly positionals: readonly string[];
  readonly has: (option: string) => boolean;
  readonly all: (option: string) => readonly string[];
  readonly last: (option: string) => string | undefined;
}

export interface Command {
  /** The help text that follows the command's name. */
  readonly usage: string;
  /** A `number` must not be negative. */
  readonly options: Readonly<Record<string, 'boolean' | 'string' | 'number'>>;
  readonly run: (args: Arguments) => number | Promise<number>;
}

function parse(args: readonly string[], types: Command['options']): Arguments {
  const names = Object.keys(types);
  const options = Object.fromEntries(
    names.map((name) => [name, { type: types[name] === 'boolean' ? 'boolean' : 'string' } as const]),
  );
  // Not strict, so that errors can suggest a spelling.
  const { tokens, positionals } = parseArgs({ args: [...args], options, strict: false, tokens: true });
  const given = tokens.filter((token) => token.kind === 'option');
  for (const { name, rawName, value, inlineValue } of given) {
    if (!names.includes(name)) {
      const hint = didYouMean(name, names);
      throw new UsageError(`there is no option ${rawName}${hint ? ` (${hint})` : ''}`);
    }
    if (types[name] !== 'boolean' && (value === undefined || (!inlineValue && value.startsWith('--'))))
      throw new UsageError(`--${name} needs a value`);
    if (types[name] === 'number' && !(Number(value) >= 0))
      throw new UsageError(`--${name} must be a number, not "${value}"`);
  }
  const all = (option: string): readonly string[] =>
    given.filter(({ name }) => name === option).map(({ value }) => value ?? '');
  return { positionals, all, has: (option) => all(option).length > 0, last: (option) => all(option).at(-1) };
}

/** The only positional argument, if there is one. */
export function onlyPositional(
  { positionals }: Pick<Arguments, 'positionals'>,
  noun: string,
): string | undefined {
  if (positionals.length > 1) throw new UsageError(`one ${noun} at a time: ${positionals.join(' or ')}`);
  return positionals[0];
}

export const SERVE_PORT = 4280;

export function portOption(args: Arguments, fallback: number): number {
  const port = Number(args.last('port') ?? fallback);
  if (!Number.isInteger(port) || port > 65_535)
    throw new UsageError(`--port must be a whole number from 0 to 65535, not ${port}`);
  return port;
}

/** Runs a command and returns its exit code. `invocation` is its name as the user types it. */
export async function runCommand(
  invocation: string,
  command: Command,
  args: readonly string[],
): Promise<number> {
  const usage = `Usage: ${invocation} ${command.usage}`;
  const own = args.includes('--') ? args.slice(0, args.indexOf('--')) : args;
  if (own.includes('--help') || own.includes('-h')) {
    console.log(usage);
    return EXIT.ok;
  }
  try {
    return await command.run(parse(args, command.options));
  } catch (error) {
    if (error instanceof UsageError)
      console.error(`${error.message}\n${usage.split('\n', 1)[0]}\nAdd --help for details.`);
    else if (error instanceof InputError || error instanceof ProtocolError) console.error(error.message);
    else if (error instanceof Error && 'syscall' in error)
      console.error(`${error.message}; check the path and its permissions`);
    else throw error;
    return EXIT.invalid;
  }
}
