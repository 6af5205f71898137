/** The line under the lab's figure, which says how to inject faults. */
import type { ReactElement } from 'react';
import type { Protocol } from '../../engine/protocol.ts';
import type { World } from '../../engine/world.ts';

/** What the protocol's nodes are called, with the article. */
function nodeWord({ viewModel }: Protocol, world: World): string {
  if (viewModel.scenery === 'camp') return 'a general';
  if (viewModel.scenery === 'theatre') return 'a machine';
  const kinds = [...new Set(world.nodes.map(({ kind }) => kind))].filter((kind) => kind !== 'client');
  const word = kinds.length === 1 ? kinds[0]! : 'node';
  return `${/^[aeiou]/.test(word) ? 'an' : 'a'} ${word}`;
}

export function FaultHint({
  protocol,
  world,
}: {
  readonly protocol: Protocol;
  readonly world: World;
}): ReactElement {
  const { scenery } = protocol.viewModel;
  const press = matchMedia('(pointer: coarse)').matches ? 'Tap' : 'Click';
  // The theater and the post office draw no links to cut.
  const canDrag = scenery === undefined || scenery === 'camp';
  return (
    <p>
      {press} {nodeWord(protocol, world)} to {scenery === 'camp' && 'make it a traitor or '}crash it.{' '}
      {canDrag && (
        <span className="lab-drag-hint">Drag across the {scenery ?? 'network'} to partition it.</span>
      )}
    </p>
  );
}
