/** Client requests at a server: queueing them, and executing the chosen ones. */
import { type Effect, note, send, set } from '../../engine/effect.ts';
import type { Context } from '../../engine/rule.ts';
import type { NodeId } from '../../engine/world.ts';
import type { ClientReply } from '../kit/client.ts';
import { execution } from '../kit/machine.ts';
import { executedNote } from '../kit/service.ts';
import { onCommand, onMessage, type Plan, PMS, PSB, type Self, whenever } from './shared-steps.ts';
import { type Entry, isSameValue, knows, type PaxosBody, type ServerState } from './state.ts';

/** The slot to execute next, if what it holds is known to be chosen. */
function executable(c: Self, self: ServerState): number | undefined {
  const next = self.executed + 1;
  if (knows(self, next)) return next;
  return c.isEnabled('PSW-ORDER') ? undefined : self.chosenAfterGap.find((slot) => slot > self.executed);
}

/** The most slots executed in one firing. */
const MAX_BATCH = 1_000;

/** Executes the chosen slots in order. */
function executions(c: Self): Plan {
  const plan: Effect<ServerState, PaxosBody>[] = [];
  let { self } = c;
  for (let n = 0; n < MAX_BATCH; n++) {
    const slot = executable(c, self);
    if (slot === undefined) break;
    const { entry } = self.log.at(slot)!;
    const { patch, response, fresh } = execution(entry, self, c.isEnabled('PSW-DEDUP'));
    self = { ...self, ...patch, executed: slot };
    plan.push(executedNote(slot, entry, fresh));
    if (self.role === 'leader' && entry.client !== undefined)
      plan.push(send(entry.client, replyOk(c.id, entry.seq!, response)));
  }
  const { machine, sessions, executed } = self;
  return [set<ServerState>({ machine, sessions, executed }), ...plan];
}

export const executeRules = {
  // All servers learn the same value in each slot and execute the slots in order, without skipping a gap, so
  // they pass through the same states. A retried request can be chosen twice; all of them skip the second
  // copy.
  'SM.1': whenever({
    cite: `${PMS}, §3`,
    when: (c) => executable(c, c.self) !== undefined,
    then: executions,
  }),
};

const replyOk = (leader: NodeId, seq: number, response: string): ClientReply => ({
  type: 'ClientReply',
  seq,
  status: 'ok',
  response,
  leaderHint: leader,
});

/** Puts a command at the end of the leader's queue. */
function queued(self: ServerState, entry: Entry): Plan {
  const leading = self.leading!;
  return [set<ServerState>({ leading: { ...leading, queue: leading.queue.concat(entry) } })];
}

/** Whether this leader has already queued, inherited or proposed the request. */
function isInProgress(self: ServerState, entry: Entry): boolean {
  const { queue, forced } = self.leading!;
  return (
    queue.some((other) => isSameValue(other, entry)) ||
    self.tallies.some((tally) => tally.ballot === self.ballot && isSameValue(tally.entry, entry)) ||
    Object.entries(forced).some(
      ([slot, cell]) => !knows(self, Number(slot)) && isSameValue(cell.entry, entry),
    )
  );
}

const entryOf = (
  c: Context<ServerState, PaxosBody, Extract<PaxosBody, { type: 'ClientRequest' }>>,
): Entry => ({
  command: c.message.command,
  client: c.from,
  seq: c.message.seq,
  since: c.self.ballot,
});

export const requestRules = {
  // A retry of an executed request gets the stored result.
  'CL.4': onMessage('ClientRequest', {
    cite: `${PSB}, Last_Executed`,
    when: (c) =>
      c.self.role === 'leader' &&
      (c.self.sessions[c.from]?.seq ?? 0) >= c.message.seq &&
      c.isEnabled('PSW-DEDUP'),
    then: ({ self, message, from, id }) => [
      send(from, replyOk(id, message.seq, self.sessions[from]!.response)),
      note('answered again', { about: from }),
    ],
  }),

  'CL.4w': onMessage('ClientRequest', {
    cite: `${PSB}, Last_Enqueued`,
    when: (c) => c.self.role === 'leader' && c.isEnabled('PSW-DEDUP') && isInProgress(c.self, entryOf(c)),
    then: () => [note('ignored', { because: 'under way' })],
  }),

  'CL.5': onMessage('ClientRequest', {
    cite: `${PMS}, §3`,
    when: ({ self }) => self.role === 'leader',
    then: (c) => queued(c.self, entryOf(c)),
  }),

  'CL.1s': onMessage('ClientRequest', {
    cite: `${PMS}, §3`,
    then: ({ self, message, from }) => [
      send(from, {
        type: 'ClientReply',
        seq: message.seq,
        status: 'not leader',
        response: '',
        leaderHint: self.leader,
      }),
      note('refused', { about: from, because: 'not leader' }),
    ],
  }),

  'CL.5h': onCommand({
    cite: `${PMS}, §3`,
    when: ({ self }) => self.role === 'leader',
    then: (c) => queued(c.self, { command: c.command, since: c.self.ballot }),
  }),

  'CL.1h': onCommand({
    cite: `${PMS}, §3`,
    then: ({ self }) => [
      note('refused', { because: 'not leader', ...(self.leader && { about: self.leader }) }),
    ],
  }),
};
