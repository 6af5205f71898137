/** Compound claims: `not`, `and`, `or`, parentheses, `at least 2 of (…) (…)` and `after ACTIONS: CLAIM`. */
import type { PhraseProblem } from '../../../engine/phrase.ts';
import { messageOf } from '../../../engine/words.ts';
import { languageOf, claimContextOf } from './script.ts';
import {
  branchesOf,
  readAction,
  readOnSides,
  scopeOf,
  shifted,
  SIDE_PREFIX,
  type SideAction,
  type Sides,
} from './sides.ts';

export interface ClaimExpression {
  readonly ok: true;
  /** The simple claims in it. */
  readonly atoms: readonly string[];
  /** Whether it runs actions on a branch. */
  readonly branches: boolean;
  /** True, false, or a description of the actual state, which means false. `after` branches from `origin`, and throws if an action fails. */
  test(sides: Sides, origin: Sides): boolean | string;
}

/** Matches `after ACTIONS: `. The second group is the actions. */
export const AFTER = /^(after\s+)(.+?)(?<!\b(?:beside|both)):\s+/i;

/** A piece of a line, and its offset in the line. */
type Part = readonly [text: string, offset: number];

/** Splits at each match of a global pattern that is outside parentheses. */
function split(text: string, separator: RegExp): readonly Part[] {
  const parts: Part[] = [];
  let from = 0;
  for (const found of text.matchAll(separator)) {
    const part = text.slice(from, found.index);
    if (part.split('(').length !== part.split(')').length) continue;
    parts.push([part, from]);
    from = found.index + found[0].length;
  }
  return [...parts, [text.slice(from), from]];
}

/** Reads `ACTION then ACTION …`. */
export function readActions(text: string, sides: Sides, side = 0): SideAction | PhraseProblem {
  const actions: SideAction[] = [];
  for (const [part, offset] of split(text, /,?\s+then\s+/gi)) {
    const action = readAction('do', part, sides, side);
    if (!action.ok) return shifted(action, offset);
    actions.push(action);
  }
  return {
    ok: true,
    play(on) {
      try {
        for (const action of actions) action.play(on);
      } catch (error) {
        throw new Error(`"${text}" failed: ${messageOf(error)}`, { cause: error });
      }
    },
  };
}

const compound = (operands: readonly ClaimExpression[], test: ClaimExpression['test']): ClaimExpression => ({
  ok: true,
  atoms: operands.flatMap(({ atoms }) => atoms),
  branches: operands.some(({ branches }) => branches),
  test,
});

/** Combines the results of the operands. */
type Operator = (results: readonly (boolean | string)[]) => boolean | string;

const and: Operator = (results) => results.find((result) => result !== true) ?? true;
const or: Operator = (results) => results.includes(true) || results[0]!;
const counting =
  (comparison: string, wanted: number): Operator =>
  (results) => {
    const count = results.filter((result) => result === true).length;
    const holds = /least/i.test(comparison)
      ? count >= wanted
      : /most/i.test(comparison)
        ? count <= wanted
        : count === wanted;
    return holds || `${count} of them ${count === 1 ? 'is' : 'are'} true`;
  };

/** Reads a claim about run number `side`. A leading `beside:`, `both:` or `after …:` covers everything that follows it. */
export function readClaim(text: string, sides: Sides, side = 0): ClaimExpression | PhraseProblem {
  const apply = (operator: Operator, parts: readonly Part[], start = 0): ClaimExpression | PhraseProblem => {
    const operands: ClaimExpression[] = [];
    for (const [part, offset] of parts) {
      const operand = readClaim(part, sides, side);
      if (!operand.ok) return shifted(operand, start + offset);
      operands.push(operand);
    }
    return compound(operands, (on, origin) => operator(operands.map((operand) => operand.test(on, origin))));
  };
  if (SIDE_PREFIX.test(text)) return readPrefixed(text, sides);
  const after = AFTER.exec(text);
  if (after) return readAfter(after, sides, side);
  for (const [separator, operator] of [
    [/\s+or\s+/gi, or],
    [/\s+and\s+/gi, and],
  ] as const) {
    const parts = split(text, separator);
    if (parts.length === 1) continue;
    const found = apply(operator, parts);
    if (found.ok) return found;
    // The word may belong to a simple claim ("… is cat and dog"). A misspelled second claim must not pass as such a value.
    const isMisspelled = found.column > parts[1]![1] && parts.slice(1).some(([part]) => part.includes(' '));
    const atom = readAtom(text, sides, side);
    return atom.ok && !isMisspelled ? atom : found;
  }
  const [, not, negated = ''] = /^(not\s+)(.*)/i.exec(text) ?? [];
  if (not) return apply(([result]) => result !== true || `"${negated}" is true`, [[negated, not.length]]);
  const [head, comparison = '', wanted] = /^(at least|at most|exactly) (\d+) of\s+(?=\()/i.exec(text) ?? [];
  if (head)
    return apply(counting(comparison, Number(wanted)), split(text.slice(head.length), /,?\s+/g), head.length);
  if (/^\(.*\)$/.test(text)) return apply(and, [[text.slice(1, -1).trim(), 1]]);
  return readAtom(text, sides, side);
}

function readPrefixed(text: string, sides: Sides): ClaimExpression | PhraseProblem {
  // Each `both:` doubles the work, so nesting is limited.
  if (text.startsWith('both:') && text.split('both:').length > 9)
    return {
      ok: false,
      column: 1,
      message: '"both:" appears too often',
      hint: 'write it once, at the start',
    };
  const found = readOnSides(text, sides, 0, (rest, side) => readClaim(rest, sides, side));
  if (!found.ok) return found;
  return compound(
    found.each.map(([claim]) => claim),
    (on, origin) =>
      and(
        found.each.map(([claim, side]) => {
          const result = claim.test(on, origin);
          return found.each.length > 1 && typeof result === 'string'
            ? `${on[side]!.run.protocol.title}: ${result}`
            : result;
        }),
      ),
  );
}

function readAfter(match: RegExpExecArray, sides: Sides, side: number): ClaimExpression | PhraseProblem {
  const [head, keyword = '', written = ''] = match;
  const actions = readActions(written, sides, side);
  if (!actions.ok) return shifted(actions, keyword.length);
  const claim = readClaim(match.input.slice(head.length), sides, side);
  if (!claim.ok) return shifted(claim, head.length);
  return {
    ...claim,
    branches: true,
    test(_, origin) {
      const branches = branchesOf(origin);
      actions.play(branches);
      return claim.test(branches, branches);
    },
  };
}

function readAtom(text: string, sides: Sides, side: number): ClaimExpression | PhraseProblem {
  const claim = languageOf(sides[side]!.run.protocol).claim(text, scopeOf(sides[side]!));
  if (!claim.ok) return claim;
  return {
    ok: true,
    atoms: [text],
    branches: false,
    test(on) {
      try {
        return claim.test(claimContextOf(on[side]!.run, on[side]!.since, on[1 - side]?.run));
      } catch (error) {
        // A claim that does not apply, such as one about the log of a client, is false.
        return messageOf(error);
      }
    },
  };
}
