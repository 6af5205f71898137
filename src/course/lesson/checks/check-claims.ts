/** Plays a lesson and checks its claims. */
import type { PhraseProblem } from '../../../engine/phrase.ts';
import type { Protocol } from '../../../engine/protocol.ts';
import { didYouMean } from '../../../engine/spelling.ts';
import { messageOf } from '../../../engine/words.ts';
import { type ClaimExpression, readActions, readClaim } from '../language/claim-expression.ts';
import { allSteps, type Lesson, type Option, plain, type Prediction, type ScriptLine } from '../lesson.ts';
import { type Playback, playLesson } from '../playback/playback.ts';
import type { Problem, Report } from '../problem.ts';
import { branchesOf, scopeOf, type SideAction, type Sides } from '../language/sides.ts';

/** The result of checking a claim. */
export interface Verdict {
  /** Indexes of the step, the block and, in a prediction, the option. */
  readonly step: number;
  readonly block: number;
  readonly option?: number;
  readonly line: number;
  readonly text: string;
  readonly holds: boolean;
  /** What the lesson says: true for a check and a right option, false for a wrong one. */
  readonly expected: boolean;
  /** A description of the actual state, if the claim is false. */
  readonly instead?: string;
}

/** The recorded runs of a lesson, with the results of its claims. */
export interface CheckedPlayback extends Playback {
  readonly claims: readonly Verdict[];
  /** The lines of the questions whose correct answer already held when they were asked. */
  readonly decided: readonly number[];
}

/** Plays and checks a lesson. If there are `known` problems, it only looks for unreadable lines. */
export function checkClaims(
  lesson: Lesson,
  protocol: Protocol,
  besideProtocol?: Protocol,
  { known = [] }: { readonly known?: readonly Problem[] } = {},
): CheckedPlayback {
  const claims: Verdict[] = [];
  const decided: number[] = [];
  const playback = playLesson(lesson, protocol, besideProtocol, (sides, report) => {
    for (const { line, column, message, hint } of known) report(line, column, message, hint);
    const { expressions, scripts } = readClaims(lesson, sides, report);
    /** The runs as they stood when each question was asked. */
    const origins = new Map<Prediction, Sides>();

    /** Records the verdict, and returns it if it is not the expected one. */
    function mismatch(
      claim: ScriptLine,
      place: Pick<Verdict, 'step' | 'block' | 'option' | 'expected'>,
      origin = sides,
    ): Verdict | undefined {
      const { line, column, text } = claim;
      try {
        const result = expressions.get(claim)!.test(sides, origin);
        const verdict = {
          ...place,
          line,
          text,
          holds: result === true,
          ...(typeof result === 'string' && { instead: result }),
        };
        claims.push(verdict);
        if (verdict.holds !== place.expected) return verdict;
      } catch (error) {
        report(line, column, messageOf(error));
      }
      return undefined;
    }

    function checkPossible({ claim, possible }: Option): void {
      if (!claim || !possible) return;
      const { line, column } = possible.actions;
      try {
        const branches = branchesOf(sides);
        scripts.get(possible.actions)!.play(branches);
        const result = expressions.get(claim)!.test(branches, branches);
        if (result !== true)
          report(line, column, `these actions do not make "${claim.text}" true`, result || undefined);
      } catch (error) {
        report(line, column, messageOf(error));
      }
    }

    return {
      afterBlock({ id, blocks }, { step }, block) {
        const found = blocks[block]!;
        if (found.kind === 'check')
          for (const claim of found.claims) {
            const wrong = mismatch(claim, { step, block, expected: true });
            if (wrong)
              report(
                claim.line,
                claim.column,
                `step "${id}": "${claim.text}" is not true here`,
                wrong.instead,
              );
          }
        if (found.kind !== 'predict') return;
        origins.set(found, branchesOf(sides));
        found.options.forEach(checkPossible);
        const correct = found.options.flatMap(({ right, claim }) =>
          right && claim ? expressions.get(claim)! : [],
        );
        if (
          correct.length > 0 &&
          correct.every((claim) => !claim.branches && claim.test(sides, sides) === true)
        )
          decided.push(found.line);
      },
      afterStop({ id, blocks }, { step, answers }) {
        for (const block of answers) {
          const question = blocks[block] as Prediction;
          for (const [option, { claim, right, text, line }] of question.options.entries()) {
            const wrong =
              claim && mismatch(claim, { step, block, option, expected: right }, origins.get(question));
            if (!wrong) continue;
            const marked = `step "${id}": the option "${plain(text)}" is marked ${right ? 'correct' : 'incorrect'}`;
            report(line, 1, `${marked}, but "${claim.text}" is ${wrong.holds}`, wrong.instead);
          }
        }
      },
    };
  });
  return { ...playback, claims, decided };
}

/** Parses every claim, and the actions of every `possible` line. */
function readClaims(
  lesson: Lesson,
  sides: Sides,
  report: Report,
): {
  readonly expressions: ReadonlyMap<ScriptLine, ClaimExpression>;
  readonly scripts: ReadonlyMap<ScriptLine, SideAction>;
} {
  const expressions = new Map<ScriptLine, ClaimExpression>();
  const scripts = new Map<ScriptLine, SideAction>();
  const keep = <T extends { readonly ok: true }>(
    into: Map<ScriptLine, T>,
    written: ScriptLine,
    found: T | PhraseProblem,
  ): void => {
    if (found.ok) into.set(written, found);
    else report(written.line, written.column + found.column - 1, found.message, found.hint);
  };
  for (const block of allSteps(lesson).flatMap(({ blocks }) => blocks)) {
    if (block.kind === 'check')
      for (const claim of block.claims) keep(expressions, claim, readClaim(claim.text, sides));
    if (block.kind !== 'predict') continue;
    if (block.pick === 'node') checkNames(block, scopeOf(sides[0]!).nodes, report);
    for (const { claim, possible } of block.options) {
      if (claim) keep(expressions, claim, readClaim(claim.text, sides));
      if (!possible) continue;
      if (sides.length > 1)
        report(possible.actions.line, 1, '"possible" needs a lesson with a single run', 'remove this line');
      else keep(scripts, possible.actions, readActions(possible.actions.text, sides));
    }
  }
  return { expressions, scripts };
}

/** With `pick=node`, each option must name a node. */
function checkNames({ options }: Prediction, nodes: readonly string[], report: Report): void {
  for (const { line, text } of options) {
    const name = plain(text);
    if (nodes.includes(name)) continue;
    const message = `with pick=node an option is the name of a node, not "${name}"`;
    report(line, 1, message, didYouMean(name, nodes) ?? `use one of: ${nodes.join(' ')}`);
  }
}
