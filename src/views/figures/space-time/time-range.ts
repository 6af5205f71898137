/** Ranges of virtual time. */

/** `to` is Infinity while the range is ongoing. */
export interface TimeRange {
  readonly from: number;
  readonly to: number;
}
