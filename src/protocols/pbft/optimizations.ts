/**
 * PBFT's tentative execution and read-only optimizations. Replicas reply before commit, so the client needs
 * 2f + 1 matching replies instead of f + 1.
 */
import { type Effect, forget, note, sendSigned, set, start } from '../../engine/effect.ts';
import type { Context } from '../../engine/rule.ts';
import { answered, ask, type ClientState } from '../kit/client.ts';
import { answerTo, execution, isQuery } from '../kit/machine.ts';
import { bareRulesFor } from '../kit/rule-text.ts';
import { assumedFaults, primaryOf } from './quorums.ts';
import { CL, isSuperseded } from './shared-steps.ts';
import type { Order, PbftBody, ReplicaState } from './state.ts';

const ofReplicas = bareRulesFor<ReplicaState, PbftBody>();

/**
 * The request that may execute tentatively: it is prepared in this view, and all earlier ones are executed.
 */
const nextTentative = ({ self, options }: Context<ReplicaState, PbftBody>): Order | undefined => {
  const next = self.executed + 1;
  return options.answers === 'prepare' && self.active && self.tentative?.n !== next
    ? self.prepared.find(({ says: { n, view } }) => n === next && view === self.view)?.says
    : undefined;
};

/** The null request has no command to note. */
const orderNote = (what: string, { n, request }: Order): Effect<never, never> =>
  note(what, { at: n, ...(!request.noop && { because: request.command }) });

/** The rules of a replica. */
export const earlyReplyRules = {
  // A prepared request can still be lost in a view change, so this execution changes no state that EA.2
  // cannot undo.
  'EA.1': ofReplicas.whenever({
    cite: `${CL} §5.1`,
    when: (c) => nextTentative(c) !== undefined,
    then: (c) => {
      const { view, n, request } = nextTentative(c)!;
      const { client, seq } = request;
      const { response, fresh } = execution(request, c.self, c.isEnabled('BSW-ONCE'));
      return [
        set<ReplicaState>({ tentative: { view, n, request } }),
        orderNote(fresh ? 'tentative' : 'duplicate', { view, n, request }),
        ...(client === undefined || isSuperseded(c, request)
          ? []
          : [sendSigned([client], { type: 'EarlyReply', seq: seq!, response, view } as const)]),
      ];
    },
  }),

  'EA.2': ofReplicas.whenever({
    cite: `${CL} §5.1`,
    when: ({ self: { tentative, executed, active, view } }) =>
      tentative !== null && tentative.n > executed && (!active || tentative.view !== view),
    then: ({ self }) => [set<ReplicaState>({ tentative: null }), orderNote('undone', self.tentative!)],
  }),

  'EA.3': ofReplicas.whenEnough('Read', {
    cite: `${CL} §5.1`,
    // An acknowledged write may be executed at only one correct replica, but f + 1 have prepared it. Making
    // those wait leaves too few for a stale quorum.
    when: (c) =>
      !c.isEnabled('BSW-FIRST') || c.self.prepared.every(({ says: { n } }) => n <= c.self.executed),
    then: (c) => {
      const { client, seq, command } = c.message;
      const response = answerTo(command, c.self.machine);
      return [
        forget<PbftBody>((said) => said.type === 'Read' && said.client === client && said.seq <= seq),
        sendSigned([client], { type: 'EarlyReply', seq, response, view: c.self.view }),
        note('read', { about: client, seq }),
      ];
    },
  }),
};

const ofClients = bareRulesFor<ClientState, PbftBody>();

/** The recipient recorded for a read-only request, which goes to all replicas. */
export const EVERYBODY = 'everybody';

/** The rules of a client. */
export const earlyClientRules = {
  // Of 2f + 1 tentative replies in one view, f + 1 come from correct replicas that have prepared the request.
  // That is the condition under which every later view keeps it (CM.3).
  'CL.2e': ofClients.whenEnough('EarlyReply', {
    cite: `${CL} §5.1`,
    needed: (c) => {
      const size = c.idsOf('server').length;
      const f = assumedFaults(c, size);
      return c.isEnabled('BSW-EARLY') ? size - f : f + 1;
    },
    when: ({ self, message }) => self.pending?.seq === message.seq,
    then: (c) => {
      const { seq, response, view } = c.message;
      return [
        ...answered(c.self, { seq, response, leaderHint: primaryOf(view, c.idsOf('server')) }),
        forget<PbftBody>((said) => 'seq' in said && said.seq <= seq),
      ];
    },
  }),

  'CL.0r': ofClients.whenever({
    cite: `${CL} §5.1`,
    when: ({ self: { pending, queue }, options }) =>
      options.reads === 'at once' && pending === null && queue[0]?.to === null && isQuery(queue[0].command),
    then: (c) => {
      const { queue, nextSeq: seq } = c.self;
      const { command } = queue[0]!;
      return [
        set<ClientState>({
          queue: queue.slice(1),
          nextSeq: seq + 1,
          pending: { seq, command, to: EVERYBODY },
        }),
        sendSigned(c.idsOf('server'), { type: 'Read', client: c.id, seq, command }),
        start('retry'),
      ];
    },
  }),

  'CL.3r': ofClients.onTimer('retry', {
    cite: `${CL} §5.1`,
    when: ({ self }) => self.pending?.to === EVERYBODY,
    then: (c) => {
      const { nextSeq: seq, pending, leaderHint } = c.self;
      return [
        set<ClientState>({ nextSeq: seq + 1 }),
        ...ask({ seq, command: pending!.command, to: leaderHint ?? c.idsOf('server')[0]! }),
      ];
    },
  }),
};
