/** The steps that make a read linearizable although it bypasses the log. A running lease rests on clocks, and is trusted. */
import type { CitedStep } from '../../../engine/lemma.ts';
import { type NodeId, nodeOf } from '../../../engine/world.ts';
import { answerTo } from '../../kit/machine.ts';
import { allMembers } from '../configuration.ts';
import { ofShortSets, hasMajorities } from './majority.ts';
import { type ServerState, termAt } from '../state.ts';
import type { RaftStep } from './observe.ts';
import type { BegunRead, ServiceLemmas, ServicePast } from './service-past.ts';
import { only } from './wording.ts';

const CITE = 'Dissertation 6.4';
const REPLIES = ['AppendEntriesReply', 'InstallSnapshotReply'] as const;

/** The read that the step answers, or gives to a follower to answer, and the index as of which. */
function servedIn(
  { sent, before, after }: RaftStep,
  { reads }: ServicePast,
): { readonly read: BegunRead; readonly index: number; readonly response?: string } | undefined {
  const { to, body } = sent[0] ?? {};
  const find = (client: NodeId, seq: number): BegunRead | undefined =>
    reads.find((one) => one.client === client && one.seq === seq);
  if (body?.type === 'ReadIndexReply') {
    const read = find(body.client, body.seq);
    return read && { read, index: body.index };
  }
  if (body?.type !== 'ClientReply' || body.status !== 'ok' || after.lastApplied > before.lastApplied)
    return undefined;
  const read = find(to!, body.seq);
  // A read that went through the log may be answered again from its session.
  return read && (after.sessions[to!]?.seq ?? 0) < read.seq
    ? { read, index: after.lastApplied, response: body.response }
    : undefined;
}

const beginning = ({ at, client, command }: BegunRead): readonly CitedStep[] => [
  { at, says: `${client} sends the read ${command}` },
];

export const readLemmas: ServiceLemmas = {
  'round-is-of-term': {
    name: 'A heartbeat confirms its own term',
    says: 'A round of heartbeats counts only in the term in which it was sent.',
    cite: CITE,
    violation({ node, before, after, received, sent }) {
      const incoming = received?.body as { term?: number; round?: number } | undefined;
      const isCurrent = incoming?.term === after.currentTerm;
      const reply = sent[0]?.body;
      if (
        (reply?.type === REPLIES[0] || reply?.type === REPLIES[1]) &&
        reply.round !== undefined &&
        !isCurrent
      )
        return `${node} confirms round ${reply.round} for term ${reply.term}, but that round was sent in term ${incoming?.term}.`;
      const { heard } = after.whileLeader;
      const known = before.role === 'leader' ? before.whileLeader.heard : {};
      if (after.role !== 'leader' || heard === known) return undefined;
      const peer = Object.keys(heard).find(
        (id) =>
          heard[id]! > (known[id] ?? 0) &&
          !(isCurrent && received!.from === id && heard[id]! <= (incoming.round ?? 0)),
      );
      return (
        peer &&
        `${node} takes ${peer} to have answered round ${heard[peer]} of term ${after.currentTerm}, but has no such reply.`
      );
    },
  },

  'read-index-is-current': {
    name: 'A read index is current',
    says: 'A read index comes from a leader that has committed an entry of its term, and awaits confirmation only in that term.',
    cite: CITE,
    violation({ node, before, after, receivedBy }) {
      if (after.reads === before.reads && after.currentTerm === before.currentTerm) return undefined;
      for (const { client, seq, index } of after.reads) {
        if (index === null) continue;
        if (
          after.role === 'leader' &&
          termAt(after.log, Math.max(index, after.log.base)) === after.currentTerm
        )
          continue;
        const given = receivedBy(node, 'ReadIndexReply').find(
          ({ body }) => body.client === client && body.seq === seq && body.index <= index,
        );
        if (given) continue;
        const why =
          after.role === 'leader'
            ? `that covers no entry of its term ${after.currentTerm}, so earlier leaders may have committed more`
            : 'it is not the leader, and no leader has confirmed that index for this read';
        return {
          says: `${node} holds the read index ${index} for request ${seq} of ${client}, but ${why}.`,
          index,
        };
      }
      return undefined;
    },
  },

  'read-is-confirmed': {
    name: 'A read is confirmed',
    says: 'A read is served only after a majority has answered the leader since the read began.',
    cite: CITE,
    violation(step, is) {
      const { node, after, world, receivedBy } = step;
      const read = servedIn(step, is)?.read;
      if (!read) return undefined;
      // Timers are seen after the whole event, in which a leader may also have stepped down.
      const { timers, state } = nodeOf(world, node);
      const mayHaveLease = timers.lease !== undefined || (state as ServerState).role !== 'leader';
      if (world.setup.options.lease !== 0 && after.role === 'leader' && mayHaveLease) return undefined;
      const { client, seq, time } = read;
      if (receivedBy(node, 'ReadIndexReply').find(({ body }) => body.client === client && body.seq === seq))
        return undefined;
      const hasAnswered = (id: NodeId): boolean =>
        id === node ||
        REPLIES.some((type) =>
          receivedBy(node, type).find(
            ({ from, sentAt, body }) => from === id && sentAt >= time && body.term === after.currentTerm,
          ),
        );
      if (hasMajorities(after.members, hasAnswered)) return undefined;
      const sets = ofShortSets(after.members, node, hasAnswered);
      return {
        says: `${node} serves the read of ${client}, but a newer leader may exist: since the read began, term ${after.currentTerm} was confirmed by ${only(allMembers(after.members).filter(hasAnswered))}${sets && `, which is no majority${sets}`}.`,
        evidence: beginning(read),
      };
    },
  },

  'read-covers-commits': {
    name: 'A read covers earlier commits',
    says: 'A read returns the applied state, which includes every entry that was committed before the read began.',
    cite: CITE,
    violation(step, is) {
      const served = servedIn(step, is);
      if (!served) return undefined;
      const { read, index, response } = served;
      const serves = `${step.node} serves the read of ${read.client}`;
      const value = answerTo(read.command, step.after.machine);
      if ((response ?? value) !== value)
        return `${serves} with “${response}”, but its applied state says “${value}”.`;
      if (index >= read.committed) return undefined;
      return {
        says: `${serves} as of index ${index}, but entry ${read.committed} was committed before the read began.`,
        evidence: beginning(read),
        index: read.committed,
      };
    },
  },
};
