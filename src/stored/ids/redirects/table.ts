/** Where the released ids of one topic went. */
export interface RedirectTable {
  /** `lesson/step` to `lesson/step`. */
  readonly steps?: Readonly<Record<string, string>>;
  /** `lesson/step/stop` to `lesson/step/stop`. */
  readonly stops?: Readonly<Record<string, string>>;
  /** `lesson/question` to the question that inherits its credit, or to null if it was withdrawn. */
  readonly questions?: Readonly<Record<string, string | null>>;
  /** `lesson/question/option` to the id of another option, or to null if it was withdrawn. */
  readonly options?: Readonly<Record<string, string | null>>;
}
