/** Creates variants of a lesson with different node names, for asking its questions again. */
import type { Protocol } from '../../../engine/protocol.ts';
import type { Lesson } from '../lesson.ts';
import { withNodesRenamed } from './rename-nodes.ts';
import { checkClaims } from '../checks/check-claims.ts';
import { setupOfLesson, usualNodes } from './setup.ts';

/**
 * Rotates the names of interchangeable nodes, unless a claim would fail. Each node keeps its place in the cluster, and
 * so its delays and timeouts. The run must stay the same, because the text and labels say more than the claims check.
 */
export function variantOf(lesson: Lesson, protocol: Protocol, seed: number): Lesson {
  const { cluster, beside } = lesson;
  // A client tells servers apart only by their places.
  const setup = setupOfLesson({ ...lesson, cluster: { ...cluster, clients: [] } }, protocol, () => undefined);
  const rings = (protocol.symmetric?.(setup) ?? []).map((kind) => setup.cluster.byKind.get(kind) ?? []);
  const names = rings.flatMap((ring) =>
    ring.map(
      (name, i) => [name, ring[(i + 1 + (seed % Math.max(1, ring.length - 1))) % ring.length]!] as const,
    ),
  );
  if (beside || names.length < 2) return lesson;
  const nodes = cluster.nodes.length > 0 ? cluster.nodes : usualNodes(protocol);
  const variant = withNodesRenamed({ ...lesson, cluster: { ...cluster, nodes } }, new Map(names));
  return checkClaims(variant, protocol).problems.length === 0 ? variant : lesson;
}
