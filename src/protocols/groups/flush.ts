/** The view change: a coordinator proposes a view, collects what its members have delivered, and installs it. */
import { forget, note, send, sendSigned } from '../../engine/effect.ts';
import type { NodeId } from '../../engine/world.ts';
import {
  ADDED,
  HORUS,
  onMessage,
  type Plan,
  type Self,
  update,
  whenEnough,
  whenever,
  withAll,
  without,
} from './context.ts';
import { install } from './install.ts';
import { isAmong } from './multicast.ts';
import { type GroupBody, idOf, latestOf, type MemberState, type View, type ViewChange } from './state.ts';

/** The first member of the view that this process does not suspect. */
export const coordinatorOf = ({ view, suspects }: MemberState): NodeId | undefined =>
  view.members.find((id) => !suspects.includes(id));

/** A coordinator installs its view first, so a new proposal shows that its earlier ones after view `installed` have failed. */
const stillPossible = ({ accepted }: MemberState, coordinator: NodeId, installed: number): readonly View[] =>
  accepted.filter(({ by, n }) => by !== coordinator || n <= installed);

/**
 * A view that may be the primary one, and of which `members` are not a majority. Any two successors of a view share a member,
 * which checks the second against the first; so the installed views form one chain.
 */
export function viewWithoutMajority(
  c: Self,
  members: readonly NodeId[],
  coordinator = c.id,
  installed = c.self.installed.n,
): View | undefined {
  if (!c.isEnabled('RSW-PRIMARY')) return undefined;
  return [c.self.installed, ...stillPossible(c.self, coordinator, installed)].find(
    (view) => view.n >= installed && without(view.members, members).length * 2 >= view.members.length,
  );
}

/** The membership that this process should propose now, if any. */
function wantedMembers(c: Self): readonly NodeId[] | undefined {
  const { view, suspects, joining, next, closed, stalled } = c.self;
  if (coordinatorOf(c.self) !== c.id) return undefined;
  const trusted = without(withAll(view.members, joining), suspects);
  // A restarted member is normally removed first and admitted later, but it may be needed for a majority.
  const members = stalled || viewWithoutMajority(c, trusted) ? withAll(trusted, joining) : trusted;
  const isUnchanged =
    !closed && view.members.every((id) => !suspects.includes(id)) && members.length === view.members.length;
  return isUnchanged || next?.members.join() === members.join() ? undefined : members;
}

const report = ({ view, begun, said }: MemberState, next: View): Plan[number] =>
  sendSigned<GroupBody>([next.by], { type: 'FlushOK', next: idOf(next), view, begun, said });

const accept = (self: MemberState, next: View, installed: number): Plan => [
  update({ closed: true, accepted: [...stillPossible(self, next.by, installed), next] }),
  report(self, next),
];

export function propose({ self, id }: Self, members: readonly NodeId[]): Plan {
  const next: View = { n: Math.max(latestOf(self).n, self.highest) + 1, by: id, members };
  const installed = self.installed.n;
  return [
    update({ next }),
    ...accept(self, next, installed),
    ...without(members, [id]).map((to) => send(to, { type: 'Flush', next, installed } as const)),
    note('proposed', { at: next.n, because: members.join(' ') }),
  ];
}

function installing({ self, id }: Self, change: ViewChange, before: ViewChange | null): Plan {
  const after = install(self, id, change, before);
  const events = after.log
    .slice(self.log.length)
    .map(({ view, text, isView }) =>
      isView
        ? note('installed', { at: view.n, because: view.members.join(' ') })
        : note('delivered', { because: text }),
    );
  return [update(after), forget<GroupBody>(() => true), ...events];
}

export const flushRules = {
  'G.6': whenever({
    cite: `${HORUS}: flush`,
    when: (c) => {
      const members = wantedMembers(c);
      return members !== undefined && !viewWithoutMajority(c, members);
    },
    then: (c) => propose(c, wantedMembers(c)!),
  }),

  // Without a majority the coordinator blocks, because the other members may be forming a view.
  'G.6n': whenever({
    cite: `${HORUS}: primary partition`,
    when: (c) => !c.self.closed && wantedMembers(c) !== undefined,
    then: () => [update({ closed: true })],
  }),

  // A repeated Flush: the answer may have been lost.
  'G.7d': onMessage('Flush', {
    cite: ADDED,
    when: ({ self, message }) => self.accepted.length > 0 && idOf(latestOf(self)) === idOf(message.next),
    then: ({ self, message }) => [report(self, message.next)],
  }),

  // The member blocks before it reports, so its report stays complete for the old view.
  'G.7': onMessage('Flush', {
    cite: `${HORUS}: flush`,
    when: (c) => {
      const { next, installed } = c.message;
      return next.n > latestOf(c.self).n && !viewWithoutMajority(c, next.members, next.by, installed);
    },
    then: ({ self, message: { next, installed } }) => [
      update({
        next: null,
        suspects: withAll(without(self.suspects, [next.by]), without(self.view.members, next.members)),
      }),
      ...accept(self, next, installed),
    ],
  }),

  'G.7n': onMessage('Flush', {
    cite: ADDED,
    then: (c) => {
      const { next, installed } = c.message;
      const isOld = next.n <= latestOf(c.self).n;
      const { n, by } = isOld ? latestOf(c.self) : viewWithoutMajority(c, next.members, next.by, installed)!;
      return [note(isOld ? 'outdated' : 'minority', { at: n, about: by })];
    },
  }),

  // The union of the reports goes out with the view, so all survivors deliver the same multicasts in the old
  // one.
  'G.8': whenEnough('FlushOK', {
    cite: `${HORUS}: flush`,
    needed: ({ self }) => self.next?.members.length ?? 1,
    same: ({ next }) => next,
    when: ({ self, message }) => self.next !== null && idOf(self.next) === message.next,
    then: (c) => {
      const view = c.self.next!;
      const reports = c.proof
        .toSorted((a, b) => view.members.indexOf(a.by) - view.members.indexOf(b.by))
        .map(({ body }) => body);
      // The coordinator itself may have missed the latest view.
      const newest = reports.reduce((a, b) => (b.view.n > a.view.n ? b : a));
      const prior = idOf(newest.view);
      const union = reports
        .flatMap(({ said }) => said)
        .filter((one, i, all) => one.view === prior && !isAmong(all.slice(0, i), one));
      const change: ViewChange = { view, prior, said: c.isEnabled('RSW-FLUSH') ? union : [] };
      return [
        ...installing(c, change, newest.begun),
        ...without(view.members, [c.id]).map((to) =>
          send(to, { type: 'NewView', before: newest.begun, ...change } as const),
        ),
      ];
    },
  }),

  'G.9': onMessage('NewView', {
    cite: `${HORUS}: flush`,
    when: ({ self, message }) => message.view.n > self.installed.n,
    then: (c) => {
      const { view, prior, said, before } = c.message;
      return installing(c, { view, prior, said }, before);
    },
  }),
};
