/** Checks that every figure shows something that is true of its run. */
import { sameContent } from '../../../engine/fingerprint.ts';
import type { Protocol } from '../../../engine/protocol.ts';
import type { NodeId } from '../../../engine/world.ts';
import { endOf, runStart } from '../../../simulator/timeline/messages.ts';
import type { Stretch } from '../../../simulator/timeline/schedule.ts';
import type { RunComparison } from '../../../simulator/timeline/subject.ts';
import { linesByRun, outcomeOf } from '../figure/compared-runs.ts';
import { readFigure, stretchesOf } from '../figure/figure.ts';
import { countOf, type FigureLine, namesIn } from '../figure/lines.ts';
import type { Lesson } from '../lesson.ts';
import type { Playback } from '../playback/playback.ts';
import { inOrder, type Problem, problemAt, type Report } from '../problem.ts';

const MOST = { runs: 3, values: 12, nodes: 9, letters: 3 };

/** Everything that has reached a node since the last reset, in order: messages, timeouts, commands and restarts. */
function observations(
  { protocol, branch, to }: Stretch,
  node: NodeId,
): readonly (readonly [says: string, content: unknown])[] {
  return branch.moments.slice(runStart(branch, to) + 1, to + 1).flatMap((moment): [string, unknown][] => {
    const { action, message } = moment;
    if (message?.to === node && endOf(moment) === 'delivered')
      return [
        [`${protocol.names[message.body.type] ?? message.body.type} from ${message.from}`, message.body],
      ];
    const isOwn = action && 'node' in action && action.node === node;
    return isOwn && ['fire', 'command', 'restart', 'given'].includes(action.kind)
      ? [[`"${action.kind}"`, action]]
      : [];
  });
}

function checkView({ args, fail }: FigureLine, runs: readonly Stretch[]): void {
  const node = args.node as NodeId;
  const [first = [], ...others] = runs.map((run) => observations(run, node));
  for (const [i, other] of others.entries()) {
    const at = [...first, ...other].findIndex((_, k) => !sameContent(first[k] ?? null, other[k] ?? null));
    if (at < 0) continue;
    const [a, b] = [first, other].map((seen) => seen[at]?.[0] ?? 'nothing');
    fail(
      `${node} can tell run 1 from run ${i + 2}`,
      a === b ? `its ${a} has different contents` : `it sees ${a} in one, and ${b} in the other`,
    );
  }
}

/** Reports lines that do not make one picture together. */
function checkShape(lines: readonly FigureLine[]): void {
  const all = (...kinds: readonly FigureLine['kind'][]): readonly FigureLine[] =>
    lines.filter(({ kind }) => kinds.includes(kind));
  const [runs, sizes, sliders] = [all('run'), all('size'), all('slider')];
  const elsewhere = 'move this one to another stop';
  runs[MOST.runs]?.fail(`a figure compares at most ${MOST.runs} runs`, elsewhere);
  sliders[1]?.fail('a figure has one slider', elsewhere);
  for (const side of [0, 1])
    for (const own of runs.length > 0 ? linesByRun(lines) : [lines])
      all('size', 'senders', 'holders', 'count', 'supposed')
        .filter((line) => line.side === side && own.includes(line))[2]
        ?.fail('a figure shows at most two quorums', elsewhere);
  if (runs.length === 0)
    all('start', 'sequel', 'outcome', 'slider')[0]?.fail(
      'this line needs a run',
      'add one: run crash S1 then settle "Title"',
    );
  else all('size', 'supposed')[0]?.fail('a run shows only quorums that it has', elsewhere);
  for (const { args, fail } of sliders) {
    const { size } = new Set(args.numbers as readonly number[]);
    if (size < 2 || size > MOST.values)
      fail(`a slider has 2 to ${MOST.values} values`, 'list them: slider 10 50 100');
    if (!all('start', 'run', 'sequel').some((line) => (line.args.text as string).includes('{}')))
      fail('no action uses the slider', 'write {} where its value belongs');
  }
  const nodes = sizes[0] ? countOf(sizes[0]) : -1;
  const isBetween = (value: unknown, least: number, most: number): boolean =>
    Number.isInteger(value) && (value as number) >= least && (value as number) <= most;
  for (const line of sizes) {
    const { args, fail } = line;
    if (!isBetween(countOf(line), 2, MOST.nodes))
      fail(`quorums are drawn among 2 to ${MOST.nodes} nodes`, 'use a smaller example');
    else if (countOf(line) !== nodes)
      fail('both quorums must be among the same nodes', `write "of ${nodes}"`);
    else if (!isBetween(args.size, 1, nodes))
      fail(`a quorum has 1 to ${nodes} members here`, 'correct its size');
  }
  for (const { args, fail } of all('faulty'))
    if (!isBetween(args.number, 0, nodes))
      fail('"faulty" needs quorums among at least that many nodes', 'add a line such as: any 3 of 4');
}

