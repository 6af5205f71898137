/** What the page and its worker tell each other. */
import type { RecordingFinding } from './logic/judging/findings.ts';
import type { LogNode } from './logic/log-tree.ts';
import type { FieldChoices } from './logic/mapping/names.ts';
import type { ExcerptFrame } from './logic/picture/excerpt.ts';
import type { RecordingVerdict } from './logic/verdict.ts';

export interface RecordingPlace {
  readonly test: number;
  readonly at: number;
  /** The violation or note that is being looked at. */
  readonly finding: RecordingFinding | undefined;
  /** Only the finding's own events are drawn. */
  readonly isEvidence: boolean;
}

export type RecordingRequest =
  | { readonly kind: 'check'; readonly file: File; readonly choices: FieldChoices }
  | { readonly kind: 'show'; readonly place: RecordingPlace };

export type RecordingAnswer =
  | { readonly kind: 'progress'; readonly share: number }
  | { readonly kind: 'refusal'; readonly says: string }
  | { readonly kind: 'verdict'; readonly verdict: RecordingVerdict }
  /** `whole` comes with a test's first excerpt. */
  | {
      readonly kind: 'excerpt';
      readonly place: RecordingPlace;
      readonly frames: readonly ExcerptFrame[];
      readonly whole: { readonly logs: LogNode[]; readonly landmarks: readonly number[] } | undefined;
    };
