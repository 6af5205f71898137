/**
 * The lab's player, which paces messages as lessons do and skips idle time. It looks ahead on a hidden
 * branch, so the visible one holds only what was shown and user actions apply at its end.
 */
import {
  advance,
  forkRun,
  latest,
  type Run,
  tick,
  upcoming,
  type Workload,
} from '../../../simulator/drivers/run.ts';
import type { Action } from '../../../engine/action.ts';
import { issuedCommands } from '../../../playback/lab/commands.ts';
import { leaderIn, MOST_COMMANDS } from '../../../playback/lab/workload.ts';
import { LONGEST } from '../../../playback/player/cursor.ts';
import type { Player } from '../../../playback/player/player.ts';
import { type Leg, reachedAt, type Schedule, schedule } from '../../../simulator/timeline/schedule.ts';
import { clamp } from '../../../views/ui/clamp.ts';
import { prefersReducedMotion } from '../../../views/ui/reduced-motion.ts';
import { keyEventsOf } from '../../../simulator/timeline/key-events.ts';

/** The lookahead in moments: during playback, and when searching for a key event. */
const AHEAD = 60;
const FAR = 2000;

/** The last legs of the lookahead are held back, because their wave of messages may be incomplete. */
const OPEN_LEGS = 3;

/** How long the wait for a leader should take, in real ms: when the lab opens, and after a fault. */
const FIRST_ELECTION = 1800;
const LATER_ELECTION = 4500;

/** An election is looked for this many moments ahead, and played at most this many times faster. */
const ELECTION_AHEAD = 150;
const MOST_HURRY = 4;

/** Playback pauses after this many events, because every one of them stays in memory. */
export const MAX_UNATTENDED_EVENTS = 20_000;

const FAULTS: readonly Action['kind'][] = [
  'crash',
  'restart',
  'cut',
  'heal',
  'pause',
  'resume',
  'clock',
  'slow',
];

export interface LabPlayer extends Player {
  setWorkload(workload: Workload | undefined): void;
  /** Plays to the next key event and returns whether there is one. */
  playToNext(start: number): boolean;
}

const durationOf = (legs: readonly Leg[]): number => legs.reduce((sum, { ms, rest }) => sum + ms + rest, 0);

/** Shortens legs evenly, so that they take about `ms` real ms. */
function hurried(legs: readonly Leg[], ms: number): readonly Leg[] {
  const factor = clamp(ms / durationOf(legs), 1 / MOST_HURRY, 1);
  return legs.map((leg) => ({ ...leg, ms: leg.ms * factor, rest: leg.rest * factor }));
}

/**
 * The moment at which a new leader appears, if the viewer is waiting for one at moment `from`: because there is none,
 * or because of a fault just now. Extends `ahead` to find it.
 */
function electionAhead(ahead: Run, from: number, workload: Workload | undefined): number | undefined {
  const { protocol, branch } = ahead;
  const { world, by, action } = branch.moments[from]!;
  const old = leaderIn(protocol, world);
  if (old && !(by === 'user' && FAULTS.includes(action!.kind))) return undefined;
  for (let index = from + 1; index <= from + ELECTION_AHEAD; index++) {
    const moment = branch.moments[index] ?? tick(ahead, Infinity, workload);
    if (!moment) return undefined;
    if ((leaderIn(protocol, moment.world)?.epoch ?? -1) > (old?.epoch ?? -1)) return index;
  }
  return undefined;
}

