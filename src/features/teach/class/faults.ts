/** Votes on which node to crash or isolate. */
import type { Action } from '../../../engine/action.ts';
import { newSession } from '../../../playback/player/channels.ts';
import type { LessonPlayer } from '../../../playback/player/lesson-player.ts';
import { partitionAction } from '../../../app/workbench/partition.ts';
import { type FaultVote, updateRoom } from './room.ts';
import { type CurrentPoll, stopName } from './screen.ts';

const faultOn = ({ player }: LessonPlayer, action: FaultVote['action'], node: string): Action =>
  action === 'crash' ? { kind: 'crash', node } : partitionAction(player.moment().world, [[], [node]]);

/** The nodes on which the player would take the fault. There are none at a challenge, which the phones play instead. */
export function faultTargets(lessonPlayer: LessonPlayer, action: FaultVote['action']): readonly string[] {
  const { player } = lessonPlayer;
  const { world } = player.moment();
  const absent = player.protocol.viewModel.absentNode?.(world);
  return (player.task() ? [] : world.nodes)
    .filter(({ id, up, kind }) => up && kind !== 'client' && id !== absent)
    .map(({ id }) => id)
    .filter((node) => player.accepts(faultOn(lessonPlayer, action, node)));
}

export function startFaultVote(lessonPlayer: LessonPlayer, action: FaultVote['action']): void {
  lessonPlayer.player.stop();
  const nodes = faultTargets(lessonPlayer, action);
  updateRoom({ fault: { id: newSession(), at: stopName(lessonPlayer), action, nodes }, showsCode: false });
}

/** Of the nodes that can still take the fault, those with the most votes. Without votes that is all of them, and the lecturer chooses. */
export function winnersOf(lessonPlayer: LessonPlayer, { fault, tally }: CurrentPoll): readonly string[] {
  if (!fault) return [];
  const votesFor = (node: string): number => tally?.counts[0]?.[fault.nodes.indexOf(node)] ?? 0;
  const nodes = faultTargets(lessonPlayer, fault.action).filter((node) => fault.nodes.includes(node));
  return nodes.filter((node) => votesFor(node) === Math.max(...nodes.map(votesFor)));
}

export function applyFault(lessonPlayer: LessonPlayer, { action }: FaultVote, node: string): void {
  updateRoom({ fault: undefined });
  lessonPlayer.player.act(faultOn(lessonPlayer, action, node));
}
