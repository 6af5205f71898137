/** Assigns consecutive ids to values by fingerprint. */
export class Interner<T> {
  readonly all: T[] = [];
  private readonly byFingerprint = new Map<number, number>();

  /** The id for a fingerprint, or -1. */
  find(print: number): number {
    return this.byFingerprint.get(print) ?? -1;
  }

  add(print: number, value: T): number {
    this.byFingerprint.set(print, this.all.length);
    return this.all.push(value) - 1;
  }

  /** The id for a fingerprint. The value is stored if the fingerprint is new. */
  intern(print: number, value: T): number {
    return this.byFingerprint.get(print) ?? this.add(print, value);
  }
}
