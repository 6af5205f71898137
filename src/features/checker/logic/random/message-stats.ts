/** What a random search has learned about each type of message, so that it can aim its faults. */

/** A fault is at most this many times as likely for a rare type as for an average one. */
const MAX_BOOST = 8;

export class MessageStats {
  /** The types whose second delivery has changed a receiver. */
  readonly notIdempotent = new Set<string>();
  private readonly counts = new Map<string, number>();
  private total = 0;

  /** Counts a delivery. */
  record(type: string): void {
    this.counts.set(type, (this.counts.get(type) ?? 0) + 1);
    this.total += 1;
  }

  /** How much rarer a type is than the average. Rare paths are the least tested. */
  rarityOf(type: string): number {
    const count = this.counts.get(type);
    return count === undefined ? MAX_BOOST : Math.min(MAX_BOOST, this.total / (count * this.counts.size));
  }
}
