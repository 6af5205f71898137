/** `your move`, which hands the next action to the reader. It is no action itself, so it changes neither the script nor any id. */
import type { ScriptLine } from '../lesson.ts';
import type { Report } from '../problem.ts';
import { YOUR_MOVE } from './script-match.ts';
import { plainSpaces } from './typography.ts';

const MAX_SENTENCE_LENGTH = 100;

/** `written` is a line with the author's punctuation. */
export function withInvitations(
  lines: readonly (ScriptLine & { readonly written: string })[],
  report: Report,
): readonly ScriptLine[] {
  let invitation: string | undefined;
  return lines.flatMap(({ written, ...one }, i) => {
    const { line, column, text } = one;
    if (!YOUR_MOVE.test(text)) {
      const action = invitation === undefined ? one : { ...one, invitation };
      invitation = undefined;
      return action;
    }
    invitation = plainSpaces(written)
      .trim()
      .replace(YOUR_MOVE, '')
      .trim()
      .replace(/^["“„«]([^"“”»]*)["“”»]$/, '$1');
    if (YOUR_MOVE.test(lines[i + 1]?.text ?? text))
      report(line, column, '"your move" has no action', 'write one directly below it, such as: => crash S1');
    else if (invitation.length > MAX_SENTENCE_LENGTH)
      report(
        line,
        column,
        `this invitation has ${invitation.length} characters; the limit is ${MAX_SENTENCE_LENGTH}`,
        'keep it to one sentence, and explain the rest in the text',
      );
    return [];
  });
}
