/** Renames the nodes of a lesson. */
import type { NodeId } from '../../../engine/world.ts';
import type { Lesson } from '../lesson.ts';

/** Replaces node ids throughout a lesson. */
export function withNodesRenamed(lesson: Lesson, names: ReadonlyMap<NodeId, NodeId>): Lesson {
  // The first alternative skips image data, in which a name can occur by chance.
  const known = new RegExp(`"src":"data:[^"]*"|\\b(${[...names.keys()].join('|')})\\b`, 'g');
  return JSON.parse(JSON.stringify(lesson).replace(known, (name) => names.get(name) ?? name)) as Lesson;
}
