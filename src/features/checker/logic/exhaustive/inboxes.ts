/** Sets of message numbers, each stored once and referred to by its own number. Set 0 is empty. */
import { fingerprintOf, addUnordered } from '../../../../engine/fingerprint.ts';
import { Pairs } from './tables.ts';

export class Inboxes {
  private readonly sorted: (readonly number[])[] = [[]];
  private readonly fingerprints = [0];
  private readonly byFingerprint = new Map<number, number>();
  private readonly additions = new Pairs();
  private readonly unions = new Pairs();
  private stored = 0;

  messagesIn(inbox: number): readonly number[] {
    return this.sorted[inbox]!;
  }

  /** The set with one more message; the same set if it has that message. */
  with(inbox: number, message: number): number {
    let result = this.additions.get(inbox, message);
    if (result < 0) {
      result = this.withAll(inbox, [message]);
      this.additions.set(inbox, message, result);
    }
    return result;
  }

  /** The set with all these messages, which must differ from each other. */
  withAll(inbox: number, messages: readonly number[]): number {
    const old = this.sorted[inbox]!;
    const added = messages.filter((message) => !old.includes(message));
    if (added.length === 0) return inbox;
    const print = added.reduce(
      (sum, message) => addUnordered(sum, fingerprintOf(message)),
      this.fingerprints[inbox]!,
    );
    let result = this.byFingerprint.get(print);
    if (result === undefined) {
      result = this.sorted.push(old.concat(added).sort((a, b) => a - b)) - 1;
      this.fingerprints.push(print);
      this.byFingerprint.set(print, result);
      this.stored += old.length + added.length;
    }
    return result;
  }

  union(a: number, b: number): number {
    if (a === b || b === 0) return a;
    let result = this.unions.get(a, b);
    if (result < 0) {
      result = this.withAll(a, this.sorted[b]!);
      this.unions.set(a, b, result);
    }
    return result;
  }

  isSubset(smaller: number, larger: number): boolean {
    return (
      smaller === larger ||
      (this.sorted[smaller]!.length < this.sorted[larger]!.length && this.union(larger, smaller) === larger)
    );
  }

  get bytes(): number {
    return this.additions.bytes + this.unions.bytes + this.sorted.length * 130 + this.stored * 8;
  }
}
