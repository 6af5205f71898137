/** Checks each challenge as a task, and then that its rule defeats every solution that it lists. */
import type { Protocol } from '../../../engine/protocol.ts';
import { didYouMean } from '../../../engine/spelling.ts';
import { latest } from '../../../simulator/drivers/run.ts';
import { readClaim } from '../language/claim-expression.ts';
import { LONGEST_LABEL } from '../figure/lines.ts';
import { type ChallengeBlock, type Lesson, plain, type ScriptLine } from '../lesson.ts';
import type { Playback } from '../playback/playback.ts';
import { inOrder, type Problem, problemAt, type Report } from '../problem.ts';
import { challengeAt } from '../stops.ts';
import { type OpenChallenge, openChallenge, replayAttack } from '../task/challenge.ts';
import { valueColumns } from '../task/compared-values.ts';
import { nodeLabels } from '../task/remarks.ts';
import { attemptStatus, attemptWith, movesFor, type OpenTask } from '../task/task.ts';
import { checkActionLines, checkOpenTask, reportingFailure } from './check-task.ts';

function checkSwitches({ rule, line }: ChallengeBlock, { title, switches }: Protocol, report: Report): void {
  const known = Object.keys(switches);
  for (const id of [...(rule?.switches ?? []), ...(rule?.flaws ?? [])])
    if (!known.includes(id))
      report(
        line,
        1,
        `${title} has no switch "${id}"`,
        didYouMean(id, known) ?? `use one of: ${known.join(' ')}`,
      );
}

function checkRemarks(
  { remarks = [], labels = [], harm = [], rule }: ChallengeBlock,
  { weak }: OpenChallenge,
  report: Report,
): void {
  const [node = ''] = latest(weak.run).world.setup.cluster.ids;
  for (const { line, column, text } of [...remarks, ...labels, ...harm, ...(rule?.blocked ?? [])]) {
    const claim = readClaim(text.replace(/\{(node|sender)\}/g, node), [{ run: weak.run, since: 0 }]);
    if (!claim.ok) report(line, column, claim.message, claim.hint);
  }
}

/** The solution, and each accepted case. */
const solutionsOf = ({ task: { solution, cases = [] } }: OpenTask): readonly (readonly ScriptLine[])[] => [
  solution,
  ...cases.flatMap(({ accepted, moves }) => (accepted ? [moves] : [])),
];

function checkHarm(
  { labels = [], harm = [] }: ChallengeBlock,
  { weak }: OpenChallenge,
  report: Report,
): void {
  for (const { line, column, feedback = [] } of [...labels, ...harm])
    if (plain(feedback).replaceAll('{node}', 'S1').length > LONGEST_LABEL)
      report(line, column, `this label has more than ${LONGEST_LABEL} characters`, 'shorten it');
  if (!harm[0]) return;
  for (const lines of solutionsOf(weak)) {
    const run = attemptWith(weak, movesFor(lines, weak, report));
    if (nodeLabels(harm, run, weak.base, latest(run).index).length === 0)
      report(
        harm[0].line,
        1,
        `no Harm: claim holds for any node after the solution in line ${lines[0]!.line}`,
        'correct the claim, or add another',
      );
  }
}

/** The columns that fit on a phone. */
const MOST_COLUMNS = 6;

function checkEnding(challenge: OpenChallenge, report: Report): void {
  const { rule, weak, guarded } = challenge;
  if (!rule?.ending || !guarded) return;
  const { values, actions } = rule.ending;
  const { ids } = latest(weak.run).world.setup.cluster;
  checkActionLines(actions, weak.run, report);
  if (values.reduce((sum, { nodes }) => sum + (nodes.length || 1), 0) > MOST_COLUMNS)
    return report(
      values[0]!.line,
      1,
      `the picture has room for ${MOST_COLUMNS} values`,
      'compare fewer nodes',
    );
  const { attack, run } = replayAttack(challenge, weak.solution);
  const differs = values.map((value) => {
    const { line, column, nodes, text } = value;
    const [without, withRule] = [
      valueColumns([value], attack, weak.base),
      valueColumns([value], run, guarded.base),
    ];
    const stranger = nodes.find((node) => !ids.includes(node));
    if (stranger) report(line, column, `there is no node "${stranger}"`, `use one of: ${ids.join(' ')}`);
    else if (![...without, ...withRule].some(({ cell }) => cell))
      report(
        line,
        column,
        `"${text}" holds for no value in either run`,
        'correct the claim, or list its values as in {cat|dog}',
      );
    return without.some(({ cell }, i) => cell?.text !== withRule[i]!.cell?.text);
  });
  if (!differs.includes(true))
    report(values[0]!.line, 1, 'both runs end with the same values', 'compare what the goal names');
}

function checkRule(challenge: OpenChallenge, report: Report): void {
  const { rule, weak, guarded } = challenge;
  if (!rule || !guarded) return;
  for (const lines of solutionsOf(weak)) {
    const { run, blocked } = replayAttack(challenge, movesFor(lines, weak, report) ?? []);
    const { line } = lines[0]!;
    if (attemptStatus(guarded, run.branch, latest(run).index).solvedAt !== undefined)
      report(
        line,
        1,
        'this solution still wins with the rule on',
        'name the switch that stops it, or remove rule= if none can',
      );
    else if (rule.blocked[0] && !blocked)
      report(
        rule.blocked[0].line,
        1,
        `no Blocked: claim comes true in the replay of the solution in line ${line}`,
        'correct the claim, or add another',
      );
  }
}

export function checkChallenges(
  lesson: Lesson,
  protocol: Protocol,
  { stops, branch }: Pick<Playback, 'stops' | 'branch'>,
): readonly Problem[] {
  return stops.flatMap((stop) => {
    const block = challengeAt(lesson.steps[stop.step]!, stop);
    if (!block) return [];
    const problems: Problem[] = [];
    const report: Report = (...problem) => problems.push(problemAt(...problem));
    checkSwitches(block, protocol, report);
    reportingFailure(block.line, report, () => {
      const challenge =
        problems.length === 0 && openChallenge(block, lesson, { protocol, branch }, stop.to, report);
      if (!challenge) return;
      checkOpenTask(challenge.weak, report);
      checkRemarks(block, challenge, report);
      if (problems.length === 0) checkRule(challenge, report);
      if (problems.length === 0) checkHarm(block, challenge, report);
      if (problems.length === 0) checkEnding(challenge, report);
    });
    return inOrder(problems);
  });
}
