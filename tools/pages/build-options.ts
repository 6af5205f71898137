/** Reads the arguments of `npm run build`. */
import { parseArgs } from 'node:util';
import { readBaseUrl } from '../../src/cli/site/pages/base-url.ts';

interface BuildOptions {
  readonly baseUrl: string | undefined;
  /** All other arguments, which go to the build of the single file. */
  readonly forVite: readonly string[];
}

export function buildOptions(args: readonly string[]): BuildOptions {
  const { values, tokens } = parseArgs({
    args: [...args],
    options: { 'base-url': { type: 'string' } },
    strict: false,
    tokens: true,
  });
  const ours = tokens.flatMap((token) =>
    token.kind === 'option' && token.name === 'base-url'
      ? [token.index, ...(token.inlineValue ? [] : [token.index + 1])]
      : [],
  );
  const given = values['base-url'];
  if (typeof given === 'boolean') throw new Error('--base-url needs the address of the site.');
  return { baseUrl: readBaseUrl(given), forVite: args.filter((_, i) => !ours.includes(i)) };
}
