/**
 * Describes a step of a student's Raft to the core lemmas. The messages are the student's own, so what they claim is
 * inferred from states and addressees. A claim that is in doubt is left out.
 */
import { sameContent } from '../../../../engine/fingerprint.ts';
import type { NodeStep } from '../../../../engine/lemma.ts';
import { Log } from '../../../../engine/log.ts';
import type { Protocol } from '../../../../engine/protocol.ts';
import { type Message, type NodeId, nodeOf, type World } from '../../../../engine/world.ts';
import {
  agreeThrough,
  isElected,
  newVote,
  type ObservedLog,
  type ObservedServer,
  type RaftClaim,
  type RaftObservation,
} from '../../../../protocols/raft/lemmas/observation.ts';
import { type RaftPast, termRecord } from '../../../../protocols/raft/lemmas/past.ts';
import { remembered } from '../testing/remembered.ts';
import { stateAfterReceiving, stateAfterRestart } from '../testing/what-if.ts';
import { conventionsOf, type RaftConventions } from './conventions.ts';
import { entriesOf, matchIndexOf, nameOf, type RaftState, STAGE } from './state.ts';

export interface StudentStep extends RaftObservation {
  /** What a restart would bring back before and after a step that writes to the disk. */
  readonly written: readonly [was: ObservedServer, is: ObservedServer] | undefined;
}

export class RaftObserver {
  private readonly protocol: Protocol;
  private readonly stage: number;
  /** Found on first use. A trial that spoiled the interpreter before a run began would be blamed on `onStart`. */
  private conventions: RaftConventions | undefined;
  /** Until servers restart, what they hold in memory counts as saved. */
  private readonly restarts: boolean;
  private readonly logs = new WeakMap<object, ObservedLog>();
  private readonly servers = new WeakMap<object, ObservedServer>();

  constructor(protocol: Protocol, stage: number) {
    this.protocol = protocol;
    this.stage = stage;
    this.restarts = stage >= STAGE.crashes;
  }

  observe(step: NodeStep<RaftState>, past: RaftPast): StudentStep | undefined {
    const { at, node, cause, world } = step;
    if (cause === 'crash' || step.after.$mistake) return undefined;
    const after = this.server(step.after, world);
    const isRestart = cause === 'restart';
    const writes = this.restarts && !sameContent(step.before.$disk, step.after.$disk);
    const seen: StudentStep = {
      at,
      node,
      isRestart,
      // Before `onStart`, the documented fields need not hold what is on the disk.
      before: isRestart ? after : this.server(step.before, world),
      after,
      saved: this.restarts ? () => this.saved(world, node) : undefined,
      written: writes ? [this.saved(world, node, step.before), this.saved(world, node)] : undefined,
      received: undefined,
      sent: [],
      seesReplies: false,
    };
    const claim = this.restarts && this.claim(step, seen, past);
    return claim ? { ...seen, sent: [claim] } : seen;
  }

  private server(state: RaftState, world: World): ObservedServer {
    return remembered(this.servers, state, () => {
      const { role, currentTerm, commitIndex, votedFor } = state;
      this.conventions ??= conventionsOf(this.protocol, this.stage);
      const { hasVotedFor, hasMatchIndex } = this.conventions;
      const { ids } = world.setup.cluster;
      return {
        role,
        currentTerm,
        commitIndex,
        // An entry may have other fields, which need not agree between servers.
        log: remembered(this.logs, state.log, () =>
          Log.of(entriesOf(state).map(({ term, command }) => ({ term, command: nameOf(command) }))),
        ),
        members: { voters: ids },
        votedFor: hasVotedFor ? (votedFor ? ids.find((id) => id === votedFor) : null) : undefined,
        matchIndex: hasMatchIndex && role === 'leader' ? matchIndexOf(state) : undefined,
      };
    });
  }

  private saved(world: World, id: NodeId, state = nodeOf(world, id).state as RaftState): ObservedServer {
    return this.server(stateAfterRestart(this.protocol, world, id, state), world);
  }

  /** What others may rely on after this step. */
  private claim(
    { received, sent, world }: NodeStep,
    seen: RaftObservation,
    past: RaftPast,
  ): RaftClaim | undefined {
    const { node, before, after } = seen;
    const term = after.currentTerm;
    // Nothing rests on a candidate's own vote until it wins.
    if (isElected(seen)) return { kind: 'vote', peer: node, term };
    const reply = sent.find(({ to }) => to === received?.from && to !== node);
    if (!reply) return undefined;
    const peer = reply.to;
    if (termRecord(past, term).leader?.id !== peer)
      return newVote(seen) === peer && sent.length === 1 ? { kind: 'vote', peer, term } : undefined;
    if (agreeThrough(before.log, after.log, after.log.length)) return undefined;
    const disk = this.saved(world, node);
    if (disk.currentTerm === term && agreeThrough(disk.log, after.log, after.log.length)) return undefined;
    const index = Math.min(this.countedThrough(reply, world, term), after.log.length);
    return index > 0 ? { kind: 'acknowledgment', peer, term, index } : undefined;
  }

  /** A follower may reply at once and acknowledge later. What its leader would make of the reply tells them apart. */
  private countedThrough(reply: Message, world: World, term: number): number {
    const { up, state } = nodeOf(world, reply.to);
    const was = this.server(state as RaftState, world);
    if (!up || was.role !== 'leader' || was.currentTerm !== term) return 0;
    const is = this.server(stateAfterReceiving(this.protocol, world, reply) as RaftState, world);
    if (is.matchIndex) return is.matchIndex[reply.from] ?? 0;
    const otherCopies = world.nodes.filter(
      (one) =>
        one.id !== reply.from &&
        (!one.up || agreeThrough(this.server(one.state as RaftState, world).log, is.log, is.commitIndex)),
    );
    return is.commitIndex > was.commitIndex && 2 * otherCopies.length < world.nodes.length
      ? is.commitIndex
      : 0;
  }
}
