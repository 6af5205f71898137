/** A picture's nodes, with what the text marks and what the reader has selected. */
import type { ReactElement } from 'react';
import type { NodeId } from '../../../engine/world.ts';
import type { NetworkInput, NetworkProps } from '../../shared/input/network-input.ts';
import { useMarks } from '../../shared/subject/marks.ts';
import { NetworkNode } from './NetworkNode.tsx';
import type { NodeShape } from './node-shape.ts';

interface Props
  extends
    Pick<NetworkProps, 'playhead' | 'selection' | 'pickable'>,
    Pick<NetworkInput, 'stop' | 'press' | 'walk'> {
  readonly shapes: readonly NodeShape[];
  /** The nodes whose value the stop has changed. */
  readonly changed?: readonly NodeId[] | undefined;
}

export function NetworkNodes(props: Props): ReactElement {
  const { shapes, changed, playhead, selection, pickable, stop, press, walk } = props;
  const marks = useMarks();
  return (
    <>
      {shapes.map((nodeShape) => (
        <NetworkNode
          key={nodeShape.id}
          {...{ nodeShape, playhead }}
          tag={marks.tags?.[nodeShape.id]}
          selected={selection?.kind === 'node' && selection.id === nodeShape.id}
          marked={marks.nodes.has(nodeShape.id)}
          isInvited={marks.invited?.nodes.includes(nodeShape.id) ?? false}
          isChanged={changed?.includes(nodeShape.id) ?? false}
          pickable={pickable?.nodes.includes(nodeShape.id) ?? false}
          tabStop={nodeShape.id === stop}
          onPress={press}
          onNavigate={walk}
        />
      ))}
    </>
  );
}
