/** Draws the lanes of the board: their arrows, tokens and addresses, and the notes among them. */
import { type ReactElement, useLayoutEffect, useRef } from 'react';
import type { NodeId } from '../../../../engine/world.ts';
import { MessageToken } from '../../../shared/arrows/MessageToken.tsx';
import type { TokenShape } from '../../../shared/arrows/token-shape.ts';
import { Trails } from '../../../shared/arrows/Trails.tsx';
import type { NetworkInput, NetworkProps } from '../../../shared/input/network-input.ts';
import { useLanding, useSkipping } from '../../../shared/motion/motion.ts';
import type { BoardDisplay } from './display.ts';
import type { LaneShape } from './lane-shape.ts';
import type { BoardLayout } from './layout.ts';
import '../../../shared/arrows/messages.css';

interface Props
  extends Pick<NetworkProps, 'playhead' | 'selection'>, Pick<NetworkInput, 'pressMessage' | 'dropMessage'> {
  readonly display: BoardDisplay;
}

/** The stem of a node that takes part in a message is darker, as far down as its lowest lane. */
function stemsOf(
  { aside, ring, places, ends, stemTop: top }: BoardLayout,
  lanes: readonly LaneShape[],
): readonly { id: NodeId; left: number; top: number; height: number }[] {
  return (ends === 'stems' ? aside : []).flatMap((id) => {
    const levels = lanes.flatMap(({ row, y, addresses }) =>
      row < ring.length && addresses.some(({ text }) => text === id) ? y : [],
    );
    return levels.length > 0
      ? { id, left: places.get(id)!.at.x, top, height: Math.max(...levels) - top }
      : [];
  });
}

export function LanesView({ display, playhead, selection, pressMessage, dropMessage }: Props): ReactElement {
  const { layout, links, notes } = display;
  const isSkipping = useSkipping(playhead);
  const landing = useLanding(playhead);
  const lanes = isSkipping ? [] : display.lanes;
  const tokens = lanes.flatMap(({ token }) => token ?? []);
  const earlier = useRef<readonly TokenShape[]>(tokens.flatMap(({ crowd }) => crowd));
  useLayoutEffect(() => {
    earlier.current = tokens.flatMap(({ crowd }) => crowd);
  });
  return (
    <div className="flights">
      {isSkipping && (
        <p className="flights-skipping" aria-hidden="true">
          Skipping ahead »
        </p>
      )}
      {stemsOf(layout, lanes).map(({ id, ...place }) => (
        <i key={id} className="board-stem" style={place} />
      ))}
      <Trails
        tokens={[]}
        trails={lanes.flatMap(({ trails }) => trails)}
        notes={notes.labels.map(({ id, text, x, y }) => ({ node: String(id) || 'Note', text, at: { x, y } }))}
        labels={[...lanes.flatMap(({ labels }) => labels), ...notes.labels]}
      />
      {[...links, ...lanes]
        .flatMap(({ addresses }) => addresses)
        .map(({ text, x, y }) => (
          <span
            key={`${x} ${y} ${text}`}
            className="board-address"
            style={{ left: x, top: y }}
            translate="no"
            aria-hidden="true"
          >
            {text}
          </span>
        ))}
      {tokens.map(({ crowd, face, at }) => (
        <MessageToken
          key={crowd[0]!.id}
          {...{ at, face, crowd, playhead, earlier }}
          heading={undefined}
          shift={undefined}
          selected={crowd.find(({ id }) => selection?.kind === 'message' && selection.id === id)?.id}
          isLanding={!at && landing?.includes(crowd[0]!.id) === true && crowd[0]!.endsAt <= playhead.t}
          isTabStop={at !== undefined}
          onPress={pressMessage}
          onDrop={dropMessage}
        />
      ))}
    </div>
  );
}
