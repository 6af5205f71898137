/** View models of nodes, messages and quorums, which every protocol provides. */
import type { NodeId } from '../world.ts';

/** A color family, which views map to a design token. `epoch` uses the hue of the epoch number. */
export type Tone = 'plain' | 'accent' | 'ok' | 'bad' | 'gold' | 'epoch' | NamedHue;

/** Colors without a meaning of their own, which tell message types apart. */
export type NamedHue = 'amber' | 'violet' | 'teal' | 'indigo' | 'olive';

/** A short value with the color that identifies it in all views. */
export interface ValueDisplay {
  readonly text: string;
  readonly tone: Tone;
}

/** A value as a cell, which looks the same in a message and in a log. */
export interface ValueCell {
  readonly text: string;
  /** What a message in a small figure shows instead. */
  readonly brief?: string;
  /** Its position in the log, once it has one. */
  readonly index?: number;
  /** The epoch that wrote it: hue and number in the corner. */
  readonly epoch?: number;
  /** The node that found a block. It is shown instead of the number. */
  readonly finder?: NodeId;
  /** Overrides the color, as for an epoch. */
  readonly hue?: number | Tone;
}

/** A term, ballot or view as displayed. `hue` overrides the color; 0 is neutral. */
export interface EpochDisplay {
  readonly word: string;
  readonly number: number;
  readonly hue?: number | Tone;
  /** Displayed instead of `number`, such as the epoch that a crashed node has on disk. */
  readonly shown?: number;
  /** It counts exchanges of messages, which the sequence diagram already shows as columns. */
  readonly isRound?: boolean;
}

/** A line of text on a node's card. `strong` marks the one that matters, which is drawn as large as it fits. */
export interface CardLine {
  readonly text: string;
  /** Replaces `text` on a card that is too narrow for it. */
  readonly short?: string;
  readonly strong?: boolean;
}

/** The appearance of a node in the network figure. */
export interface NodeDisplay {
  /** The role in one word, e.g. `leader`. */
  readonly role: string;
  /** An icon that identifies the role without relying on color. */
  readonly mark: 'none' | 'crown' | 'question' | 'mask' | 'client';
  /** Its logical clock (term, ballot, view), which picks the hue; absent for clients. */
  readonly epoch?: EpochDisplay;
  /** Colors a node by something other than its epoch, such as its value. */
  readonly tone?: Tone;
  /** Draws the node as a card with up to two lines, instead of a circle. */
  readonly card?: readonly CardLine[];
  /** A first-person speech bubble, shown if there is room. */
  readonly thought?: string;
  /** The values received so far, in arrival order. */
  readonly received?: readonly ValueDisplay[];
  /** Its input, which the valley shows as a general's plan until there is a decision. */
  readonly proposal?: ValueDisplay;
  /** The value with which it has entered its round. The sequence diagram draws it where the round begins. */
  readonly preference?: ValueDisplay;
  readonly decision?: ValueDisplay;
  /** A client's last result or a learner's value. Written on the node where there is no room for its badge. */
  readonly result?: string;
  /** The timer drawn as a ring, if it is running. */
  readonly timer?: string;
  /** A short line under the role, e.g. `voted S1`, `2 of 5 votes`. */
  readonly badge?: string;
  /** Its role and badge are the usual ones, so beside a log they appear only while they are the subject. */
  readonly isRoutine?: boolean;
  /** The key of the state machine on which a client's latest result depends. Each server then shows its value. */
  readonly reads?: string;
  /** One short word on the node's rim, which even small figures show: `lease`. */
  readonly tag?: string;
  /** The votes received and needed, drawn as dots. */
  readonly tally?: { readonly had: readonly NodeId[]; readonly needed: number };
}

/** The appearance of a message: a token whose shape shows its kind, and its label. */
export interface MessageDisplay {
  /** One or two words: `Append 6`, `✓ match 7`, `✕ no entry 6·t4`. */
  readonly label: string;
  /** Replaces the label when space is short: a word such as `vote?`, or a sign such as `♥` or `✓`. */
  readonly glyph: string;
  /** The values that it carries. Its token is drawn as the last of these cells that fit. */
  readonly cells?: readonly ValueCell[];
  /** The words on its token. Default: none if it has cells, and otherwise the label. */
  readonly face?: string;
  /** Every node sends one to every other, so its token is small, and shows only its `value` if it has one. */
  readonly isAllToAll?: boolean;
  /** It is a signed vote for its `value`, so its token shows its sender's name. */
  readonly isSeal?: boolean;
  readonly shape: 'request' | 'success' | 'refusal' | 'heartbeat';
  readonly tone: Tone;
  readonly epoch?: number;
  /** A copy that will tell its receiver nothing new. The network draws it faintly, and leaves no arrow behind. */
  readonly isRedundant?: boolean;
  /** The value that it carries, if that is a single word. */
  readonly value?: ValueDisplay;
  /** The relay path, ending with the sender. */
  readonly route?: readonly NodeId[];
  /** Its signatures in order, and whether each is valid. */
  readonly signatures?: readonly { readonly signer: NodeId; readonly isValid: boolean }[];
  /** The original value, if the message was altered. */
  readonly original?: ValueDisplay;
  /** Replaces the label of a refusal whose rule noted this reason, as in `note('refused', { because: 'log' })`. */
  readonly reasons?: Readonly<Record<string, string>>;
  /** Its fields, for the Messages panel: `view 1, log a b`. Absent: `says` is shown. */
  readonly contents?: string;
  /** One sentence for the inspector and the screen reader: what it says and to whom. */
  readonly says: string;
}

/** One line of the inspector. */
export interface Field {
  readonly name: string;
  readonly value: string;
  /** Survives a crash. */
  readonly durable: boolean;
  /** What the field means, one sentence. */
  readonly says: string;
}

/** A quorum, drawn as a loop around its members. */
export interface Quorum {
  readonly members: readonly NodeId[];
  /** What it decided: `S1 leads term 2`, `entry 7 is committed`. */
  readonly says: string;
  /** False if the rules forbid counting this majority. */
  readonly decides: boolean;
  /** `accent`: it only lets the next phase start, like a quorum of promises. `bad`: its decision violates a property. */
  readonly tone?: 'accent' | 'bad';
  /** It is among a node's `certificates`, so a picture that draws those needs no outline. */
  readonly isCertificate?: boolean;
  /** The ids of the properties that its decision can violate; all if absent. Other violations leave its tone alone. */
  readonly subjectTo?: readonly string[];
}

/** Whether the protocol's fault assumption holds. */
export interface FaultBound {
  readonly holds: boolean;
  /** For example, `4 generals tolerate 1 traitor`. */
  readonly says: string;
}
