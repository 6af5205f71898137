/** A lesson's own copy of a protocol, which carries its choices about the figure to every screen that draws its run. */
import type { Protocol } from '../../../engine/protocol.ts';
import type { Lesson } from '../lesson.ts';

/** Views cache by identity, so all runs of a lesson share one copy of each protocol. */
const copies = new WeakMap<Protocol, Map<string, Protocol>>();

export function lessonProtocol(
  protocol: Protocol,
  { weakened, scenery }: { readonly [Key in 'weakened' | 'scenery']?: Lesson[Key] | undefined },
): Protocol {
  if (!weakened && !scenery) return protocol;
  const key = JSON.stringify([weakened, scenery]);
  const known = copies.get(protocol) ?? new Map<string, Protocol>();
  let copy = known.get(key);
  if (!copy) {
    copy = {
      ...protocol,
      ...(weakened && { weakeningLabels: weakened }),
      ...(scenery && { lessonScenery: scenery }),
    };
    copies.set(protocol, known.set(key, copy)).set(copy, new Map([[key, copy]]));
  }
  return copy;
}
