/** Says which side holds up a follower's log, from the requests and replies of the stall. */
import { plural } from '../../../../../engine/words.ts';
import { type ObservedLog, termIn } from '../../../../../protocols/raft/lemmas/observation.ts';
import { durationInWords } from '../../describe.ts';
import { serverName } from '../../run.ts';
import type { Accusation } from '../findings.ts';
import type { WatchedCluster } from './cluster.ts';
import type { ReplyStall } from './stalls.ts';

export interface RepairedLogs {
  /** The leader's log, how much of it the follower holds, and where the follower's snapshot ends. */
  readonly log: ObservedLog;
  readonly held: number | undefined;
  readonly snapshot: number;
  readonly readerOf: WatchedCluster['readerOf'];
}

export function whyUnrepaired(
  stall: ReplyStall,
  { log, held, snapshot, readerOf }: RepairedLogs,
): Accusation {
  const { first, replies, accepted, rejections, repeats, lasts } = stall;
  const last = rejections >= accepted ? stall.rejected! : stall.last;
  const { call, reply } = last;
  const { logIndex, logTerm, entries = 0 } = call;
  const [leader, follower] = [serverName(call.from), serverName(call.to)];
  const stays =
    held === undefined
      ? `${follower} rejects ${plural(replies, 'request')} in a row, in ${durationInWords(lasts)}.`
      : `For ${durationInWords(lasts)} and ${plural(replies, 'request')}, ${follower}’s log matches ${leader}’s ${held === 0 ? 'at no index' : `only through index ${held}`}.`;
  const index = held === undefined ? {} : { index: Math.min(held + 1, log.length) };
  const byLeader = (says: string): Accusation => ({
    says: `${stays} ${says}`.trim(),
    ...index,
    node: call.from,
    sourceAt: call.sent,
  });
  const byReader = (says: string): Accusation => ({ ...byLeader(says), ...readerOf(call) });
  const byFollower = (says: string): Accusation => ({
    says: `${stays} ${says}`,
    ...index,
    node: call.to,
    sourceAt: last.repliedAt,
  });
  if (logIndex === undefined) return byLeader('');
  if (call.rpc === 'InstallSnapshot')
    return held! < logIndex
      ? byFollower(`${follower} is sent a snapshot through index ${logIndex}, but does not install it.`)
      : byReader(
          `${leader} keeps sending its snapshot through index ${logIndex}, and nothing that follows it.`,
        );
  if (reply.isYes)
    return logIndex + entries > held!
      ? byFollower(
          `${follower} is sent the entries through index ${logIndex + entries}, but does not store them.`,
        )
      : byLeader(`${leader} has entry ${held! + 1}, but does not send it.`);
  if (held !== undefined && logIndex > 0 && termIn(log, logIndex) !== logTerm)
    return byLeader(
      `${leader} sends prevLogIndex ${logIndex} with prevLogTerm ${logTerm}, but its log has no such entry.`,
    );
  if (logIndex <= held! && logIndex < snapshot)
    return byReader(
      `${leader} keeps sending prevLogIndex ${logIndex}, which ${follower} rejects, since its snapshot reaches index ${snapshot}.`,
    );
  if (logIndex <= held!)
    return byFollower(`${follower} rejects prevLogIndex ${logIndex}, although its log matches there.`);
  const from = first.call.rpc === 'AppendEntries' ? first.call.logIndex! : logIndex;
  return byReader(
    from > logIndex && 2 * repeats < rejections
      ? `${leader} moves prevLogIndex back only from ${from} to ${logIndex} in ${plural(rejections, 'rejection')}.`
      : `${leader} ${rejections > 2 ? 'keeps returning to' : 'still sends'} prevLogIndex ${logIndex}, which ${follower} rejects.`,
  );
}
