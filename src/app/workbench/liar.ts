/** The actions behind the simple choices of lying: on a node, and on a message. */
import type { Action } from '../../engine/action.ts';
import type { Adversary } from '../../engine/adversary.ts';
import { equivocationTo } from '../../engine/equivocation.ts';
import { sameContent } from '../../engine/fingerprint.ts';
import { type Body, type Message, type NodeId, nodeOf, type World } from '../../engine/world.ts';
import { ifPossible, readingInput } from '../../engine/impossible.ts';
import { isActive } from '../../engine/node-faults.ts';
import type { Branch, Moment } from '../../simulator/timeline/timeline.ts';

/** Liars who contradict each other fool nobody, so a new one tells each node the story that the others tell it. */
function joiningOthers(adversary: Adversary, { byzantine, setup }: World, node: NodeId): readonly Action[] {
  const liars = Object.entries(byzantine)
    .map(([id, way]) => ({ id, audience: adversary.otherAudience?.(way, id, setup) ?? [] }))
    .filter(({ audience }) => audience.length > 0);
  const audience = liars[0]?.audience.filter((id) => id !== node && !(id in byzantine)) ?? [];
  // Their second copies reach each other anyway. A liar in the audience would miss the first.
  const turned = [...liars.filter((one) => one.audience.includes(node)).map(({ id }) => id), node];
  return audience.length === 0
    ? []
    : turned.map((id) => ({ kind: 'turn', node: id, way: equivocationTo(audience) }));
}

/** Makes a message in flight say something else, with valid signatures. Undefined if its sender could not sign that. */
export function lieIn(
  { tampering, forgery }: Adversary,
  world: World,
  message: Message,
  word: string,
): { readonly body: Body; readonly actions: readonly Action[] } | undefined {
  const { id, from, to } = message;
  const text = tampering!.signedAgain?.(message, word);
  if (text !== undefined && !(from in world.byzantine && isActive(nodeOf(world, from)))) return undefined;
  const body = ifPossible(() =>
    readingInput(() =>
      text === undefined ? tampering!.rewrite(message, word, world) : forgery!.forge(text, from, to, world),
    ),
  );
  const actions: readonly Action[] =
    text === undefined
      ? [{ kind: 'tamper', message: id, text: word }]
      : [
          { kind: 'drop', message: id },
          { kind: 'forge', node: from, to, text },
        ];
  return body && { body, actions };
}

/** What the strategy would have made of the messages that the node has already sent. */
function rewritten(adversary: Adversary, world: World, node: NodeId, way: string): readonly Action[] {
  const turned = { ...world, byzantine: { ...world.byzantine, [node]: way } };
  return world.inFlight.flatMap((message) => {
    const wanted = message.from === node && adversary.say(way, message.body, node, message.to, turned);
    if (!wanted || wanted === message.body) return [];
    const lies = adversary.tampering
      ?.replacements(message, turned)
      .map((word) => lieIn(adversary, turned, message, word));
    return lies?.find((lie) => lie && sameContent(lie.body, wanted))?.actions ?? [];
  });
}

/** Empty if the node has no strategy that lies by itself. */
export function liarActions(adversary: Adversary, world: World, node: NodeId): readonly Action[] {
  const way = adversary.ways(node, world.setup).find(({ isUsualLie }) => isUsualLie)?.text;
  if (way === undefined) return [];
  const joining = joiningOthers(adversary, world, node);
  return joining.length > 0
    ? joining
    : [{ kind: 'turn', node, way }, ...rewritten(adversary, world, node, way)];
}

/** The usual lie could be a task's whole solution, so its liar starts with the truth where the protocol allows that. */
export const liarInTask = (adversary: Adversary, world: World, node: NodeId): readonly Action[] =>
  adversary.ways(node, world.setup).some(({ text }) => text === 'honest') && adversary.worst
    ? [{ kind: 'turn', node, way: 'honest' }]
    : liarActions(adversary, world, node).filter(({ kind }) => kind === 'turn');

/**
 * The moment from which a general's lies can be chosen: the present while it has something left to send, and otherwise the
 * latest action of the user or the scenario after which it had.
 */
export function momentForLies(
  adversary: Adversary,
  { moments }: Branch,
  index: number,
  node: NodeId,
): number {
  const hasChoice = ({ world }: Moment): boolean =>
    adversary.statements({ ...world, byzantine: { [node]: 'honest', ...world.byzantine } }, node).length > 0;
  const isCandidate = (moment: Moment): boolean => [0, index].includes(moment.index) || moment.by === 'user';
  return (
    moments.slice(0, index + 1).findLast((moment) => isCandidate(moment) && hasChoice(moment))?.index ?? index
  );
}

/** A task must allow these before a node's menu offers any lie: becoming a liar, or staying one. */
export const firstLies = (adversary: Adversary, world: World, node: NodeId): readonly Action[] => [
  { kind: 'turn', node, way: world.byzantine[node] ?? '' },
  ...(node in world.byzantine ? [] : liarInTask(adversary, world, node)),
];
