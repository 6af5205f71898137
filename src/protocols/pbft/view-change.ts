/** View changes, which replace a primary and carry every committed request into the new view. */
import { forget, note, sendSigned, stop } from '../../engine/effect.ts';
import type { Signed } from '../../engine/world.ts';
import { quorum, viewChangeQuorum, weakQuorum } from './quorums.ts';
import {
  all,
  CL,
  collectGarbage,
  isKnown,
  onTimer,
  type Plan,
  primary,
  type Self,
  startViewTimer,
  update,
  viewChangeOf,
  whenEnough,
} from './shared-steps.ts';
import {
  type NewView,
  type Order,
  type PbftBody,
  type ReplicaState,
  StartedView,
  type ViewChange,
} from './state.ts';
import {
  type Defect,
  latestCheckpoint,
  newViewDefect,
  ordersFrom,
  viewChangeDefect,
} from './view-change-checks.ts';

const leaveFor = (c: Self, view: number): Plan => {
  const timed = c.self.timed.filter((request) => isKnown(c, request));
  const next: ReplicaState = {
    ...c.self,
    view,
    active: false,
    orders: [],
    timed,
    failedViews: c.self.failedViews + 1,
  };
  return [
    update(next),
    forget<PbftBody>((said) => said.type === 'ViewChange' && said.view < view),
    sendSigned(all(c), viewChangeOf(next, c.isEnabled('BSW-CARRY'))),
    stop('patience'),
    note('left', { at: view }),
  ];
};

/** Enters a view with its initial PRE-PREPAREs. A lagging replica installs the stable checkpoint. */
const enter = (
  c: Self,
  view: number,
  changes: readonly Signed<ViewChange>[],
  orders: readonly Order[],
): Plan => {
  const proof = latestCheckpoint(changes);
  const self: ReplicaState = { ...c.self, timed: c.self.timed.filter((request) => isKnown(c, request)) };
  const entered: ReplicaState = {
    ...self,
    ...(proof && proof.says.n > self.stable ? collectGarbage(self, proof) : {}),
    view,
    active: true,
    orders,
  };
  return [
    update(entered),
    ...(entered.waiting.length > 0 ? [startViewTimer(c, entered)] : [stop('patience')]),
    note('entered', { at: view }),
  ];
};

const areValid = (c: Self, changes: readonly Signed<ViewChange>[]): boolean =>
  changes.every(({ body }) => viewChangeDefect(c, body) === undefined);

/** Discards the message that the rule is acting on. */
const reject = ({ message, from }: Self, defect: Defect): Plan => [
  forget<PbftBody>((said) => said === message),
  note('refused', { about: from, ...defect }),
];

export const viewChangeRules = {
  // The replica prepares nothing more in the old view, so its VIEW-CHANGE covers every COMMIT that it will
  // ever have sent there.
  'VC.1': onTimer('patience', {
    cite: `${CL} §4.4`,
    then: (c) => leaveFor(c, c.self.view + 1),
  }),

  // One of f + 1 replicas is correct, so the faulty ones cannot force a view change by themselves.
  'VC.2': whenEnough('ViewChange', {
    cite: `${CL} §4.5.2`,
    needed: weakQuorum,
    same: () => 'later',
    when: (c) =>
      c.isEnabled('BSW-JOIN') &&
      c.proof.every(({ by, body }) => by !== c.id && body.view > c.self.view) &&
      areValid(c, c.proof),
    then: (c) => leaveFor(c, Math.min(...c.proof.map(({ body }) => body.view))),
  }),

  'VC.3': whenEnough('ViewChange', {
    cite: `${CL} §4.4`,
    when: (c) => !areValid(c, c.proof),
    then: (c) => reject(c, viewChangeDefect(c, c.message)!),
  }),

  // A committed request is prepared at f + 1 correct replicas, and these 2f + 1 messages include one of them.
  // By induction no later view has prepared another request there, so the certificate with the highest view
  // names it, unless a stable checkpoint covers it. A number without a certificate is not committed, and gets
  // the null request.
  'NV.1': whenEnough('ViewChange', {
    cite: `${CL} §4.4`,
    needed: viewChangeQuorum,
    same: ({ view }) => view,
    when: (c) =>
      !c.self.active &&
      c.message.view === c.self.view &&
      primary(c) === c.id &&
      c.proof.some(({ by }) => by === c.id) &&
      c.proof.every(({ body }) => !body.reminder) &&
      areValid(c, c.proof),
    then: (c) => {
      const { view } = c.self;
      const orders = ordersFrom(c, view, c.proof);
      const message: NewView = { type: 'NewView', view, changes: c.proof, orders };
      return [
        ...enter(c, view, c.proof, orders),
        update({ started: new StartedView(message, latestCheckpoint(c.proof)) }),
        sendSigned(c.peers, message),
      ];
    },
  }),

  // The new primary may be faulty too. The backup therefore checks the signed VIEW-CHANGE messages and
  // repeats the computation of NV.1, so that no primary can drop or replace a committed request.
  'NV.2': whenEnough('NewView', {
    cite: `${CL} §4.4`,
    when: (c) =>
      (c.self.active ? c.message.view > c.self.view : c.message.view >= c.self.view) &&
      newViewDefect(c, c.from, c.message) === undefined,
    then: (c) => {
      const { view, changes, orders } = c.message;
      return [
        ...enter(c, view, changes, orders),
        ...orders.map((order) => sendSigned(all(c), { type: 'Prepare', ...order } as const)),
      ];
    },
  }),

  'NV.3': whenEnough('NewView', {
    cite: `${CL} §4.4`,
    when: (c) => c.message.view >= c.self.view && newViewDefect(c, c.from, c.message) !== undefined,
    then: (c) => reject(c, newViewDefect(c, c.from, c.message)!),
  }),

  // The timer starts only once 2f + 1 replicas have left the old view. Otherwise a replica that timed out
  // alone would run ahead through views that nobody else joins.
  'VC.4': whenEnough('ViewChange', {
    cite: `${CL} §4.5.2`,
    needed: quorum,
    same: () => 'left',
    when: (c) =>
      !c.self.active &&
      !c.isRunning('patience') &&
      c.proof.every(({ body }) => body.view >= c.self.view) &&
      areValid(c, c.proof),
    then: (c) => [startViewTimer(c), note('awaited', { at: c.self.view })],
  }),
};
