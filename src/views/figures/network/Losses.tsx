/** While the figure plays, a cross marks where a message has just been lost. Otherwise it would merely vanish. */
import type { ReactElement } from 'react';
import { endOf } from '../../../simulator/timeline/messages.ts';
import type { AnnotatedFigure } from '../../shared/arrows/annotations.ts';
import { cross } from '../../shared/arrows/arrow-paths.ts';
import { lengthOf, poseAt } from '../../shared/drawing/path.ts';
import type { NetworkProps } from '../../shared/input/network-input.ts';
import { useSkipping } from '../../shared/motion/motion.ts';
import { useMarks } from '../../shared/subject/marks.ts';

/** How many events a cross stays at most. */
const LINGER = 12;

export function Losses({
  branch,
  moment,
  playhead,
  figure,
}: Pick<NetworkProps, 'branch' | 'moment' | 'playhead'> & {
  readonly figure: AnnotatedFigure;
}): ReactElement | null {
  const { stop, subject } = useMarks();
  const { index, world } = moment;
  if (useSkipping(playhead)) return null;
  const crosses = branch?.moments
    .slice(Math.max(index - LINGER, stop?.from ?? 0) + 1, index + 1)
    .flatMap((one) => {
      const { message } = one;
      if (!message || endOf(one) !== 'lost' || world.now - one.world.now > world.network.latencyMax)
        return [];
      const link = figure.linkOf(message);
      // On the trail of another message, the cross would say that that one was lost.
      const hasTrail = subject?.messages.some(
        ({ message: { from, to }, sent }) =>
          sent.index <= index && [from, to].every((end) => end === message.from || end === message.to),
      );
      if (!link || hasTrail || figure.viewModel.messageDisplay(message, one.world).shape === 'heartbeat')
        return [];
      return cross(poseAt(link, lengthOf(link) * figure.lossOf(message, link, one.world.now)).at, 5);
    });
  return crosses?.length ? (
    <svg className="trails" aria-hidden="true">
      <path className="trail-cross" d={crosses.join('')} />
    </svg>
  ) : null;
}
