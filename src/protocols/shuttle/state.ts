/** The state and messages of the MDM and the computers. */
import type { NodeId } from '../../engine/world.ts';

export type Bit = '0' | '1';

export interface MdmState {
  /** The next sample, from 0. It is durable, because a restart does not repair the diode. */
  readonly next: number;
}

/** Another computer's reported reading. */
export interface Report {
  readonly from: NodeId;
  readonly bit: Bit;
}

/** Another computer's reported state after a sample. */
export interface StateReport {
  readonly from: NodeId;
  readonly sample: number;
  readonly text: string;
}

export interface ComputerState {
  /** The current sample; -1 before the first. */
  readonly sample: number;
  readonly phase: 'idle' | 'reading' | 'comparing';
  /** Its reading of this sample; null until the signal arrives. */
  readonly reading: Bit | null;
  /** The others' readings of this sample. */
  readonly reports: readonly Report[];
  /** Its input vector for each sample, in node order, with `-` for a missing reading. */
  readonly inputs: readonly string[];
  /** Its own readings, one character per sample: `1`, `0` or `-`. */
  readonly readings: string;
  /** What it has computed from its inputs: a bit for each sample. */
  readonly state: string;
  /** The latest states of the others. */
  readonly peerStates: readonly StateReport[];
  /** The computers that it considers voted out. */
  readonly votedOut: readonly NodeId[];
  /** The last comparison found no majority. */
  readonly split: boolean;
}

/** The MDM's signal: the level at which a 1 arrives. */
export interface Signal {
  readonly type: 'Signal';
  readonly sample: number;
  readonly level: number;
}

/** The sender's reading. */
export interface HeardMessage {
  readonly type: 'Heard';
  readonly sample: number;
  readonly bit: Bit;
}

/** The sender's computed state. */
export interface StateMessage {
  readonly type: 'State';
  readonly sample: number;
  readonly text: string;
}

export type ShuttleBody = Signal | HeardMessage | StateMessage;

export const newComputer: ComputerState = {
  sample: -1,
  phase: 'idle',
  reading: null,
  reports: [],
  inputs: [],
  readings: '',
  state: '',
  peerStates: [],
  votedOut: [],
  split: false,
};
