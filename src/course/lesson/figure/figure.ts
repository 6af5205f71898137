/** Reads a `figure` block against the runs at its stop. */
import type { Run } from '../../../simulator/drivers/run.ts';
import type { Stretch } from '../../../simulator/timeline/schedule.ts';
import type { Argument, Subject } from '../../../simulator/timeline/subject.ts';
import type { FigureBlock } from '../lesson.ts';
import type { Report } from '../problem.ts';
import type { LessonStop } from '../stops.ts';
import { comparedRuns } from './compared-runs.ts';
import { countOf, type FigureLine, namesIn, readFigureLines } from './lines.ts';
import { namedSubject } from './named-subject.ts';
import { isTableRow, readTable } from './table.ts';

export interface StopFigure {
  readonly lines: readonly FigureLine[];
  /** By run; undefined for one of which the block names nothing. */
  readonly subjects: readonly (Subject | undefined)[];
  readonly argument: Argument | undefined;
}

/** What a stop covers of each run. */
export const stretchesOf = (stop: LessonStop, runs: readonly Run[]): readonly Stretch[] =>
  runs.map(({ protocol, branch }, side) => {
    const { from, to } = side === 0 ? stop : stop.beside!;
    return { protocol, branch, from, to };
  });

function overlapOf(lines: readonly FigureLine[]): Argument | undefined {
  const supposed = lines.filter(({ kind }) => kind === 'supposed');
  if (supposed.length > 0)
    return {
      kind: 'quorums',
      nodes: [...new Set([...supposed, ...lines.filter(({ kind }) => kind === 'neither')].flatMap(namesIn))],
      quorums: supposed.map((line) => ({ members: namesIn(line), label: line.label })),
      faulty: lines.filter(({ kind }) => kind === 'byzantine').flatMap(namesIn),
    };
  const sizes = lines.filter(({ kind }) => kind === 'size');
  if (sizes[0])
    return {
      kind: 'sizes',
      nodes: countOf(sizes[0]),
      prefix: /^\p{Lu}\p{L}*/u.exec(String(sizes[0].args.nodes))?.[0] ?? 'S',
      sizes: sizes.map(({ args, label }) => ({ size: args.size as number, label })),
      faulty: lines.find(({ kind }) => kind === 'faulty')?.args.number as number | undefined,
    };
  return undefined;
}

/** What is not in the run is reported and left out. */
export function readFigure(
  block: FigureBlock,
  stretches: readonly Stretch[],
  report: Report = () => undefined,
): StopFigure {
  const rows = block.lines.filter(isTableRow);
  if (rows.length > 0) {
    const other = block.lines.find((line) => !isTableRow(line));
    if (other)
      report(other.line, other.column, 'a table is a picture of its own', 'move this line to another stop');
    return { lines: [], subjects: [], argument: readTable(rows, report) };
  }
  const lines = readFigureLines(
    block.lines,
    stretches.map((run) => ({ run, since: run.from })),
    report,
  );
  if (lines.some(({ kind }) => kind === 'run'))
    return { lines, subjects: [], argument: comparedRuns(lines, stretches) };
  const subjects = stretches.map((stretch, side) => {
    const own = lines.filter((line) => line.side === side || line.kind === 'view');
    return own.length > 0 ? namedSubject(own, stretch) : undefined;
  });
  return { lines, subjects, argument: overlapOf(lines) };
}
