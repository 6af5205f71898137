/** Claims about a challenge, written apart from its own. */
interface ChallengeTruths {
  /** The harm as a reader would see it in the picture. Whenever it holds, the attempt must count. */
  readonly visible: string;
  /** What the text says of the attack's end. */
  readonly harm: string;
  /** What it says of the moment at which the rule stops an attack, in a replay or a further attempt. */
  readonly turn?: string;
  /** What it says of the replay's end. */
  readonly result?: string;
}

/** By the challenge's id. */
export type ChallengeClaims = Readonly<Record<string, ChallengeTruths>>;

/** A claim about `#`, for each of five servers. */
export const ofServers = (claim: string): string =>
  [1, 2, 3, 4, 5].map((n) => `(${claim.replaceAll('#', `S${n}`)})`).join(' ');
