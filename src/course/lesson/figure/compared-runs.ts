/** Simulates the runs that a figure compares. They branch from the end of its stop, and leave the lesson's run alone. */
import { forkRun, latest, type Run } from '../../../simulator/drivers/run.ts';
import { messageOf } from '../../../engine/words.ts';
import type { Stretch } from '../../../simulator/timeline/schedule.ts';
import type { ComparedRun, RunComparison } from '../../../simulator/timeline/subject.ts';
import { claimContextOf, languageOf } from '../language/script.ts';
import { readAction, scopeOf } from '../language/sides.ts';
import type { FigureLine } from './lines.ts';
import { namedSubject } from './named-subject.ts';

/** Returns false if an action failed. */
function play({ args, fail }: FigureLine, run: Run, since: number, value: number | undefined): boolean {
  const sides = [{ run, since }];
  return (args.text as string).split(/,?\s+then\s+/i).every((part) => {
    const text = value === undefined ? part : part.replaceAll('{}', String(value));
    const action = readAction('do', text, sides);
    try {
      if (action.ok) action.play(sides);
      else fail(action.message, action.hint);
      return action.ok;
    } catch (error) {
      fail(
        `"${text}" failed: ${messageOf(error)}`,
        'a run continues from the end of its stop; to begin anew, add: start reset',
      );
      return false;
    }
  });
}

function holds({ args, fail }: FigureLine, run: Run, since: number): boolean {
  const claim = languageOf(run.protocol).claim(args.text as string, scopeOf({ run, since }));
  try {
    if (claim.ok) return claim.test(claimContextOf(run, since)) === true;
    fail(claim.message, claim.hint);
  } catch (error) {
    fail(messageOf(error));
  }
  return false;
}

export const outcomeOf = ({ label, args }: FigureLine): string => label ?? (args.text as string);

/** The lines of each run: those above the first `run`, which all share, and then its own. */
export function linesByRun(lines: readonly FigureLine[]): readonly (readonly FigureLine[])[] {
  const starts = [...lines.keys()].filter((i) => lines[i]!.kind === 'run');
  return starts.map((start, i) => [...lines.slice(0, starts[0]), ...lines.slice(start, starts[i + 1])]);
}

function simulate(
  lines: readonly FigureLine[],
  stretches: readonly Stretch[],
  value: number | undefined,
): readonly ComparedRun[] {
  const head = lines.find(({ kind }) => kind === 'run')!;
  const { protocol, branch, to } = stretches[head.side]!;
  const run = forkRun({ protocol, branch }, to, branch.id + 1);
  const plays = (...kinds: readonly FigureLine['kind'][]): boolean =>
    lines.every((line) => !kinds.includes(line.kind) || play(line, run, to, value));
  if (!plays('start')) return [];
  const from = latest(run).index;
  if (!plays('run', 'sequel')) return [];
  const subject = namedSubject(lines, { ...run, from, to: latest(run).index });
  const outcomes = lines.filter((line) => line.kind === 'outcome' && holds(line, run, from)).map(outcomeOf);
  // It is a script of its own, and no what-if.
  const script = { id: 0, moments: run.branch.moments, forked: undefined };
  return [{ title: head.label ?? '', protocol, branch: script, from, to: subject.at, subject, outcomes }];
}

export function comparedRuns(lines: readonly FigureLine[], stretches: readonly Stretch[]): RunComparison {
  const slider = lines.find(({ kind }) => kind === 'slider');
  const known = new Map<number | undefined, readonly ComparedRun[]>();
  return {
    kind: 'runs',
    slider: slider && { values: slider.args.numbers as readonly number[], label: slider.label },
    runsAt(value) {
      if (!known.has(value))
        known.set(
          value,
          linesByRun(lines).flatMap((own) => simulate(own, stretches, value)),
        );
      return known.get(value)!;
    },
  };
}
