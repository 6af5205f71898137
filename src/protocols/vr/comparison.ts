/** How the messages of Viewstamped Replication are compared with the end of a backup's log. */
import type { LogComparison, RunEvent, ValueDisplay } from '../../engine/view-model.ts';
import { type Body, type Message, nodeOf, type World } from '../../engine/world.ts';
import type { ReplicaState, VrBody } from './state.ts';

/** Whether a Prepare is the next in order. `is` is the backup afterwards, because the checks may be switched off. */
function orderCheck(view: number, n: number, was: ReplicaState, is: ReplicaState): ValueDisplay {
  const { length } = was.log;
  const isAppended = is.log.length > length;
  const fault =
    view !== was.view
      ? `in view ${was.view}, not ${view}`
      : was.status !== 'normal'
        ? `status ${was.status}`
        : n > length + 1
          ? `no entry ${n - 1}`
          : undefined;
  if (fault !== undefined) return { text: isAppended ? `${fault}, but accepted` : fault, tone: 'bad' };
  if (isAppended) return { text: 'next in order', tone: 'ok' };
  return { text: n <= length ? `already has entry ${n}` : 'ignored', tone: 'plain' };
}

export function comparison(
  message: Message<Body>,
  world: World,
  delivery?: RunEvent,
): LogComparison | undefined {
  const { to, body } = message as Message<VrBody>;
  const was = nodeOf(world, to).state as ReplicaState;
  const is = delivery && (nodeOf(delivery.after, to).state as ReplicaState);
  switch (body.type) {
    case 'Prepare':
      return {
        index: body.n,
        fields: [
          ['view', body.view],
          ['op-number', body.n],
          ['request', body.entry.command],
        ],
        ...(is && { outcome: orderCheck(body.view, body.n, was, is) }),
      };
    case 'PrepareOK':
      return {
        index: body.n,
        fields: [['op-number', body.n]],
        isReply: true,
        isRoutine: body.n <= was.executed,
        ...(is &&
          is.executed > was.executed && {
            outcome: { text: `commit-number ${was.executed} → ${is.executed}`, tone: 'plain' },
          }),
      };
    case 'GetState':
      return { index: body.n, fields: [['op-number', body.n]], isReply: true };
    case 'NewState':
      return {
        index: body.after,
        fields: [
          ['view', body.view],
          ['after', body.after],
        ],
        entries: body.entries.map(({ view, command }, i) => ({
          index: body.after + 1 + i,
          epoch: view,
          text: command,
        })),
        ...(is && {
          outcome:
            is.log === was.log
              ? { text: 'nothing new', tone: 'plain' }
              : { text: `op-number ${was.log.length} → ${is.log.length}`, tone: 'ok' },
        }),
      };
    default:
      return undefined;
  }
}
