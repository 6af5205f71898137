/** The lines in which the projector tells the outcome of one run or of two. */
import type { Explanation } from '../../playback/explanation/explanation.ts';
import { gistOf, plainHeadline } from '../../playback/explanation/gist.ts';
import { type CurrentExplanation, headlineSentence } from './useExplanation.ts';

interface Line {
  readonly side?: string;
  readonly headline?: string;
  readonly rest?: string | undefined;
  readonly isViolation?: boolean;
}

function lineOf(explanation: Explanation): Line {
  const isViolation = explanation.kind === 'violated';
  return {
    headline: headlineSentence({ ...explanation, headline: plainHeadline(explanation) }),
    rest: explanation.reasons[isViolation ? 1 : 0],
    isViolation,
  };
}

/** Two headlines suggest a difference, so one that is true of both runs takes their place. */
function commonLine(left: Explanation, right: Explanation): Line | undefined {
  if (plainHeadline(left) === plainHeadline(right)) {
    const line = lineOf(left);
    return line.rest === lineOf(right).rest ? line : { ...line, rest: undefined };
  }
  const headline = left.broader ?? left.headline;
  const rest = [left.reasons[0], right.reasons[0]].find((first) =>
    [left, right].every(({ reasons }) => reasons.includes(first!)),
  );
  return headline === (right.broader ?? right.headline) ? { headline: `${headline}.`, rest } : undefined;
}

/** Two runs leave room for their reasons only if they have the same outcome. */
export function linesOf(sides: readonly (CurrentExplanation | undefined)[]): readonly Line[] {
  const ahead = sides.find((one) => one?.isAhead);
  if (sides.length === 1 && ahead && ahead.interim === ahead.explanation.headline)
    return [{ ...lineOf(ahead.explanation), rest: undefined }];
  // The class may predict the outcome while the run plays.
  if (ahead) return [{ rest: `${ahead.action ?? ''} What will happen?`.trim() }];
  const isAsked = sides.some((one) => one?.isAnswer);
  const shown = sides.map((one) => (isAsked && !one?.isAnswer ? undefined : one?.explanation));
  const [left, right] = shown;
  const common = left && right && commonLine(left, right);
  if (common) return [{ ...common, side: 'Both runs' }];
  return shown.flatMap((one, i) =>
    one
      ? {
          ...lineOf(one),
          ...(sides.length > 1 && { side: i === 0 ? 'Left' : 'Right' }),
          ...(left && right && { rest: undefined }),
          // Without its reasons, the name of a property does not say what went wrong.
          ...(left && right && one.kind === 'violated' && { headline: gistOf(one).outcome }),
        }
      : [],
  );
}

/** The same without the reasons, except what a single run's headline needs in order to be understood. */
export function briefLinesOf(sides: readonly (CurrentExplanation | undefined)[]): readonly Line[] {
  const gist = sides.length === 1 && sides[0]?.isAhead === false ? gistOf(sides[0].explanation) : undefined;
  return linesOf(sides).map((line) =>
    line.headline ? { ...line, headline: gist?.outcome ?? line.headline, rest: gist?.detail } : line,
  );
}
