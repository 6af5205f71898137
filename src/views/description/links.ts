/** Describes the sides of a partition, and the links that are cut or slow besides. */
import { groupsOf } from '../../engine/groups.ts';
import { listInWords, withVerb } from '../../engine/words.ts';
import { isCut, type NodeId, slownessOf, type World } from '../../engine/world.ts';
import { cutBetween } from '../shared/partition/cuts.ts';
import { grouped } from './grouped.ts';

/** A client does not join the sides that it reaches. */
export function linksInWords(world: World, isClient: (id: NodeId) => boolean): readonly string[] {
  const { ids } = world.setup.cluster;
  const isOpen = (a: NodeId, b: NodeId): boolean => cutBetween(world, a, b) !== 'both';
  const servers = ids.filter((id) => !isClient(id));
  const sides = groupsOf(servers, isOpen);
  const isAcross = (a: NodeId, b: NodeId): boolean =>
    !isClient(a) && !isClient(b) && !sides.some((side) => side.includes(a) && side.includes(b));
  /** Clients never write to each other, so after a partition their link is not worth a sentence. */
  const matters = (a: NodeId, b: NodeId): boolean =>
    a !== b && !(sides.length > 1 && isClient(a) && isClient(b));
  const related = (verbs: readonly [string, string], holds: (a: NodeId, b: NodeId) => boolean): string[] =>
    grouped(ids.map((a) => [a, listInWords(ids.filter((b) => matters(a, b) && holds(a, b)))])).flatMap(
      ([nodes, others]) => (others ? `${withVerb(nodes, ...verbs)} ${others}.` : []),
    );
  const isFirst = (a: NodeId, b: NodeId): boolean =>
    isClient(a) === isClient(b) ? ids.indexOf(a) < ids.indexOf(b) : isClient(a);
  return [
    ...(sides.length > 1 ? [`A partition separates ${sides.map(listInWords).join(' from ')}.`] : []),
    ...related(
      ['is cut off from', 'are cut off from'],
      (a, b) => isFirst(a, b) && !isOpen(a, b) && !isAcross(a, b),
    ),
    ...related(['cannot send to', 'cannot send to'], (a, b) => isCut(world, a, b) && isOpen(a, b)),
    ...related(
      ['sends slowly to', 'send slowly to'],
      (a, b) => slownessOf(world, a, b) > 0 && !isCut(world, a, b),
    ),
  ];
}
