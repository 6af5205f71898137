/** Plays the runs that check a model answer, in the action and claim language of the lessons. */
import { latest, startRun } from '../../src/simulator/drivers/run.ts';
import type { PhraseProblem } from '../../src/engine/phrase.ts';
import type { Protocol } from '../../src/engine/protocol.ts';
import { messageOf } from '../../src/engine/words.ts';
import { readActions, readClaim } from '../../src/course/lesson/language/claim-expression.ts';
import { readAction, readOnSides, type Sides } from '../../src/course/lesson/language/sides.ts';
import { setupOfLesson } from '../../src/course/lesson/playback/setup.ts';
import type { AnswerRun, WrittenQuestion } from './exam-files.ts';

const oneLine = (text: string): string => text.replaceAll(/\s+/g, ' ').trim();

function parsed<T extends { readonly ok: true }>(found: T | PhraseProblem): T {
  if (found.ok) return found;
  throw new Error([found.message, found.hint].filter(Boolean).join('; '));
}

/** Two runs from the same setup. A script reaches the second with `beside:` and `both:`. */
function startSides(protocol: Protocol, { nodes, options, timers }: AnswerRun): Sides {
  const cluster = { nodes, options, timers, clients: [], seed: 1, timeouts: {} };
  const setup = setupOfLesson({ id: 'exam', cluster }, protocol, (_line, _column, message) => {
    throw new Error(message);
  });
  return [0, 1].map(() => ({ run: startRun(protocol, setup), since: 0 }));
}

function playActions(text: string, sides: Sides): void {
  const { each } = parsed(
    readOnSides(text, sides, 0, (rest, side) =>
      rest.startsWith('given ')
        ? readAction('given', rest.slice('given '.length), sides, side)
        : readActions(rest, sides, side),
    ),
  );
  for (const [actions] of each) actions.play(sides);
}

function checkClaim(text: string, sides: Sides): void {
  const result = parsed(readClaim(text, sides)).test(sides, sides);
  if (result !== true) throw new Error(`this is not true here${result ? `: ${result}` : ''}`);
}

/**
 * Each claim must stand below a quotation of what it checks, and each quotation above a claim. An edit
 * of the quoted words therefore fails until somebody has compared them with the run again.
 */
function checkQuotations(lines: readonly string[], { question, answer }: WrittenQuestion): void {
  const marks = lines.filter((line) => !line.startsWith('>'));
  if (marks[0]?.startsWith('?')) throw new Error(`${marks[0]}: quote the words that this claim checks`);
  let quotesAnswer = false;
  for (const [i, line] of marks.entries()) {
    if (line.startsWith('?')) continue;
    const quoted = /^"(.+)"$/.exec(line)?.[1];
    if (!quoted) throw new Error(`${line}: write a "quotation", a > action or a ? claim`);
    if (oneLine(answer).includes(quoted)) quotesAnswer = true;
    else if (!oneLine(question).includes(quoted)) throw new Error(`${line}: the text does not say this`);
    if (!marks[i + 1]?.startsWith('?')) throw new Error(`${line}: no claim checks this`);
  }
  if (!quotesAnswer) throw new Error('the run quotes nothing from the answer');
}

/** Throws at the first line that fails. */
export function playAnswerRun(written: WrittenQuestion, run: AnswerRun, protocol: Protocol): void {
  const lines = run.script.split('\n').map(oneLine).filter(Boolean);
  checkQuotations(lines, written);
  const sides = startSides(protocol, run);
  for (const line of lines) {
    try {
      if (line.startsWith('>')) playActions(line.slice(1).trim(), sides);
      if (line.startsWith('?')) checkClaim(line.slice(1).trim(), sides);
    } catch (error) {
      throw new Error(`${line}: ${messageOf(error)}`, { cause: error });
    }
  }
  // A run that shows a repair must not be unsafe in some way that its claims overlook.
  for (const [side, { run: played }] of sides.entries()) {
    const [violation] = latest(played).broken;
    const claim = side === 0 ? /^\? (?!beside:).* is violated/ : /^\? (beside|both):.* is violated/;
    if (violation && !lines.some((line) => claim.test(line)))
      throw new Error(`${protocol.properties[violation.property]!.name} is violated, and no claim says so`);
  }
}
