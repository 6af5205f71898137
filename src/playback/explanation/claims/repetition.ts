/** Claims about what a run without a result keeps doing. Their moment is the end of its forecast, and repeats count from moment `since`. */
import { messagesUpTo } from '../../../simulator/timeline/messages.ts';
import { isActive } from '../../../engine/node-faults.ts';
import { displayName } from '../../../engine/view-model.ts';
import { withVerb } from '../../../engine/words.ts';
import { type NodeId, nodeOf } from '../../../engine/world.ts';
import { type Forecast, waitingIn } from '../analysis/forecast.ts';
import { claimKind } from './claim.ts';

interface Repeating {
  readonly forecast: Forecast;
  readonly since: number;
}

/** The nodes whose timers raise their epoch at least twice in the second half of a forecast. */
export const keepsRising = claimKind(
  'keeps rising',
  ({ protocol: { facts }, branch: { moments }, index }, { forecast, since }: Repeating) => {
    const raises = moments.slice(since + 1, index + 1).flatMap(({ action, world, index: at }) => {
      // A Byzantine node's timeouts may never reach the others.
      if (action!.kind !== 'fire' || action.node in world.byzantine) return [];
      const [was = 0, is = 0] = [moments[at - 1]!.world, world].map(
        (one) => facts.node(nodeOf(one, action.node), one).epoch,
      );
      return is > was ? { node: action.node, at } : [];
    });
    const timesOf = (id: NodeId): readonly number[] =>
      raises.flatMap(({ node, at }) => (node === id ? at : []));
    const nodes = [...new Set(raises.map(({ node }) => node))]
      .filter((id) => (timesOf(id).at(-2) ?? 0) > (forecast.from + index) >> 1)
      .sort();
    return nodes.length > 0 && { nodes, until: Math.max(...nodes.map((id) => timesOf(id)[1]!)) };
  },
  ({ nodes }, { protocol }) =>
    `${withVerb(nodes, 'keeps', 'keep')} timing out and starting a higher ${protocol.epoch}.`,
);

/** A node that gets no result sends the same type of message at two or more timeouts. */
export const keepsAsking = claimKind(
  'keeps asking',
  ({ protocol, branch, index }, { forecast: { unserved: waiting }, since }: Repeating) => {
    const onTimeouts = messagesUpTo(branch, index).filter(({ sent }) => sent.action?.kind === 'fire');
    // What a node also sends while it waits for nothing, such as a heartbeat, is no request.
    const routine = new Set(
      onTimeouts.flatMap(({ message: { from, body }, sent }) =>
        waitingIn(protocol, sent.world).includes(from) ? [] : body.type,
      ),
    );
    const retries = onTimeouts.filter(
      ({ message, sent }) =>
        sent.index > since && waiting.includes(message.from) && !routine.has(message.body.type),
    );
    const last = retries.at(-1);
    const alike = retries.filter(
      ({ message }) => message.from === last!.message.from && message.body.type === last!.message.body.type,
    );
    const second = alike.find(({ sent }) => sent !== alike[0]!.sent);
    return second && { node: second.message.from, type: second.message.body.type, until: second.sent.index };
  },
  ({ node, type }, { protocol }) => `${node} keeps sending ${displayName(protocol, type)} messages.`,
);

export const givesUp = claimKind(
  'gives up',
  ({ protocol, world, index }) => {
    const nodes = world.nodes
      .filter(
        (node) =>
          isActive(node) &&
          !(node.id in world.byzantine) &&
          protocol.facts.node(node, world).isElecting &&
          Object.keys(node.timers).length === 0,
      )
      .map(({ id }) => id);
    return nodes.length > 0 && { nodes, until: index };
  },
  ({ nodes }, { protocol }) =>
    `${withVerb(nodes, 'is', 'are')} stuck in the change to a new ${protocol.epoch}, and no timer is running that would make ${nodes.length > 1 ? 'them' : 'it'} try again.`,
);
