/** The messages of a figure: tokens for those in flight, and the trails that stay. */
import { type ReactElement, useLayoutEffect, useRef } from 'react';
import { direction } from '../drawing/geometry.ts';
import { useLanding, usePlaying, useSkipping } from '../motion/motion.ts';
import type { NetworkInput, NetworkProps } from '../input/network-input.ts';
import type { Annotations } from './annotations.ts';
import type { ArrangedFigure } from './arrangement.ts';
import { MessageToken } from './MessageToken.tsx';
import { faceOnLink } from './token-face.ts';
import { passingShift } from './passing.ts';
import { Trails } from './Trails.tsx';
import { queueShifts } from './queue.ts';
import './messages.css';

interface Props
  extends
    Pick<NetworkProps, 'playhead' | 'selection'>,
    Pick<NetworkInput, 'pressMessage' | 'dropMessage'>,
    Pick<ArrangedFigure, 'resting' | 'em'> {
  readonly annotations: Annotations;
  /** The figure's width in px. */
  readonly width: number;
  /** The figure draws an arrow below each token, which then needs no arrowhead of its own. */
  readonly hasArrows?: boolean;
}

export function Messages({
  resting,
  em,
  annotations,
  width,
  hasArrows,
  playhead,
  selection,
  pressMessage,
  dropMessage,
}: Props): ReactElement {
  const isSkipping = useSkipping(playhead);
  const tokens = isSkipping ? [] : annotations.tokens;
  const playing = usePlaying(playhead);
  const landing = useLanding(playhead);
  const earlier = useRef(tokens);
  useLayoutEffect(() => {
    earlier.current = tokens;
  });
  const isHeldUp = !resting && tokens.some(({ endsAt }) => endsAt < playhead.t);
  const queued = isHeldUp
    ? queueShifts(
        tokens.filter(({ id }) => !landing?.includes(id)),
        playhead.t,
        em,
      )
    : undefined;
  const drawn =
    resting?.tokens ??
    tokens.map((token) => ({
      face: faceOnLink(token, em),
      crowd: [token],
      at: undefined,
      isWaiting: false,
      heading: direction(token.path[0]!, token.aim),
    }));
  return (
    <div className="flights">
      {isSkipping && (
        <p className="flights-skipping" aria-hidden="true">
          Skipping ahead »
        </p>
      )}
      <Trails
        {...annotations}
        trails={resting?.trails ?? annotations.trails}
        labels={resting?.labels ?? []}
      />
      {drawn.map(({ crowd, face, at, heading, isWaiting }) => (
        <MessageToken
          key={crowd[0]!.id}
          {...{ at, face, crowd, playhead, earlier }}
          heading={
            hasArrows
              ? isWaiting
                ? heading
                : undefined
              : !at && crowd[0]!.shape === 'heartbeat'
                ? undefined
                : heading
          }
          shift={at ? undefined : (queued?.get(crowd[0]!.id) ?? passingShift(crowd[0]!, face, tokens, width))}
          selected={crowd.find(({ id }) => selection?.kind === 'message' && selection.id === id)?.id}
          isLanding={!at && landing?.includes(crowd[0]!.id) === true && crowd[0]!.endsAt <= playhead.t}
          isTabStop={!playing || at !== undefined}
          onPress={pressMessage}
          onDrop={dropMessage}
        />
      ))}
    </div>
  );
}
