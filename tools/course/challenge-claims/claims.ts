/** Claims about a challenge, written apart from its own. */
import { type Body, nodeOf, type NodeId, type World } from '../../../src/engine/world.ts';

/** The move after which a sentence is shown. */
export interface ToldMove {
  readonly before: World;
  readonly after: World;
  /** The node that acts, or that receives the message. */
  readonly node: NodeId;
  readonly body: Body | undefined;
  /** What has been delivered since the challenge began, including this move. */
  readonly delivered: readonly Body[];
}

/** What the words of a `When:` or `Never:` line mean. Claims may use `{node}` and `{sender}`, and count the move's events. */
export interface SentenceMeaning {
  /** Its kind, followed by the type of its message if it has one. */
  readonly move?: string;
  readonly before?: string;
  readonly after?: string;
  /** What it says of the future: this holds after the move, and after any further moves. */
  readonly always?: string;
  /** What no claim of the lesson language can express. */
  readonly test?: (move: ToldMove) => boolean;
}

interface ChallengeTruths {
  /** The harm as a reader would see it in the picture. Whenever it holds, the attempt must count. */
  readonly visible: string;
  /** What the text says of the attack's end. */
  readonly harm: string;
  /** What it says of the moment at which the rule stops an attack, in a replay or a further attempt. */
  readonly turn?: string;
  /** What it says of the replay's end. */
  readonly result?: string;
  /** By the words of each `When:` and `Never:` line, so that new words need a new look. */
  readonly sentences: Readonly<Record<string, SentenceMeaning>>;
}

/** By the challenge's id. */
export type ChallengeClaims = Readonly<Record<string, ChallengeTruths>>;

/** A claim about `#`, in parentheses, for each of these words. */
export const ofEach = (words: string, claim: string): string =>
  words
    .split(' ')
    .map((word) => `(${claim.replaceAll('#', word)})`)
    .join(' ');

export const ofServers = (claim: string): string => ofEach('S1 S2 S3 S4 S5', claim);

export const forAll = (words: string, claim: string): string =>
  `exactly ${words.split(' ').length} of ${ofEach(words, claim)}`;

export const forSome = (words: string, claim: string): string => `at least 1 of ${ofEach(words, claim)}`;

export const forNone = (words: string, claim: string): string => `exactly 0 of ${ofEach(words, claim)}`;

export const stateIn = (world: World, id: NodeId): unknown => nodeOf(world, id).state;
