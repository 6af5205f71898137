/** Measures how long replies keep arriving while nothing comes of them. */
import type { RecordedCall, RecordedReply } from '../../run.ts';

/** A stall needs this many replies and ms. A longer gap counts as `LONGEST_GAP`, since the machine may have stood still. */
const [FEWEST_REPLIES, SHORTEST_STALL, LONGEST_GAP] = [6, 1200, 400];

/** A request and its reply. `at` and `time` are those of the reply's arrival. */
export interface Exchange {
  readonly call: RecordedCall;
  readonly reply: RecordedReply;
  readonly repliedAt: number;
  readonly at: number;
  readonly time: number;
}

export interface ReplyStall {
  /** The index that should have grown. */
  readonly index: number;
  readonly last: Exchange;
  readonly replies: number;
  /** In ms. */
  readonly lasts: number;
  /** The rest concerns the latest term: its first exchange, and how many of its replies are no rejection. */
  readonly first: Exchange;
  readonly accepted: number;
  /** The latest rejection, the number of all, and how many of the latest are of the same index. */
  readonly rejected: Exchange | undefined;
  readonly rejections: number;
  readonly repeats: number;
}

export class Stalls {
  private readonly open = new Map<string, ReplyStall>();

  /** Returns the stall once it has lasted too long. An undefined index says that nothing is due. */
  follow(key: string, index: number | undefined, exchange: Exchange): ReplyStall | undefined {
    if (index === undefined) return void this.open.delete(key);
    const known = this.open.get(key);
    const fresh = { first: exchange, accepted: 0, rejected: undefined, rejections: 0, repeats: 0 };
    const was: ReplyStall =
      known?.index !== index
        ? { index, last: exchange, replies: 0, lasts: 0, ...fresh }
        : known.last.call.term === exchange.call.term
          ? known
          : { ...known, ...fresh };
    const stall: ReplyStall = {
      ...was,
      last: exchange,
      replies: was.replies + 1,
      lasts: was.lasts + Math.min(LONGEST_GAP, exchange.time - was.last.time),
      ...(exchange.reply.isYes === false
        ? {
            rejected: exchange,
            rejections: was.rejections + 1,
            repeats: was.rejected?.call.logIndex === exchange.call.logIndex ? was.repeats + 1 : 1,
          }
        : { accepted: was.accepted + 1 }),
    };
    this.open.set(key, stall);
    return stall.replies >= FEWEST_REPLIES && stall.lasts >= SHORTEST_STALL ? stall : undefined;
  }
}
