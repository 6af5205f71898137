/** Goals of a search or game: a property to violate or a condition to reach. */
import type { Protocol } from '../../engine/protocol.ts';
import type { Moment } from '../../simulator/timeline/timeline.ts';

/** The prefix that distinguishes reachability goals from property ids. */
const SOMETIMES = 'sometimes:';

export interface Goal {
  /** A property id, or `sometimes:` followed by the id of a reachability condition. */
  readonly id: string;
  readonly kind: 'break' | 'reach';
  /** The display name. */
  readonly label: string;
  /** The property's description; empty for a reachability goal. */
  readonly says: string;
}

/** All goals of a protocol, with the easier reachability goals first. */
export function goalsOf({ properties, sometimes }: Protocol): readonly Goal[] {
  return [
    ...Object.entries(sometimes).map(([id, { says }]): Goal => ({
      id: `${SOMETIMES}${id}`,
      kind: 'reach',
      label: says,
      says: '',
    })),
    ...Object.entries(properties).map(([id, { name, says }]): Goal => ({
      id,
      kind: 'break',
      label: name,
      says,
    })),
  ];
}

/** Looks up a goal by an untrusted id from the URL. */
export const goalOf = (protocol: Protocol, id: string): Goal | undefined =>
  goalsOf(protocol).find((goal) => goal.id === id);

/** Whether a goal is reached at a moment. */
export function isReached(
  protocol: Protocol,
  { id, kind }: Goal,
  { world, history, broken }: Moment,
): boolean {
  return kind === 'break'
    ? broken.some(({ property }) => property === id)
    : protocol.sometimes[id.slice(SOMETIMES.length)]!.test(world, history);
}

/**
 * Adds the negation of each requested reachability goal as a property, so that the checker can search for it.
 */
export function withGoals(protocol: Protocol, seek: readonly string[]): Protocol {
  const wanted = goalsOf(protocol).filter(({ id, kind }) => kind === 'reach' && seek.includes(id));
  if (wanted.length === 0) return protocol;
  const properties = wanted.map(({ id, label }) => {
    const condition = protocol.sometimes[id.slice(SOMETIMES.length)]!;
    return [
      id,
      {
        name: label,
        says: label,
        cite: '',
        judge: ({ after }: { readonly after: Moment['world'] }, is: unknown) =>
          condition.test(after, is) ? { property: id, says: label, nodes: [] } : undefined,
      },
    ] as const;
  });
  return { ...protocol, properties: { ...protocol.properties, ...Object.fromEntries(properties) } };
}
