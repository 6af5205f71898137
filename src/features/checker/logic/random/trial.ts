/** One random run in progress. Moments are immutable, so a later run can resume from any point of it at no cost. */
import type { Action } from '../../../../engine/action.ts';
import { sameContent } from '../../../../engine/fingerprint.ts';
import { perform } from '../../../../engine/perform.ts';
import type { Protocol } from '../../../../engine/protocol.ts';
import {
  indexOf,
  type Message,
  messageId,
  type NodeId,
  nodeOf,
  type World,
} from '../../../../engine/world.ts';
import type { Moment } from '../../../../simulator/timeline/timeline.ts';
import { after } from '../../../../simulator/drivers/run.ts';
import { repeatSteps } from '../../../../simulator/drivers/shrink.ts';
import type { CoverageRecorder } from '../coverage.ts';
import type { MessageStats } from './message-stats.ts';
import { actionsOf, type Snapshot, stepsOf, type RunTrace } from './trace.ts';

/** Whether two messages say the same on the same link. */
const isCopyOf = (a: Message, b: Message): boolean =>
  a.from === b.from && a.to === b.to && sameContent(a.body, b.body);

/** The id that the next message on a link will get. */
export function nextMessageId({ setup: { cluster }, nodes }: World, from: NodeId, to: NodeId): number {
  const [sender, receiver] = [indexOf(cluster, from), indexOf(cluster, to)];
  return messageId(sender, receiver, nodes[sender]!.sent[receiver]!);
}

export class Trial implements Snapshot {
  moment: Moment;
  trace: RunTrace | undefined;
  /** The sought property that the last step violated. */
  violated: string | undefined;
  /** The run up to the last step that broke another lemma or property, even if that was taken back. */
  wrong: Snapshot | undefined;
  /** True after a violation or an error. Further actions are then ignored. */
  isOver = false;
  /** Called after each step, unless the run is over. */
  onStep: ((before: World) => void) | undefined;
  readonly protocol: Protocol;
  readonly coverage: CoverageRecorder;
  readonly stats: MessageStats;
  private readonly isSought: (property: string) => boolean;

  constructor(
    protocol: Protocol,
    from: Snapshot,
    isSought: (property: string) => boolean,
    coverage: CoverageRecorder,
    stats: MessageStats,
  ) {
    this.protocol = protocol;
    this.moment = from.moment;
    this.trace = from.trace;
    this.isSought = isSought;
    this.coverage = coverage;
    this.stats = stats;
  }

  get world(): World {
    return this.moment.world;
  }

  take(action: Action | undefined): void {
    if (!action || this.isOver) return;
    let next: Moment;
    try {
      next = after(this.protocol, this.moment, action, 'user', this.world.now + 1);
    } catch (error) {
      this.coverage.recordError(error, this.world);
      this.isOver = true;
      return;
    }
    const before = this.world;
    this.advanceTo(next);
    if (!this.isOver) this.onStep?.(before);
  }

  /** Appends a moment that follows the current one. */
  advanceTo(next: Moment): void {
    const { world, broken, monitor } = this.moment;
    this.coverage.recordStep(world, next.action!, next.world, next.fired);
    const restarts = (this.trace?.restarts ?? 0) + (next.action!.kind === 'restart' ? 1 : 0);
    const actor = next.fired.at(-1)?.node;
    this.trace = {
      action: next.action!,
      message: next.message,
      start: this.trace?.start ?? this.moment,
      time: next.world.now,
      actor: actor === undefined ? undefined : nodeOf(next.world, actor),
      previous: this.trace,
      restarts,
    };
    this.moment = next;
    if (next.monitor?.wrong[0]) this.coverage.hasWrongStep = true;
    if (next.monitor?.wrong !== monitor?.wrong || next.broken !== broken)
      this.wrong = { moment: next, trace: this.trace };
    if (next.broken.length === broken.length) return;
    this.violated ??= next.broken
      .slice(broken.length)
      .find(({ property }) => this.isSought(property))?.property;
    this.isOver = this.violated !== undefined;
  }

  /** Takes a node's action only if it changes the node or sends something. Returns whether it did. */
  attempt(action: Action & { readonly node: NodeId }): boolean {
    const before: Snapshot = { moment: this.moment, trace: this.trace };
    const was = nodeOf(this.world, action.node);
    this.take(action);
    const { state, sent } = nodeOf(this.world, action.node);
    if (this.isOver || state !== was.state || sent !== was.sent) return true;
    this.rewind(before);
    return false;
  }

  /** Undoes the steps after a snapshot of this run. */
  rewind({ moment, trace }: Snapshot): void {
    this.moment = moment;
    this.trace = trace;
  }

  /** Whether the receiver would act on a message now, or with `countsStoring` at least keep it. It need not be in flight. */
  hasEffect(message: Message, countsStoring = false): boolean {
    const { protocol, world } = this;
    try {
      const action: Action = { kind: 'deliver', message: message.id };
      const { world: next } = perform(protocol, { ...world, inFlight: [message] }, action);
      const [was, is] = [nodeOf(world, message.to), nodeOf(next, message.to)];
      return (
        !sameContent(is.state, was.state) ||
        (countsStoring && (is.heard?.length ?? 0) > (was.heard?.length ?? 0))
      );
    } catch {
      // Delivering it for real reports the error.
      return true;
    }
  }

  lastRestarted(): NodeId | undefined {
    for (let at = this.trace; at?.restarts; at = at.previous)
      if (at.action.kind === 'restart') return at.action.node;
    return undefined;
  }

  /**
   * A copy of the message that is still in flight. If there is none, it rewrites the run so that the network duplicated
   * the message before delivering it. Duplicating every message in case it is wanted later would slow down all runs.
   */
  copyOf(message: Message): Message | undefined {
    const copy = this.world.inFlight.find((one) => isCopyOf(one, message));
    if (copy ?? this.isOver) return copy;
    const steps = stepsOf(this.trace);
    const at = steps.findIndex((one) => one.action.kind === 'deliver' && isCopyOf(one.message!, message));
    if (at < 0) return undefined;
    const original = steps[at]!.message!;
    const longer = steps.toSpliced(at, 0, {
      action: { kind: 'duplicate', message: original.id },
      message: original,
    });
    const { start } = this.trace!;
    this.rewind({ moment: start, trace: undefined });
    for (const { moment } of repeatSteps(this.protocol, start, longer))
      if (!this.isOver) this.advanceTo(moment);
    return this.world.inFlight.find((one) => isCopyOf(one, message));
  }

  actions(): readonly Action[] {
    return actionsOf(this.trace);
  }
}
