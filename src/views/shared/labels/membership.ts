/** Describes cluster membership, for both the figure and the table. */
import type { Membership, VotingSet } from '../../../engine/view-model.ts';
import type { NodeId } from '../../../engine/world.ts';
import { listInWords } from '../../../engine/words.ts';

const CONFIGURATION_LABELS = { old: 'old', new: 'new', now: 'members', other: 'elsewhere' };

/** A voting set with its labels. */
export interface SetShape {
  readonly key: string;
  readonly kind: VotingSet['kind'];
  /** `old`, `new`, `members`, or the nodes that use it. */
  readonly name: string;
  /** `quorum 2 of S1 S2 S3`. */
  readonly needed: string;
  readonly members: readonly NodeId[];
}

const quorumInWords = ({ needed, members }: VotingSet): string => `${needed} of ${members.join(' ')}`;

/** The further quorums that users of `set` need because their configuration is joint. */
function otherHalves(set: VotingSet, sets: readonly VotingSet[]): string {
  return sets
    .map((half) => {
      const users = set.by.filter((id) => half.by.includes(id));
      if (half === set || users.length === 0) return '';
      return users.length === set.by.length
        ? ` and ${quorumInWords(half)}`
        : ` (at ${listInWords(users)} also ${quorumInWords(half)})`;
    })
    .join('');
}

/** Labels the voting sets. */
export function setsInWords({ sets }: Pick<Membership, 'sets'>): readonly SetShape[] {
  return sets.map((set) => {
    const { kind, members, by } = set;
    return {
      key: `${kind} ${members.join(' ')}`,
      kind,
      name:
        kind === 'other' && by.length > 0
          ? by.length > 2
            ? `at ${by.length} servers`
            : `at ${listInWords(by)}`
          : CONFIGURATION_LABELS[kind],
      needed: `quorum ${quorumInWords(set)}${kind === 'other' ? otherHalves(set, sets) : ''}`,
      members,
    };
  });
}

/** The members of both of the first two sets. */
export const inBoth = ({ sets }: Pick<Membership, 'sets'>): readonly NodeId[] =>
  sets[1] ? sets[0]!.members.filter((id) => sets[1]!.members.includes(id)) : [];

/** Describes members of both sets, learners and non-members. */
export function othersInWords(membership: Membership): readonly string[] {
  const { learners, outside } = membership;
  const both = inBoth(membership);
  return [
    ...(both.length > 0 ? [`in both: ${both.join(' ')}`] : []),
    ...(learners.length > 0 ? [`catching up: ${learners.join(' ')}`] : []),
    ...(outside.length > 0 ? [`not members: ${outside.join(' ')}`] : []),
  ];
}
