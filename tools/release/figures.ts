/** What the `figure` blocks of a lesson point at. Changing this invalidates the fixtures. */
import { trafficHash } from './scripts.ts';
import type { Protocol } from '../../src/engine/protocol.ts';
import { type readFigure, stretchesOf } from '../../src/course/lesson/figure/figure.ts';
import { digest } from '../../src/course/lesson/ids/digest.ts';
import type { Lesson } from '../../src/course/lesson/lesson.ts';
import type { Playback } from '../../src/course/lesson/playback/playback.ts';
import type { World } from '../../src/engine/world.ts';
import type { Argument, Subject } from '../../src/simulator/timeline/subject.ts';

/** A hash for each `step/stop` that has a figure. */
export type FigureHashes = Readonly<Record<string, string>>;

export type FiguresFixture = readonly [lesson: string, FigureHashes];

const partsOf = ({ messages, nodes, entries, deletions, quorums, timers, observer }: Subject): unknown => [
  messages.map(({ message, label }) => [message.id, label]),
  nodes.map(({ node, label }) => [node, label]),
  entries.map(({ node, indexes, label }) => [node, indexes, label]),
  deletions.map(({ before, indexes, label }) => [before.id, indexes, label]),
  quorums.map(({ members, label }) => [members, label]),
  timers.map(({ node, name, label }) => [node, name, label]),
  observer,
];

function contentOf(argument: Argument): unknown {
  switch (argument.kind) {
    case 'table':
      return argument.rows.map((row) => row.map(({ text, epoch, mark }) => [text, epoch, mark]));
    case 'quorums':
      return [argument.nodes, argument.quorums.map(({ members }) => members), argument.faulty];
    case 'sizes':
      return [argument.nodes, argument.sizes.map(({ size }) => size), argument.faulty];
    case 'runs':
      return argument
        .runsAt(argument.slider?.values[0])
        .map(({ branch, subject, outcomes }) => [
          trafficHash([branch.moments[subject.at]!.world]),
          partsOf(subject),
          outcomes,
        ]);
  }
}

/** The fixtures list two quorums of a run together with all nodes of their kinds. */
function overlapIn(subject: Subject | undefined, { nodes }: World): Argument | undefined {
  if (subject?.quorums.length !== 2) return undefined;
  const { quorums } = subject;
  const members = nodes.filter(({ id }) => quorums.some((quorum) => quorum.members.includes(id)));
  const peers = nodes.filter(({ kind }) => members.some((member) => member.kind === kind));
  return { kind: 'quorums', quorums, nodes: peers.map(({ id }) => id) };
}

export function figureHashes(
  lesson: Lesson,
  protocol: Protocol,
  { stops, branch, beside }: Playback,
  read: typeof readFigure,
): FigureHashes {
  const runs = [{ protocol, branch }, ...(beside ? [beside] : [])];
  const hashes: Record<string, string> = {};
  for (const stop of stops) {
    const step = lesson.steps[stop.step]!;
    const figure = step.blocks.slice(...stop.blocks).find((block) => block.kind === 'figure');
    if (!figure) continue;
    const { subjects, argument = overlapIn(subjects[0], branch.moments[0]!.world) } = read(
      figure,
      stretchesOf(stop, runs),
    );
    const seen = [subjects.map((subject) => subject && partsOf(subject)), argument && contentOf(argument)];
    hashes[`${step.id}/${step.stops![stop.stopNumber]!}`] = digest(JSON.stringify(seen), 6);
  }
  return hashes;
}
