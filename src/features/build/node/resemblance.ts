/** Notices a reference solution in a file, even with other names, comments, types, layout or order of functions. */
import type { BuildExercise } from '../logic/exercise.ts';
import { normalized, RESERVED, withoutTypes } from '../logic/sandbox/compile.ts';
import { withStubs } from '../logic/staged-source.ts';

/** Files are compared by their sequences of this many tokens. */
const SEQUENCE = 12;

/** The share of a reference's sequences from which a file is called close to it. */
const CLOSE = 0.75;

const TOKEN = /\/\/.*|\/\*[^]*?(?:\*\/|$)|(['"`])(?:\\.|(?!\1)[^\\\n])*\1?|[\p{L}\p{N}_$]+|\S/gu;

/** Comments, and what formatters and linters change. */
const IGNORED = /^(\/[/*]|[;,(){}]|(const|let|var)$)/;

function sequencesIn(source: string): ReadonlySet<string> {
  const tokens = (withoutTypes(normalized(source)).match(TOKEN) ?? [])
    .filter((token) => !IGNORED.test(token))
    .map((token) =>
      /^['"`]/.test(token) ? '"' : /^[\p{L}_$]/u.test(token) && !RESERVED.has(token) ? 'x' : token,
    );
  return new Set(tokens.slice(SEQUENCE - 1).map((_, i) => tokens.slice(i, i + SEQUENCE).join(' ')));
}

/** A note if the file is close to the reference of some stage. The file must compile. */
export function resemblanceOf({ starter, stages }: BuildExercise, source: string): string | undefined {
  const [given, written] = [sequencesIn(withStubs(starter, stages)), sequencesIn(source)];
  const shares = stages.map(({ reference }) => {
    const own = [...sequencesIn(reference)].filter((one) => !given.has(one));
    return own.filter((one) => written.has(one)).length / own.length;
  });
  const share = Math.max(...shares);
  return share >= CLOSE
    ? `Close to the reference solution of stage ${shares.lastIndexOf(share) + 1}: ${Math.floor(share * 100)}% of it is in this file.`
    : undefined;
}
