/** Maps the options of a `pick=node` question to nodes in the figure. */
import { plain, type Prediction } from '../../course/lesson/lesson.ts';
import type { Pickable } from '../../views/shared/input/network-input.ts';

/** The lesson checker ensures that each option is the name of a node. */
export function pickableOf(
  options: readonly Pick<Prediction['options'][number], 'text'>[],
  pick: (option: number) => void,
): Pickable {
  const nodes = options.map(({ text }) => plain(text));
  return {
    nodes,
    onPick: (id) => {
      if (nodes.includes(id)) pick(nodes.indexOf(id));
    },
  };
}
