/** A task's listed solutions, with their nodes renamed to fit what the reader has done. */
import { findInFlight, type NodeId, type World } from '../../../engine/world.ts';
import type { KnownMove } from './moves.ts';

type Renaming = Readonly<Record<NodeId, NodeId>>;

/** This covers every order of six nodes. A larger cluster gets those that take the fewest swaps. */
const MOST_RENAMINGS = 720;

/** Each exchanges only nodes of one kind. They are ordered by the number of swaps. */
function renamingsOf({ nodes }: World): readonly Renaming[] {
  const swaps = nodes.flatMap((a, i) =>
    nodes.slice(0, i).flatMap((b) => (a.kind === b.kind ? [[a.id, b.id] as const] : [])),
  );
  const identity: Renaming = Object.fromEntries(nodes.map(({ id }) => [id, id]));
  const found = new Map([[Object.values(identity).join(), identity]]);
  for (const names of found.values())
    for (const [a, b] of found.size < MOST_RENAMINGS ? swaps : []) {
      const swapped = { ...names, [a]: names[b]!, [b]: names[a]! };
      found.set(Object.values(swapped).join(), swapped);
    }
  return [...found.values()];
}

const renameIn = (text: string, names: Renaming): string =>
  text.replace(/\p{Lu}[\p{L}\d]*/gu, (word) => names[word] ?? word);

/** What a move does, whatever the ids of its messages, the order of its links and the text of its command. */
function gistOf({ move, in: world }: KnownMove, names: Renaming = {}): string {
  const message = 'message' in move && findInFlight(world, move.message);
  const parts = message
    ? [`${message.from} ${message.to} ${message.body.type}`]
    : move.kind === 'cut'
      ? move.links.map(String)
      : 'node' in move
        ? [`${move.node} ${move.kind === 'turn' ? move.way : ''}`]
        : [];
  return `${move.kind} ${parts
    .map((part) => renameIn(part, names))
    .sort()
    .join()}`;
}

/** Of the state before the move, only the messages are renamed, since `repeatMove` reads nothing else. */
function renamedMove({ move, in: world }: KnownMove, names: Renaming): KnownMove {
  const renamed = <T>(data: T): T => JSON.parse(renameIn(JSON.stringify(data), names)) as T;
  const inFlight = 'message' in move ? renamed(world.inFlight) : [];
  return { move: renamed(move), in: { ...world, inFlight } };
}

/** How many renamings of one solution are worth simulating. */
const MOST_TRIED = 6;

/**
 * What is left of a solution after the moves that were `made`, under each of the renamings that account for most of those.
 * Nodes of one kind need not be interchangeable, so the caller must check that a plan wins.
 */
export function remaindersOf(
  solution: readonly KnownMove[],
  made: readonly KnownMove[],
): readonly (readonly KnownMove[])[] {
  const madeGists = made.map((move) => gistOf(move));
  const fits = new Map<
    string,
    { readonly names: Renaming; readonly left: readonly KnownMove[]; readonly inOrder: number }
  >();
  for (const names of renamingsOf(solution[0]!.in)) {
    const gists = solution.map((move) => gistOf(move, names));
    if (fits.has(gists.join())) continue;
    const matched = new Set<number>();
    for (const gist of madeGists) matched.add(gists.findIndex((one, i) => one === gist && !matched.has(i)));
    const inOrder = madeGists.filter((gist, i) => gist === gists[i]).length;
    fits.set(gists.join(), { names, left: solution.filter((_, i) => !matched.has(i)), inOrder });
  }
  return [...fits.values()]
    .sort((a, b) => a.left.length - b.left.length || b.inOrder - a.inOrder)
    .slice(0, MOST_TRIED)
    .map(({ names, left }) => left.map((move) => renamedMove(move, names)));
}
