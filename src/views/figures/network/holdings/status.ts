/** Chooses the one line below a node's entries. */
import type { EntryVotes } from '../../../../engine/view-model.ts';
import type { Hue } from '../../../shared/drawing/epoch.ts';
import { textWidth } from '../../../shared/drawing/text-width.ts';
import type { NodeShape } from '../node-shape.ts';

export interface Status {
  readonly text: string;
  readonly kind: 'role' | 'role role-down' | 'badge' | 'held-value' | 'held-votes';
  /** Drawn as dots before the text. */
  readonly votes?: (EntryVotes & { readonly hue: Hue }) | undefined;
  /** In px. */
  readonly width: number;
  readonly says: string;
}

interface Circumstances {
  /** `isOver`: the node knows that the entry is committed. `of` names the entry, if there are several. */
  readonly votes:
    | (Status['votes'] & { readonly isOver: boolean; readonly of: string | undefined })
    | undefined;
  /** What its state machine would answer to the latest read. */
  readonly value: string | undefined;
  /** Its last index, if that lies before the entries shown. */
  readonly end: number | undefined;
  /** The picture is about roles and votes. */
  readonly isSubject: boolean;
  /** Only the node's own marks show its role. */
  readonly isBrief: boolean | undefined;
  readonly hidesHints: boolean | undefined;
  /** The width of the line and the size of its text, in px. */
  readonly room: number;
  readonly em: number;
}

/** A dot and its gap, in px. */
const DOT = 11;

/** The first of these that applies and fits: a crash, a running count, a value that is being read, a badge, a role. */
export function statusOf(node: NodeShape, circumstances: Circumstances): Status | undefined {
  const { votes, value, end, isSubject, isBrief, hidesHints, room, em } = circumstances;
  const { up, role, badge, mark, isRoutine, aside } = node;
  const line = (kind: Status['kind'], text: string | false | undefined): readonly Status[] => {
    if (!text) return [];
    const width = kind.startsWith('role')
      ? textWidth(text.toUpperCase(), 'sans-measured', em, 0.08)
      : textWidth(text, 'sans-measured', em);
    return [{ kind, text, width, says: text }];
  };
  const count = (
    votes && votes.had + votes.needed > 0
      ? [...(votes.of ? [`${votes.name} of ${votes.of}`, votes.of] : [votes.name]), '']
      : []
  ).map((text): Status => {
    const { had, needed, name } = votes!;
    return {
      ...{ kind: 'held-votes', text, votes },
      width: DOT * Math.max(had, needed) + 2 + textWidth(text, 'sans-measured', em),
      says: `${name}: ${had}${needed > had ? `, needs ${needed}` : ''}`,
    };
  });
  // The votes that a candidate needs may be what an open question asks for.
  const hasBadge = (!isRoutine || isSubject) && !(hidesHints && mark === 'question');
  const hasRole = !isBrief && !aside && (!isRoutine || mark !== 'none' || isSubject);
  return [
    ...line('role role-down', !up && !isBrief && role),
    ...line('role', !isBrief && (mark === 'mask' || (aside && role !== 'client')) && role),
    ...(votes?.isOver ? [] : count),
    ...line('held-value', value && `state ${value}`),
    ...line('held-value', value),
    ...line('badge', end !== undefined && `ends at ${end}`),
    ...line('badge', hasBadge && badge),
    ...(hidesHints ? [] : count),
    ...line('role', hasRole && role),
  ].find(({ width }) => width <= room);
}
