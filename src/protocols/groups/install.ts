/** How the state of a member changes when it installs a view or leaves the group. */
import type { NodeId } from '../../engine/world.ts';
import { without } from './context.ts';
import { deliver, isRelevant, unordered } from './multicast.ts';
import { idOf, type MemberState, NO_VIEW, type ViewChange } from './state.ts';

const PER_VIEW = { said: [], suspects: [], next: null, stalled: false, missing: {}, submitted: [] } as const;

export const outside = (self: MemberState): MemberState => ({
  ...self,
  ...PER_VIEW,
  view: NO_VIEW,
  log: [...self.log, { view: NO_VIEW, text: 'outside', isView: true }],
  begun: null,
  joining: [],
  unsent: [],
  closed: true,
});

function enter(self: MemberState, id: NodeId, change: ViewChange): MemberState {
  const { view, prior, said } = change;
  // Only the flushed multicasts are delivered, never the hold-back queue. A process from any other view enters as a new member.
  const old = idOf(self.view) === prior ? deliver(self, said) : self.view.n === 0 ? self : outside(self);
  const accepted = self.accepted.filter(({ n }) => n > view.n);
  const entered: MemberState = {
    ...old,
    ...PER_VIEW,
    view,
    installed: view,
    accepted,
    begun: change,
    log: [...old.log, { view, text: view.members.join(' '), isView: true }],
    // If it has already answered a later Flush, it must deliver nothing more.
    closed: accepted.length > 0,
    joining: without(old.joining, [...view.members, ...old.suspects]),
    alive: view.members,
    unsent: [...unordered(old, id).map(({ text }) => text), ...old.unsent],
  };
  const holdBackQueue = old.holdBackQueue.filter((one) => isRelevant(entered, one.view));
  const requests = old.requests.filter((one) => isRelevant(entered, one.view));
  return deliver({ ...entered, holdBackQueue, requests }, entered.closed ? [] : holdBackQueue);
}

/** Installs a view, and first the one `before` it if this member missed that. */
export function install(
  self: MemberState,
  id: NodeId,
  change: ViewChange,
  before: ViewChange | null,
): MemberState {
  const hasMissed = self.view.n > 0 && before?.prior === idOf(self.view) && before.view.members.includes(id);
  return enter(hasMissed ? enter(self, id, before) : self, id, change);
}
