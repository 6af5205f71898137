/** Turns a student's TypeScript or JavaScript into a script with the same line numbers. */
import { transform } from 'sucrase';
import { CodeError } from '../../../../api/handlers/program.ts';
import { messageOf } from '../../../../engine/words.ts';
import { LIMITS } from './limits.ts';

/** Without a byte order mark, and with the line ends that the editor counts. */
export const normalized = (source: string): string => source.replace(/^\uFEFF/, '').replace(/\r\n?/g, '\n');

export const RESERVED = new Set(
  `arguments await break case catch class const continue debugger default delete do else enum export exports extends false
  finally for function if implements import in instanceof interface let new null package private protected public return
  static super switch this throw true try typeof var void while with yield`.split(/\s+/),
);

/** The line that declares a function or a variable, or else the first that names it. */
export function lineOf(source: string, name: string): number | undefined {
  const declares = new RegExp(
    `^\\s*(?:export\\s+)?(?:async\\s+)?(?:function|let|var|const)\\s+${name.replace(/\W/g, '\\$&')}\\b`,
  );
  const lines = source.split('\n');
  const first = (holds: (line: string) => boolean): number => lines.findIndex(holds) + 1;
  return (
    first((line) => declares.test(line)) || first((line) => line.split(/[^\w$]+/).includes(name)) || undefined
  );
}

export function withoutTypes(source: string): string {
  try {
    return transform(source.replace(/^#!/, '//'), {
      transforms: ['typescript', 'imports'],
      disableESTransforms: true,
    }).code;
  } catch (error) {
    const { loc } = error as { readonly loc?: { readonly line: number } };
    const says = messageOf(error).replace(/ \(\d+:\d+\)$/, '');
    const isAtEnd = loc !== undefined && loc.line >= source.trimEnd().split('\n').length;
    const hint = isAtEnd ? ' If this line looks right, a bracket further up is not closed.' : '';
    throw new CodeError({ says: `Syntax error: ${says.replace(/\.$/, '')}.${hint}`, line: loc?.line });
  }
}

/** Throws a `CodeError` if the file is too long or has a syntax error. */
export function compile(source: string): string {
  if (source.length > LIMITS.source)
    throw new CodeError({
      says: `The file has ${source.length.toLocaleString('en')} characters, and the limit is ${LIMITS.source.toLocaleString('en')}.`,
    });
  const code = withoutTypes(source);
  // Any word may be a top-level variable, however it is declared. The guest keeps those that it can read.
  const words = [...new Set(source.match(/[A-Za-z_$][\w$]*/g))].filter((word) => !RESERVED.has(word));
  const readers = words.map((word) => `["${word}", () => ${word}]`);
  return `((exports) => {${code}\n;$open(exports, [${readers.join(', ')}]);})({})`;
}
