/** What the verdict says about a rule. */
import type { Lemma } from '../../../../engine/lemma.ts';
import type { RaftField } from '../mapping/names.ts';

export interface RecordingCheck extends Pick<Lemma, 'name' | 'says' | 'cite'> {
  /** What a server that breaks it does, in a few words that follow its name. */
  readonly label: string;
  /** The usual cause, as a question. */
  readonly hint: string;
  readonly needs: readonly RaftField[];
  readonly lesson: { readonly id: string; readonly step: string; readonly title: string };
}
