/** What the projector says of a fault that a lecturer improvises in a demonstration. */
import { expect, it } from 'vitest';
import { demosOnFile } from '../../../tools/demos/demos-on-file.ts';
import { falseClaims } from '../../../tools/testing/claims/verify.ts';
import { releasedCourse } from '../../stored/editions/editions.ts';
import { partitionLinks } from '../../engine/action.ts';
import type { NodeId } from '../../engine/world.ts';
import { allProtocols } from '../../protocols/index.ts';
import { act, forkRun, latest } from '../../simulator/drivers/run.ts';
import { createLessonPlayer } from '../player/lesson-player.ts';
import { gistOf } from './gist.ts';
import { explainOutcome } from './outcomes/outcome.ts';

const protocols = await allProtocols();
const released = (await releasedCourse('1.2.0')).demos.map((demo) => ({ ...demo, id: `${demo.id}.1.2.0` }));
const demos = [...demosOnFile(), ...released];

function projected(demo: string, stop: number, fault: 'crash' | 'isolate', node: NodeId): string {
  const { lesson } = demos.find(({ id }) => id === demo)!;
  const beside = lesson.beside && { protocol: protocols[lesson.beside.protocol]! };
  const lessonPlayer = createLessonPlayer(lesson, protocols[lesson.protocol]!, beside);
  lessonPlayer.go(stop);
  const { to: start } = lessonPlayer.figureRun() ?? lessonPlayer.currentStop();
  const run = forkRun(lessonPlayer.player.run(), start, 1);
  const { hidden } = lessonPlayer.player.protocol.viewModel;
  lessonPlayer.player.close();
  const others = latest(run).world.setup.cluster.ids.filter((id) => id !== node);
  const cause = act(
    run,
    fault === 'crash' ? { kind: 'crash', node } : { kind: 'cut', links: partitionLinks([[node], others]) },
  );
  if (cause.world.held) act(run, { kind: 'hold', held: false });
  const query = { run, start, cause, from: latest(run).index, hidden };
  const explanation = explainOutcome(query);
  expect(falseClaims(explanation, query)).toEqual([]);
  const { outcome, detail = '' } = gistOf(explanation);
  return `${outcome} ${detail}`.trim();
}

it.each([
  ['what the cluster achieves', 'pbft-phases', 5, 'isolate', 'S1', /without S1, and C1 gets a reply\.$/],
  [
    'an earlier violation',
    'adopting-a-value',
    2,
    'crash',
    'P3',
    /^Agreement was already .* L1 learns dog\.$/,
  ],
  ['an earlier fault', 'vr-normal-case.1.2.0', 6, 'crash', 'S1', /^S2 becomes the primary\. .* already/],
  ['what goes wrong anyway', 'client-retry', 7, 'crash', 'S2', /^S1 executes .* a second time\. The cause/],
  ['what goes wrong', 'signed-orders.1.2.0', 0, 'isolate', 'C', /^The commander .* RETREAT\. The cause/],
  ['who disagrees', 'signed-orders.1.2.0', 0, 'isolate', 'L1', /^L. decides .* The cause is message loss\./],
  ['a supposed violation as such', 'pbft-view-change', 10, 'crash', 'C1', /^Agreement would be violated/],
  ['a client’s count', 'majorities', 8, 'crash', 'S2', /^C1 cannot reach a quorum\. It needs 2 of 3/],
  ['a candidate’s count', 'raft-commit', 10, 'crash', 'S1', /needs 3 of 5 servers, but reaches only 2/],
  ['why a run stalls anyway', 'two-phase-commit', 7, 'crash', 'P2', /learn the outcome\. .* C is down\.$/],
  ['why a fault is too late', 'paxos-phases', 7, 'crash', 'A2', /cat had already been chosen\.$/],
  ['a long cause in short', 'paxos-phases', 1, 'crash', 'L1', /The cause is a weakened protocol\.$/],
  [
    'a repair that the next leader finishes',
    'log-repair',
    5,
    'crash',
    'S1',
    /^S. takes over from S1, and S3 discards its uncommitted J=1 and W=3\.$/,
  ],
  ['the real obstacle', 'adopting-a-value', 9, 'crash', 'P2', /^L1 gets no result\. .* P1 is down\.$/],
] as const)('states %s in %s', (_, demo, stop, fault, node, expected) => {
  expect(projected(demo, stop, fault, node)).toMatch(expected);
});
