/** The safety and liveness properties of process groups, and the history that they need. */
import type { History, Property, Sometimes } from '../../engine/property.ts';
import { listInWords } from '../../engine/words.ts';
import type { Node, NodeId, World } from '../../engine/world.ts';
import { changedNode, propertyOf } from '../kit/judging.ts';
import { BIRMAN as cite } from './context.ts';
import { isAmong, unordered } from './multicast.ts';
import { idOf, type LogEntry, type MemberState, NO_VIEW, type View } from './state.ts';

export type Member = Node<MemberState>;
export const membersOf = ({ nodes }: World): readonly Member[] => nodes as readonly Member[];

/** The multicasts delivered before each transition between two views, and the first view installed with each number. */
interface GroupHistory {
  readonly steps: Readonly<Record<string, string>>;
  readonly views: Readonly<Record<number, View>>;
  /** With total order: the longest delivery sequence seen in each view. */
  readonly orders: Readonly<Record<string, readonly string[]>>;
}

/** The multicasts delivered in a view, in order. */
const deliveredIn = (log: readonly LogEntry[], id: string): readonly string[] =>
  log.flatMap(({ view, text, isView }) => (isView || idOf(view) !== id ? [] : [text]));

/**
 * A member's view transitions, each with the multicasts delivered before it. Being outside the group is not a
 * view.
 */
const stepsOf = (log: readonly LogEntry[]): readonly (readonly [step: string, heard: string])[] => {
  const views = log.flatMap(({ view, isView }) => (isView ? [idOf(view)] : []));
  return views
    .slice(1)
    .map((id, i) => [`${views[i]} ${id}`, deliveredIn(log, views[i]!).toSorted().join(', ')] as const)
    .filter(([step]) => !step.split(' ').includes(idOf(NO_VIEW)));
};

/** The member whose log grew in this step, and its new lines. */
export function newLogEntries(
  event: Parameters<typeof changedNode>[0],
): { readonly is: Member; readonly lines: readonly LogEntry[] } | undefined {
  const { was, is } = (changedNode(event) ?? {}) as { readonly was?: Member; readonly is?: Member };
  return is && is.state.log.length > was!.state.log.length
    ? { is, lines: is.state.log.slice(was!.state.log.length) }
    : undefined;
}

export const history: History<GroupHistory> = {
  start: ({ after }) => ({ steps: {}, views: { 1: membersOf(after)[0]!.state.installed }, orders: {} }),
  next(past, event) {
    const change = newLogEntries(event);
    if (!change) return past;
    const { log } = change.is.state;
    let { steps, views, orders } = past;
    for (const [step, heard] of stepsOf(log)) if (!(step in steps)) steps = { ...steps, [step]: heard };
    for (const { view } of change.lines) {
      const id = idOf(view);
      if (view.n > 0 && !(view.n in views)) views = { ...views, [view.n]: view };
      const heard = deliveredIn(log, id);
      if (heard.length > (orders[id]?.length ?? 0)) orders = { ...orders, [id]: heard };
    }
    return { steps, views, orders };
  },
};

export const properties: Readonly<Record<string, Property<GroupHistory>>> = {
  VSYNC: propertyOf<GroupHistory>(
    'VSYNC',
    {
      name: 'Virtual synchrony',
      cite,
      says: 'Members that move from one view to the next together have delivered the same multicasts in the old view.',
    },
    (event, { steps }) => {
      const change = newLogEntries(event);
      for (const [step, heard] of change ? stepsOf(change.is.state.log) : [])
        if (steps[step] !== heard)
          return {
            says: `${change!.is.id} delivered ${heard || 'nothing'} before its new view, but others delivered ${steps[step] === '' ? 'nothing' : steps[step]}.`,
            nodes: [change!.is.id],
          };
      return undefined;
    },
  ),
  SENDVIEW: propertyOf<GroupHistory>(
    'SENDVIEW',
    {
      name: 'Sending view delivery',
      cite,
      says: 'A multicast is delivered only in the view in which it was sent.',
    },
    ({ fired, message }) => {
      const late = fired.find(({ notes }) => notes.some(({ because }) => because === 'heard'));
      return (
        late && {
          says: `${late.node} delivers a multicast from ${message?.from} in a later view.`,
          nodes: [late.node],
        }
      );
    },
  ),
  PRIMARY: propertyOf<GroupHistory>(
    'PRIMARY',
    {
      name: 'Primary partition',
      cite,
      says: 'The installed views form one sequence: each number is used once, and consecutive views share a member.',
    },
    (event, { views }) => {
      const change = newLogEntries(event);
      for (const { view, isView } of change?.lines ?? []) {
        if (!isView || view.n === 0) continue;
        const all = Object.values(views);
        const neighbours = [all.findLast(({ n }) => n < view.n), all.find(({ n }) => n > view.n)];
        const rival =
          idOf(views[view.n]!) === idOf(view)
            ? neighbours.find((other) => other?.members.every((id) => !view.members.includes(id)))
            : views[view.n];
        if (rival)
          return {
            says: `${change!.is.id} installs view ${view.n} with ${listInWords(view.members)}, but there is also a view ${rival.n} with ${listInWords(rival.members)}.`,
            nodes: view.members,
          };
      }
      return undefined;
    },
  ),
  TOTAL: propertyOf<GroupHistory>(
    'TOTAL',
    {
      name: 'Total order',
      cite,
      says: 'Members deliver multicasts in the same order.',
      open: ({ setup }) => (setup.options.order === 'total' ? undefined : 'not required'),
      appliesWhen: {
        says: 'the order option is total',
        test: ({ after }) => after.setup.options.order === 'total',
      },
    },
    (event, _, { orders }) => {
      const change = event.after.setup.options.order === 'total' ? newLogEntries(event) : undefined;
      if (!change) return undefined;
      const { id, state } = change.is;
      for (const { view } of change.lines) {
        const order = orders[idOf(view)] ?? [];
        const heard = deliveredIn(state.log, idOf(view));
        const at = heard.findIndex((text, i) => i < order.length && order[i] !== text);
        if (at >= 0)
          return {
            says: `${id} delivers ${heard[at]} where another member delivered ${order[at]}.`,
            nodes: [id],
          };
      }
      return undefined;
    },
  ),
};

const someMember =
  (test: (member: Member) => boolean) =>
  (world: World): boolean =>
    membersOf(world).some(test);

export const sometimes: Readonly<Record<string, Sometimes>> = {
  delivered: {
    says: 'a multicast reaches another member',
    test: someMember(({ id, state }) => state.said.some(({ by }) => by !== id)),
  },
  viewChange: { says: 'a new view is installed', test: someMember(({ state }) => state.view.n > 1) },
  rejoined: {
    says: 'a process rejoins the group',
    test: someMember(({ state: { view, log } }) => view.n > 0 && log.some((branch) => branch.view.n === 0)),
  },
};

/** The running processes that are blocked, behind the latest view, or missing a multicast. */
export function waiting(world: World): readonly NodeId[] {
  const running = membersOf(world).filter(({ up }) => up);
  const isBehind = (one: MemberState, other: MemberState): boolean =>
    one.view.n < other.view.n ||
    (one.view.n === other.view.n && other.said.some((said) => !isAmong(one.said, said)));
  return running
    .filter(
      ({ id, state }) =>
        state.closed ||
        unordered(state, id).length > 0 ||
        running.some((other) => isBehind(state, other.state)),
    )
    .map(({ id }) => id);
}
