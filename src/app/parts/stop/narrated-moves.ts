import type { LessonStop } from '../../../course/lesson/stops.ts';
import type { Run } from '../../../simulator/drivers/run.ts';
import { eventAt } from '../../../simulator/timeline/timeline.ts';
import { actionInWords } from '../../../views/narration/action.ts';

/** For each stop, its invited moves as sentences. In print, nobody can make them. */
export const narratedMoves = (stops: readonly LessonStop[], { protocol, branch }: Run): readonly string[] =>
  stops.map(({ invitations = [] }) =>
    invitations
      .flatMap(({ to, moves }) =>
        moves.map((_, i) => actionInWords(protocol, eventAt(branch, to - moves.length + 1 + i)!)),
      )
      .join(' '),
  );
