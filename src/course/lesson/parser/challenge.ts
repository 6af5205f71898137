/** Parses a `challenge` block: a task, and the rule that defeats its solutions. */
import type { ChallengeBlock, Inline, ScriptLine, Step, TaskClaim } from '../lesson.ts';
import type { Report } from '../problem.ts';
import { challengeAt, stopOutlinesOf } from '../stops.ts';
import { type Attributes, listIn } from './attributes.ts';
import type { ParseContext } from './context.ts';
import { lineOfProse } from './inline.ts';
import { afterPrefix, readTask, withFeedback } from './task.ts';
import { plainScript } from './typography.ts';

const OWN_LINE = /^(when|solved|rule|blocked|result)\s?[:：]/i;

export function readChallenge(
  lines: readonly ScriptLine[],
  named: Attributes['named'],
  line: number,
  context: ParseContext,
): ChallengeBlock {
  const { report } = context;
  const { rule, nodes } = named;
  const labeled = (name: string): readonly ScriptLine[] =>
    lines.flatMap((one) => {
      const [prefix, label] = OWN_LINE.exec(one.text) ?? [];
      return label?.toLowerCase() === name ? afterPrefix(one, prefix!) : [];
    });
  const proseOf = (name: string): readonly Inline[] => {
    const [first, second] = labeled(name);
    if (second) report(second.line, 1, 'this challenge already has such a line', 'join the two lines');
    return first ? lineOfProse(first.text, first.line, context) : [];
  };
  const [solved, text, result] = [proseOf('solved'), proseOf('rule'), proseOf('result')];
  const claimsOf = (name: string): readonly TaskClaim[] =>
    labeled(name).map((one) => {
      const claim = withFeedback(one, context);
      if (!claim.feedback)
        report(
          one.line,
          one.column,
          'this line needs a claim and a sentence',
          'write the claim, then ; and then the sentence',
        );
      return { ...claim, text: plainScript(claim.text) };
    });
  const [remarks, blocked] = [claimsOf('when'), claimsOf('blocked')];
  const [stray] = ['rule', 'blocked', 'result'].flatMap(labeled);
  if (stray && !rule)
    report(
      stray.line,
      stray.column,
      'this challenge names no rule',
      'add rule= and the id of its switch after ```challenge',
    );
  if (rule && text.length === 0)
    report(line, rule.column, 'this challenge does not state its rule', 'add a line that starts with Rule:');
  return {
    ...readTask(
      lines.filter((one) => !OWN_LINE.test(one.text)),
      named,
      line,
      context,
    ),
    kind: 'challenge',
    ...(solved.length > 0 && { solved }),
    ...(remarks.length > 0 && { remarks }),
    ...(nodes && { nodes: listIn(nodes.value) }),
    ...(rule && { rule: { switches: listIn(rule.value), text, blocked, result } }),
  };
}

/** A failed attack proves nothing, so a step goes on after its challenge. Nor does a challenge interrupt a question. */
export function reportMisplacedChallenges(step: Step, report: Report): void {
  if (!step.blocks.some(({ kind }) => kind === 'challenge')) return;
  const stops = stopOutlinesOf(step, 0);
  let unanswered = 0;
  for (const stop of stops) {
    const line = challengeAt(step, stop)?.line;
    if (line && stop === stops.at(-1))
      report(line, 1, 'this challenge ends its step', 'add a passage below it that says what it shows');
    else if (line && unanswered > 0)
      report(line, 1, 'this challenge comes before the answer to a question', 'start a new step above it');
    unanswered += Number(stop.asks !== undefined) - stop.answers.length;
  }
}
