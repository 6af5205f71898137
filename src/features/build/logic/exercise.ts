/** An exercise is a protocol that a student writes in stages, each with its own tests. */
import type { Program } from '../../../api/handlers/program.ts';
import type { LemmaSet } from '../../../engine/lemma.ts';
import type { Guide, Protocol } from '../../../engine/protocol.ts';
import type { TestCluster } from './testing/cluster.ts';

export interface BuildExercise {
  /** What a file names in `export const exercise`, and the last part of `#/build/raft`. */
  readonly id: string;
  /** The protocol's name: `Raft`. */
  readonly name: string;
  /** The file that a student begins with. */
  readonly starter: string;
  /** The fields of the state that the tests read, each with its meaning. */
  readonly fields: Readonly<Record<string, string>>;
  /** What `onCommand` receives, in a sentence. */
  readonly command: string;
  readonly stages: readonly Stage[];
  /**
   * The program with the properties and faults of a stage, counted from 1. Throws a `CodeError` if its initial state lacks
   * a documented field.
   */
  protocol(program: Program, stage: number): Protocol;
  /** What the stages so far have taught about single steps, as far as it can be observed in this protocol. */
  lemmas(protocol: Protocol, stage: number): LemmaSet;
  /** The length of a timeout that the program counts in ticks, in ms, or 0. */
  countedTimeout?(cluster: TestCluster): number;
}

/** In texts, `backticks` mark code. */
export interface Stage {
  readonly id: string;
  /** One or two words. */
  readonly title: string;
  /** What the student achieves, as an instruction. */
  readonly heading: string;
  /** The problem, in two or three sentences. */
  readonly brief: string;
  /** What the code has to do. */
  readonly tasks: readonly string[];
  /** From a nudge to nearly the answer. */
  readonly hints: readonly string[];
  /** The id of the lesson that explains it. */
  readonly lesson: string;
  /** Empty functions by name, which are added to a file that lacks them. */
  readonly stubs: Readonly<Record<string, string>>;
  /** A file that passes this stage and has nothing of the later ones. */
  readonly reference: string;
  readonly tests: readonly Test[];
}

export type Test = ScriptedTest | SearchTest;

interface Titled {
  /** Unique within its exercise. */
  readonly id: string;
  /** What a correct program does: `Elects a leader`. */
  readonly title: string;
}

/** A `timed` scenario is played with several seeds. A `schedule` chooses every step itself, so it is played once. */
export interface ScriptedTest extends Titled {
  readonly kind: 'timed' | 'schedule';
  /** The numbers of servers. Default: three and five. */
  readonly sizes?: readonly number[];
  play(this: void, cluster: TestCluster): void;
  /** Other ways to test the same thing. Each is played once, on a new cluster of the first size. */
  readonly variants?: readonly ScriptedTest['play'][];
  /** Variants for another number of servers, such as four, where half of them is no majority. */
  readonly variantsOn?: Readonly<Record<number, readonly ScriptedTest['play'][]>>;
  /** Variants with long logs or high terms, by their number of servers. They come after the others, whose runs are easier to read. */
  readonly large?: Readonly<Record<number, readonly ScriptedTest['play'][]>>;
}

/** The model checker's random search. */
export interface SearchTest extends Titled {
  readonly kind: 'search';
  /** How many steps it takes on each cluster. */
  readonly steps: number;
  /** Leads to the state in which the search begins. */
  readonly prepare?: (cluster: TestCluster) => void;
  readonly allows?: Guide['allows'];
}