/** Wraps a player to run at lesson pace. */
export function pacedPlayer(player: Player): LabPlayer {
  /** Resumes the current kind of playback after a user action. */
  let resume: (() => void) | undefined;

  const workload = (): Workload | undefined => player.store.getState().workload;
  const lookAhead = (): Run => {
    const run = player.run();
    return forkRun(run, latest(run).index, run.branch.id);
  };
  const playOut = ({ legs }: Schedule, { branch }: Run, then?: () => void): void => {
    const ms = durationOf(legs);
    const paced = { legs, ms, moves: 0, point: legs.at(-1)!.index };
    const isStill = then === undefined && prefersReducedMotion();
    const done = (isOver?: boolean): void => {
      if (isOver && then) then();
      else resume = undefined;
    };
    player.playOut(paced, done, isStill ? ms : reachedAt(paced, player.head.t), branch);
  };

  /** Pauses a run that has gone on for too long, and says why. */
  const stopsAt = (index: number, limit: number): boolean => {
    const isSpent =
      workload() !== undefined && issuedCommands(player.run().branch).byWorkload >= MOST_COMMANDS;
    if (!isSpent && index < limit) return false;
    resume = undefined;
    player.store.setState(
      isSpent
        ? {
            workload: undefined,
            notice: `The lab paused, because the workload has issued all its ${MOST_COMMANDS} commands. Reset starts a new run.`,
          }
        : {
            notice: `The lab paused after ${MAX_UNATTENDED_EVENTS.toLocaleString('en')} events, to limit its use of memory. Play continues, and Reset starts a new run.`,
          },
    );
    return true;
  };

  const play = (limit = player.store.getState().index + MAX_UNATTENDED_EVENTS): void => {
    const { index } = player.store.getState();
    if (stopsAt(index, limit)) return;
    const ahead = lookAhead();
    const election = electionAhead(ahead, index, workload());
    const to = election ?? index + AHEAD;
    while (latest(ahead).index < to && tick(ahead, Infinity, workload()));
    const last = Math.min(latest(ahead).index, to);
    resume = () => play();
    if (last === index || last >= LONGEST) {
      resume = undefined;
      player.play();
      return;
    }
    const whole = schedule(
      { protocol: player.protocol, branch: ahead.branch, from: index, to: last },
      0,
      undefined,
      Infinity,
    );
    // Skip the initial reading pause.
    let legs: readonly Leg[] = whole.legs.slice(1);
    if (election !== undefined) legs = hurried(legs, index === 0 ? FIRST_ELECTION : LATER_ELECTION);
    else if (last === to && legs.length > OPEN_LEGS) legs = legs.slice(0, -OPEN_LEGS);
    playOut({ ...whole, legs }, ahead, () => play(limit));
  };

  const playToNext = (start: number): boolean => {
    const { protocol } = player;
    const { index, playing } = player.store.getState();
    if (playing) player.pause();
    const { branch } = player.run();
    const ahead = lookAhead();
    const most = latest(ahead).index + FAR;
    for (;;) {
      const { events, isWhole } = keyEventsOf({
        protocol,
        hidden: protocol.viewModel.hidden,
        branch: ahead.branch,
        start,
        from: branch,
      });
      const next = events.find((event) => event.index > index);
      if (next) {
        const whole = schedule({ protocol, branch: ahead.branch, from: index, to: next.index }, 0);
        resume = () => playToNext(start);
        playOut({ ...whole, legs: whole.legs.slice(1) }, ahead);
        return true;
      }
      if (
        isWhole &&
        (latest(ahead).index >= Math.min(most, LONGEST) || advance(ahead, Infinity, AHEAD, workload()) === 0)
      )
        return false;
    }
  };

  return {
    ...player,
    play() {
      if (!player.store.getState().playing) play();
    },
    toggle() {
      if (player.store.getState().playing) player.pause();
      else play();
    },
    act(action) {
      const goOn = resume;
      const isDone = player.act(action);
      goOn?.();
      return isDone;
    },
    setWorkload(next) {
      // What was scheduled assumed the other workload.
      const goOn = resume;
      if (goOn) player.pause();
      player.store.setState({ workload: next });
      goOn?.();
    },
    playToNext,
  };
}

/** Whether the run can go on from the moment shown. */
export function canContinue(player: Player): boolean {
  const { index, workload } = player.store.getState();
  return index < latest(player.run()).index || upcoming(player.run(), workload) !== undefined;
}

/**
 * Calls `show` after an action whose consequence a paused lab should show: a fault or a repair, or anything that
 * sets a finished run in motion again.
 */
export function showingConsequences(player: LabPlayer, show: () => void): LabPlayer {
  return {
    ...player,
    act(action) {
      const wasOver = !canContinue(player);
      const isDone = player.act(action);
      const isWanted = FAULTS.includes(action.kind) || (wasOver && ['command', 'fire'].includes(action.kind));
      if (isDone && isWanted && !player.store.getState().playing && canContinue(player)) show();
      return isDone;
    },
  };
}
