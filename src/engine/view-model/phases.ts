/** View models that group messages by protocol phase. */
import type { Tone } from './network.ts';

export interface Phase {
  readonly title: string;
  /** The types of its messages. */
  readonly types: readonly string[];
  /** Its messages refer to one sequence number. */
  readonly perSequenceNumber?: true;
}

/** The instance of agreement that a message belongs to. */
export interface AgreementInstance {
  /** A label for the client request (`C1’s 2nd`) or the new epoch. */
  readonly label: string;
  /** The sequence number, once assigned. */
  readonly sequenceNumber?: number;
  readonly epoch?: number;
  /** The value that this message proposes for it. */
  readonly value?: string;
  /** The color that the value has in the logs, if it has its own. */
  readonly tone?: Tone;
}
