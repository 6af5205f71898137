/** Reads the arguments of `npm run build`. */
import { parseArgs } from 'node:util';
import { readClassServer } from '../../src/cli/class/address-options.ts';
import { readBaseUrl } from '../../src/cli/site/pages/base-url.ts';

interface BuildOptions {
  readonly baseUrl: string | undefined;
  readonly classServer: string | undefined;
  /** All other arguments, which go to the build of the single file. */
  readonly forVite: readonly string[];
}

const OPTIONS = { 'base-url': { type: 'string' }, 'class-server': { type: 'string' } } as const;

export function buildOptions(args: readonly string[]): BuildOptions {
  const { values, tokens } = parseArgs({
    args: [...args],
    options: OPTIONS,
    strict: false,
    tokens: true,
  });
  const ours = tokens.flatMap((token) =>
    token.kind === 'option' && Object.hasOwn(OPTIONS, token.name)
      ? [token.index, ...(token.inlineValue ? [] : [token.index + 1])]
      : [],
  );
  const given = values['base-url'];
  if (typeof given === 'boolean') throw new Error('--base-url needs the address of the site.');
  const server = values['class-server'];
  if (typeof server === 'boolean') throw new Error('--class-server needs the address of the server.');
  const baseUrl = readBaseUrl(given);
  return {
    baseUrl,
    classServer: readClassServer(server, baseUrl),
    forVite: args.filter((_, i) => !ours.includes(i)),
  };
}