/** Supposed quorums are not those of the run, so only their form can be checked. */
function checkSupposed(lines: readonly FigureLine[]): void {
  const own = lines.filter(({ kind }) => kind === 'supposed' || kind === 'neither' || kind === 'byzantine');
  if (own.length === 0) return;
  const members = own.filter(({ kind }) => kind === 'supposed').flatMap(namesIn);
  const nodes = new Set(own.filter(({ kind }) => kind !== 'byzantine').flatMap(namesIn));
  if (members.length === 0) own[0]!.fail('this line needs a supposed quorum', 'add one: suppose A B "voted"');
  else if (nodes.size > MOST.nodes)
    own[0]!.fail(`quorums are drawn among at most ${MOST.nodes} nodes`, 'use a smaller example');
  lines
    .find((line) => !own.includes(line))
    ?.fail('supposed quorums are a picture of their own', 'move this line to another stop');
  for (const line of own)
    for (const name of namesIn(line))
      if (name.length > MOST.letters)
        line.fail(
          `"${name}" is too long for a node`,
          `use up to ${MOST.letters} characters, and quote the label`,
        );
      else if (!nodes.has(name)) line.fail(`${name} is not in the picture`, `add a line: neither ${name}`);
      else if (line.kind === 'neither' && members.includes(name))
        line.fail(`${name} is in a quorum`, 'remove it from this line');
}

function checkRuns(lines: readonly FigureLine[], { slider, runsAt }: RunComparison): void {
  const byRun = linesByRun(lines);
  const settings = (slider?.values ?? [undefined]).map((value) => runsAt(value));
  if (settings.some(({ length }) => length < byRun.length)) return;
  for (const line of lines) {
    if (line.kind === 'view') for (const runs of settings) checkView(line, runs);
    if (line.kind !== 'outcome') continue;
    if (
      !settings.some((runs) =>
        runs.some(({ outcomes }, i) => byRun[i]!.includes(line) && outcomes.includes(outcomeOf(line))),
      )
    )
      line.fail(
        `"${line.args.text as string}" is not true at the end of this run`,
        'correct the claim or the actions',
      );
  }
}

export function checkFigures(
  { steps }: Lesson,
  protocol: Protocol,
  { stops, branch, beside }: Playback,
): readonly Problem[] {
  const problems = new Map<number, Problem>();
  const report: Report = (line, ...rest) =>
    void problems.set(line, problems.get(line) ?? problemAt(line, ...rest));
  for (const stop of stops) {
    const step = steps[stop.step]!;
    const [block, second] = step.blocks.slice(...stop.blocks).filter((one) => one.kind === 'figure');
    if (!block) continue;
    if (second)
      report(
        second.line,
        1,
        `this stop already has a figure, in line ${block.line}`,
        'merge the two, or start a stop with a passage and => stop',
      );
    const stretches = stretchesOf(stop, [
      { protocol, branch },
      ...(beside && !step.hidesBeside ? [beside] : []),
    ]);
    const known = problems.size;
    const { lines, argument } = readFigure(block, stretches, report);
    for (const check of [checkSupposed, checkShape]) if (problems.size === known) check(lines);
    if (problems.size > known) continue;
    if (argument?.kind === 'runs') checkRuns(lines, argument);
    else for (const line of lines) if (line.kind === 'view') checkView(line, stretches);
  }
  return inOrder([...problems.values()]);
}
