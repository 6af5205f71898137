/** Plays from the user's last action to its outcome. The lab and a lesson's what-if share this. */
import type { ExplainedOutcome } from '../../playback/explanation/outcomes/outcome.ts';
import { lastAction } from '../../playback/explanation/situation.ts';
import { type ExplainedStretch, stretchTo, wayToOutcome } from '../../playback/explanation/way-to-outcome.ts';
import type { Player } from '../../playback/player/player.ts';
import { advance, forkRun, latest } from '../../simulator/drivers/run.ts';
import { reachedAt } from '../../simulator/timeline/schedule.ts';
import { indexAt } from '../../simulator/timeline/timeline.ts';
import { prefersReducedMotion } from '../../views/ui/reduced-motion.ts';

export interface PlayerOutcome {
  readonly player: Player;
  readonly outcome: ExplainedOutcome | undefined;
  /** The lab shows the timers race, and may go on from the outcome. Without this, the run rests there. */
  readonly onArrival?: () => void;
  /** The action is routine, so the picture does not pause after it. */
  readonly startsAtOnce?: boolean;
}

/** The way to a run's outcome, unless the picture has reached it. */
export function stretchAhead({ player, outcome }: PlayerOutcome): ExplainedStretch | undefined {
  const [run, { index }] = [player.run(), player.moment()];
  // A later action on this branch ends the forecast, so playback is free until it gets there.
  const isSuperseded = lastAction(run.branch, index, latest(run).index) !== undefined;
  return outcome && outcome.subject.at > index && !isSuperseded ? stretchTo(outcome) : undefined;
}

const endOf = ({ branch, to }: ExplainedStretch): number => branch.moments[to]!.world.now;

/** The first run sets the clock, so it goes on until the second has its outcome too. */
function lasting(player: Player, own: ExplainedStretch | undefined, until: number): ExplainedStretch {
  if (own && endOf(own) >= until) return own;
  const ahead = forkRun(player.run(), latest(player.run()).index, 0);
  advance(ahead, until);
  const to = indexAt(ahead.branch, until);
  return { from: player.moment().index, events: [], cited: [], ...own, ...ahead, to };
}

/** Returns whether an outcome was still ahead. */
export function playToOutcome(first: PlayerOutcome, second?: PlayerOutcome): boolean {
  const { player, onArrival, startsAtOnce } = first;
  const [own, other] = [stretchAhead(first), second && stretchAhead(second)];
  const main = other ? lasting(player, own, endOf(other)) : own;
  if (!main) return false;
  const way = wayToOutcome(other ? [main, other] : [main], onArrival !== undefined);
  const { rest, landing } = way.legs[0]!;
  const reached = Math.max(reachedAt(way, player.head.t), startsAtOnce && !landing ? rest : 0);
  player.playOut(
    way,
    (isOver) => isOver && onArrival?.(),
    prefersReducedMotion() ? way.ms : reached,
    main.branch,
  );
  return true;
}
