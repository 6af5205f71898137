/** A claim about a read that misses a committed write without being stale. */
import type { Action } from '../../../engine/action.ts';
import type { ClientReply } from '../../../protocols/kit/client.ts';
import { isQuery, readOf } from '../../../protocols/kit/machine.ts';
import type { Moment } from '../../../simulator/timeline/timeline.ts';
import { pastOf } from '../analysis/guarantees.ts';
import { committedWord } from '../display-text.ts';
import { claimKind } from './claim.ts';

/** A write that still waits for its reply is among this many of the latest entries. */
const LATEST = 20;

const requestOf = ({
  action,
  index,
}: Moment): readonly (Extract<Action, { kind: 'command' }> & { index: number })[] =>
  action?.kind === 'command' ? [{ ...action, index }] : [];

/** The claim's moment is the one at which a client accepts a reply. */
export const overlapsWrite = claimKind(
  'overlaps write',
  (context) => {
    const { protocol, branch, moment } = context;
    const { commitment } = protocol;
    if (!commitment || !moment.message || moment.broken.length > 0) return false;
    const requests = pastOf(context, context.index).flatMap(requestOf);
    const read = requests.findLast(({ node }) => node === moment.message!.to);
    if (!read || !isQuery(read.command)) return false;
    const { world, history } = branch.moments[read.index]!;
    const { through, at } = commitment.log(world, history);
    const write = Array.from({ length: Math.min(through, LATEST) }, (_, i) => at(through - i)?.value).find(
      (value) => typeof value === 'string' && value.includes('=') && readOf(value) === read.command,
    );
    const { response } = moment.message.body as ClientReply;
    const earlier = requests.filter(({ index }) => index <= read.index);
    const open = (protocol.waiting?.(world) ?? []).flatMap(
      (id) => earlier.findLast(({ node }) => node === id) ?? [],
    );
    const writer = open.find(({ command }) => command === write);
    const isOlder = ![...open, ...requests.slice(earlier.length)].some(({ command }) => command === response);
    return (
      writer &&
      isOlder && { reader: read.node, writer: writer.node, write: writer.command, began: read.index }
    );
  },
  ({ reader, writer, write }, { protocol, moment }) =>
    `${write} is already ${committedWord(protocol, moment)}, but ${writer} had no reply when ${reader} began to read. The read overlaps that write, so linearizability allows the older value.`,
);
