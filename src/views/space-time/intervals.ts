/**
 * Finds a branch's intervals of leadership, downtime and partition. Branches only grow, so each moment is
 * scanned once.
 */
import type { ViewModel } from '../../engine/view-model.ts';
import type { NodeId } from '../../engine/world.ts';
import type { Branch, Moment } from '../../timeline/timeline.ts';
import { epochLed, hasCuts } from './events.ts';
import type { TimeRange } from './time-range.ts';

/** An interval in which a node led an epoch. */
export interface Band extends TimeRange {
  readonly label: string;
  readonly epoch: number;
  readonly node?: NodeId;
}

/** The intervals of a branch. */
export interface Intervals {
  readonly bands: readonly Band[];
  /** When each node was down, by its index. */
  readonly downs: readonly (readonly TimeRange[])[];
  /** When some link was cut. */
  readonly tears: readonly TimeRange[];
  /** When the run was reset. */
  readonly resets: readonly number[];
  /** The number of moments scanned. */
  readonly read: number;
}

type Open<T> = { -readonly [K in keyof T]: T[K] };

interface Reading {
  read: number;
  readonly bands: Open<Band>[];
  readonly reigns: (Open<Band> | undefined)[];
  readonly downs: Open<TimeRange>[][];
  readonly tears: Open<TimeRange>[];
  readonly resets: number[];

  torn: boolean;
}

const readings = new WeakMap<ViewModel, WeakMap<readonly Moment[], Reading>>();

function readingOf(branch: Branch, viewModel: ViewModel): Reading {
  let byLine = readings.get(viewModel);
  if (!byLine) readings.set(viewModel, (byLine = new WeakMap()));
  let reading = byLine.get(branch.moments);
  if (!reading) {
    const nodes = branch.moments[0]?.world.nodes ?? [];
    reading = {
      read: 0,
      bands: [],
      reigns: nodes.map(() => undefined),
      downs: nodes.map(() => []),
      tears: [],
      resets: [],

      torn: false,
    };
    byLine.set(branch.moments, reading);
  }
  return reading;
}

function readNode(
  reading: Reading,
  viewModel: ViewModel,
  i: number,
  { world }: Moment,
  wasUp: boolean,
): void {
  const node = world.nodes[i]!;
  const { now } = world;
  const downs = reading.downs[i]!;
  if (wasUp && !node.up) downs.push({ from: now, to: Infinity });
  else if (!wasUp && node.up && downs.length > 0) downs[downs.length - 1]!.to = now;
  const epoch = epochLed(node.up ? viewModel.nodeDisplay(node, world) : undefined);
  const reign = reading.reigns[i];
  if (reign?.epoch === epoch?.number) return;
  if (reign) reign.to = now;
  const next = epoch && {
    from: now,
    to: Infinity,
    label: `${epoch.word} ${epoch.number}`,
    epoch: epoch.number,
    node: node.id,
  };
  reading.reigns[i] = next;
  if (next) reading.bands.push(next);
}

function readOn(reading: Reading, { moments }: Branch, viewModel: ViewModel, most: number): void {
  const end = Math.min(moments.length, reading.read + most);
  for (; reading.read < end; reading.read++) {
    const moment = moments[reading.read]!;
    const { nodes, cuts, now } = moment.world;
    const before = moments[reading.read - 1]?.world;
    if (moment.action?.kind === 'again' && now > (reading.resets.at(-1) ?? 0)) reading.resets.push(now);
    if (before?.nodes !== nodes) {
      for (let i = 0; i < nodes.length; i++) {
        const [was, is] = [before?.nodes[i], nodes[i]!];
        if (was && was.state === is.state && was.up === is.up) continue;
        readNode(reading, viewModel, i, moment, was?.up ?? true);
      }
    }
    if (before?.cuts === cuts) continue;
    const torn = hasCuts(moment.world);
    if (torn && !reading.torn) reading.tears.push({ from: now, to: Infinity });
    else if (!torn && reading.torn) reading.tears[reading.tears.length - 1]!.to = now;
    reading.torn = torn;
  }
}

/** Scans at most `most` new moments, so a long branch takes several calls; see `read`. */
export function intervalsOf(branch: Branch, viewModel: ViewModel, most = Infinity): Intervals {
  const reading = readingOf(branch, viewModel);
  if (reading.read < branch.moments.length) readOn(reading, branch, viewModel, most);
  return reading;
}

/** The leadership intervals, in order of their start. */
export function epochBands(branch: Branch, viewModel: ViewModel): readonly Band[] {
  return intervalsOf(branch, viewModel).bands;
}
