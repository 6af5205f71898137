/** Finds what the model checker steers by, and cannot learn about a user's protocol. */
import type { Declarations } from '../../engine/declarations.ts';
import type { Protocol } from '../../engine/protocol.ts';
import type { World } from '../../engine/world.ts';

type Declaration = keyof Declarations<unknown>;

export interface MissingDeclaration {
  /** The kind to which it probably belongs. */
  readonly kind: string;
  readonly message: string;
  readonly hint: string;
}

/** The facts that are known of the nodes of a state, whether they were declared or taken from an older view model. */
export const shownIn = ({ facts }: Protocol, world: World): readonly Declaration[] =>
  world.nodes.flatMap((node) => {
    const { role, epoch, decision } = facts.node(node, world);
    const shown = { role: role === node.kind ? undefined : role, epoch, decision, log: facts.log(node) };
    return (['role', 'epoch', 'decision', 'log'] as const).filter((key) => shown[key] !== undefined);
  });

/** `shown` is what `shownIn` found in some runs. One kind's declaration is enough, even if it is null. */
export function missingDeclarations(
  { kinds, epoch }: Protocol,
  shown: ReadonlySet<Declaration>,
): readonly MissingDeclaration[] {
  const names = Object.keys(kinds);
  const kind = names.find((name) => name !== 'client') ?? names[0]!;
  const lacks = (key: Declaration): boolean =>
    !shown.has(key) && Object.values(kinds).every((one) => (one as Declarations<unknown>)[key] === undefined);
  const missing = (keys: readonly Declaration[], cost: string, add: string): readonly MissingDeclaration[] =>
    keys.every(lacks)
      ? [
          {
            kind,
            message: `no ${keys.join(' or ')} is declared, so ${cost}`,
            hint: `in the kind "${kind}", add ${add}, or ${keys[0]}: null if there is none`,
          },
        ]
      : [];
  return [
    ...missing(['role'], 'random search cannot tell a leader from a follower', 'role: (state) => state.role'),
    ...missing(
      ['epoch'],
      `--epoch has no effect and random search cannot tell an old ${epoch} from a new one`,
      `epoch: (state) => state.${epoch}`,
    ),
    ...missing(
      ['decision', 'log'],
      'random search cannot aim faults at a decision and may miss deep bugs',
      'decision: (state) => state.decision or log: (state) => state.log',
    ),
  ];
}
