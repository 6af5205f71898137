/** The past of a random run, and what can be looked up in it. */
import type { Action } from '../../../../engine/action.ts';
import type { Protocol } from '../../../../engine/protocol.ts';
import type { Message, Node, NodeId } from '../../../../engine/world.ts';
import type { Moment } from '../../../../simulator/timeline/timeline.ts';
import type { PlannedStep } from '../../../../simulator/drivers/shrink.ts';

/** The steps taken so far, newest first. It omits their moments, which would keep every state of every run alive. */
export interface RunTrace extends PlannedStep {
  /** The moment before the first step. */
  readonly start: Moment;
  readonly time: number;
  /** The node whose rules fired, after the step. */
  readonly actor: Node | undefined;
  readonly previous: RunTrace | undefined;
  /** How many of the actions are restarts. */
  readonly restarts: number;
}

/** A point of a run, and how it was reached. */
export interface Snapshot {
  readonly moment: Moment;
  readonly trace: RunTrace | undefined;
}

/** The latest step that passes the test. */
export function findStep(
  trace: RunTrace | undefined,
  test: (step: RunTrace) => boolean,
): RunTrace | undefined {
  let at = trace;
  while (at && !test(at)) at = at.previous;
  return at;
}

/** The steps of a trace, oldest first. */
export function stepsOf(trace: RunTrace | undefined): readonly PlannedStep[] {
  const steps: PlannedStep[] = [];
  for (let at = trace; at; at = at.previous) steps.push(at);
  return steps.reverse();
}

export const actionsOf = (trace: RunTrace | undefined): readonly Action[] =>
  stepsOf(trace).map(({ action }) => action);

/** The epoch that the sender of a message was in when it sent it, if it has epochs. */
export function epochAtSending(
  { facts }: Protocol,
  { moment, trace }: Snapshot,
  { from, sentAt }: Message,
): number | undefined {
  const sender = findStep(trace, ({ time, actor }) => time <= sentAt && actor?.id === from)?.actor;
  return sender && facts.node(sender, moment.world).epoch;
}

/** The messages that a node has received and that were sent after its last restart, oldest first; none if it has not restarted. */
export function receivedSinceRestart(trace: RunTrace | undefined, node: NodeId): readonly Message[] {
  const restart = findStep(trace, ({ action }) => action.kind === 'restart' && action.node === node);
  return restart ? receivedBy(trace, node).filter(({ sentAt }) => sentAt >= restart.time) : [];
}

/** The messages that a node has received, oldest first. */
export const receivedBy = (trace: RunTrace | undefined, node: NodeId | undefined): readonly Message[] =>
  stepsOf(trace).flatMap(({ action, message }) =>
    action.kind === 'deliver' && message!.to === node ? [message!] : [],
  );
