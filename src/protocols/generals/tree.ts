/** A lieutenant's received values, as a persistent tree indexed by path. */
import type { NodeId } from '../../engine/world.ts';
import { namesOn, type Path } from './paths.ts';

/** The value for one path, with the relays of that value below it. */
export interface Tree {
  /** Null if the round ended without a message; absent while one may still arrive. */
  readonly said?: string | null;
  /** Keyed by the next general on the path, in order of arrival. */
  readonly below: Readonly<Record<NodeId, Tree>>;
}

/** The empty tree. Its root stands for the commander's direct order. */
export const EMPTY_TREE: Tree = { below: {} };

/** The part of the tree that begins at a path. */
export function branchAt(tree: Tree, path: Path): Tree | undefined {
  let at: Tree | undefined = tree;
  for (const id of namesOn(path).slice(1)) at = at?.below[id];
  return at;
}

/** The value received along a path. */
export const valueAt = (tree: Tree, path: Path): string | null | undefined => branchAt(tree, path)?.said;

/** A copy of the tree with a path's value set. */
export function withValueAt(tree: Tree, path: Path, said: string | null): Tree {
  return written(tree, namesOn(path), 1, said);
}

function written(tree: Tree, names: readonly NodeId[], depth: number, said: string | null): Tree {
  const id = names[depth];
  if (id === undefined) return { said, below: tree.below };
  const child = written(tree.below[id] ?? EMPTY_TREE, names, depth + 1, said);
  const below = { ...tree.below, [id]: child };
  return tree.said === undefined ? { below } : { said: tree.said, below };
}
