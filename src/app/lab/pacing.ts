/**
 * The lab's pace: messages move as in lessons, and after an action it plays to the outcome, lingers there and goes on. It looks
 * ahead on a hidden branch, so the visible one holds only what was shown and user actions apply at its end.
 */
import {
  advance,
  forkRun,
  latest,
  type Run,
  tick,
  upcoming,
  type Workload,
} from '../../simulator/drivers/run.ts';
import { hasRole, traitsOf } from '../../engine/action.ts';
import { issuedCommands } from '../../playback/lab/commands.ts';
import { decidesOnce, leaderIn, MOST_COMMANDS } from '../../playback/lab/workload.ts';
import { LONGEST } from '../../playback/player/cursor.ts';
import type { Player, PlayerRules } from '../../playback/player/player.ts';
import { type Leg, reachedAt, type Schedule, schedule } from '../../simulator/timeline/schedule.ts';
import { prefersReducedMotion } from '../../views/ui/reduced-motion.ts';
import { keyEventsOf } from '../../simulator/timeline/key-events.ts';
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { ExplainedOutcome } from '../../playback/explanation/outcomes/outcome.ts';
import {
  isByHand,
  isSetting,
  lastAction,
  notableActions,
  outcomeAt,
} from '../../playback/explanation/situation.ts';
import { wayToOutcome } from '../../playback/explanation/way-to-outcome.ts';
import { toppledLeader } from '../../playback/explanation/outcomes/toppled.ts';
import type { Moment } from '../../simulator/timeline/timeline.ts';
import { isPresenting } from '../shell/presenting.ts';
import { type AfterOutcome, afterOutcome, isRoutine } from './after-outcome.ts';
import { playToOutcome } from '../explanation/play-to-outcome.ts';
import { reportingFailure } from '../explanation/report-failure.ts';

/** The lookahead in moments: during playback, and when searching for a key event. */
const AHEAD = 60;
const FAR = 2000;

/** The last legs of the lookahead are held back, because their wave of messages may be incomplete. */
const OPEN_LEGS = 3;

/** A lab without a leader looks for one this many moments ahead. */
const ELECTION_AHEAD = 150;

/** How long the evidence of an outcome stands, in real ms at speed 1. */
export const LINGER_MS = 4000;

/** Playback pauses after this many events, because every one of them stays in memory. */
export const MAX_UNATTENDED_EVENTS = 20_000;

export interface LabPacing extends Required<Pick<PlayerRules, 'pace' | 'aftermath'>> {
  /** The player's `version` at which no further key event was found. */
  readonly quietAt: StoreApi<number | undefined>;
  /** The moment at which the lab last stopped by itself, for a violation or a stall. */
  readonly stoppedAt: StoreApi<Moment | undefined>;
  readonly setWorkload: (workload: Workload | undefined) => void;
  /** Plays to the next key event and returns whether there is one. */
  readonly playToNext: () => boolean;
  /** Sets an idle run in motion after an action that did not do so itself. */
  readonly showConsequence: () => void;
}

const durationOf = (legs: readonly Leg[]): number => legs.reduce((sum, { ms, rest }) => sum + ms + rest, 0);

/** The moment at which a leader appears, if there is none at moment `from`. Extends `ahead` to find it. */
function electionAhead(ahead: Run, from: number, workload: Workload | undefined): number | undefined {
  const { protocol, branch } = ahead;
  if (leaderIn(protocol, branch.moments[from]!.world)) return undefined;
  for (let index = from + 1; index <= from + ELECTION_AHEAD; index++) {
    const moment = branch.moments[index] ?? tick(ahead, Infinity, workload);
    if (!moment || moment.by === 'user') return undefined;
    if (leaderIn(protocol, moment.world)) return index;
  }
  return undefined;
}

/** What the user's last action leads to, if the lab plays to that. The explanation shares this forecast. */
function outcomeOfAction(player: Player, scriptEnd: number): ExplainedOutcome | undefined {
  const [run, { index, workload }] = [player.run(), player.store.getState()];
  const start = Math.min(scriptEnd, run.branch.firstFork ?? scriptEnd);
  const cause = lastAction(run.branch, start, index);
  if (!cause || isByHand(cause) || isSetting(cause)) return undefined;
  const { hidden } = player.protocol.viewModel;
  const outcome = reportingFailure(() => outcomeAt({ run, index, start, workload, hidden }), cause);
  // An open outcome is judged again from time to time, which is no reason to stop.
  return outcome && run.branch.moments[outcome.outcome.forecast.from]!.by === 'user' ? outcome : undefined;
}

/** The first moment of a stretch at which a run that was safe violates a property. */
function firstViolation({ branch: { moments } }: Run, from: number, to: number): number | undefined {
  if (moments[from]!.broken.length > 0) return undefined;
  return moments.slice(from + 1, to + 1).find(({ broken }) => broken.length > 0)?.index;
}

/** The moment of a stretch at which the user's last change of delay or loss first topples a leader. */
function firstToppling(ahead: Run, start: number, from: number, to: number): number | undefined {
  const cause = lastAction(ahead.branch, start, from);
  if (!cause || !isSetting(cause) || toppledLeader(ahead, cause.index, from)) return undefined;
  return toppledLeader(ahead, from, to)?.subject.at;
}

/** `start` is the last moment of the scenario's script. */
export function labPacing(player: Player, start: number): LabPacing {
  const quietAt = createStore<number | undefined>(() => undefined);
  const stoppedAt = createStore<Moment | undefined>(() => undefined);

  const workload = (): Workload | undefined => player.store.getState().workload;
  const lookAhead = (): Run => {
    const run = player.run();
    return forkRun(run, latest(run).index, run.branch.id);
  };
  const playOut = ({ legs }: Schedule, { branch }: Run, then?: () => void): void => {
    const ms = durationOf(legs);
    const paced = { legs, ms, moves: 0, point: legs.at(-1)!.index };
    const isStill = then === undefined && prefersReducedMotion();
    player.playOut(
      paced,
      (isOver) => isOver && then?.(),
      isStill ? ms : reachedAt(paced, player.head.t),
      branch,
    );
  };

  /** Pauses a run that has gone on for too long, and says why. */
  const stopsAt = (index: number, limit: number): boolean => {
    const isSpent =
      workload() !== undefined && issuedCommands(player.run().branch).byWorkload >= MOST_COMMANDS;
    if (!isSpent && index < limit) return false;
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

  const goOn = (limit?: number): void => {
    if (!play(limit)) player.play();
  };

  /** A presenter talks over the evidence for as long as it takes, and so does not want the run to go on. */
  const proceed = (next: AfterOutcome, limit?: number): void => {
    const moment = player.moment();
    if (next === 'stop') stoppedAt.setState(moment, true);
    else if (next === 'go on') goOn(limit);
    else if (!isPresenting() && canContinue(player)) {
      const [{ index }, { t }] = [moment, player.head];
      const legs = [{ from: t, to: t, index, ms: 0, rest: LINGER_MS, isLingering: true }];
      player.playOut({ legs, ms: LINGER_MS, moves: 0, point: index }, (isOver) => isOver && goOn(limit));
    }
  };

  /** Returns whether there is an outcome to show. `isFresh`: the user has just acted, so it may be the moment on screen. */
  const showOutcome = (isFresh: boolean, goesOn = true): boolean => {
    const outcome = outcomeOfAction(player, start);
    if (!outcome) return false;
    const { action } = lastAction(player.run().branch, 0, player.moment().index)!;
    const next = afterOutcome(outcome, action!);
    const onArrival = (): void => {
      if (goesOn || next === 'stop') proceed(next);
    };
    if (playToOutcome({ player, outcome, onArrival, startsAtOnce: isRoutine(action!) })) return true;
    if (isFresh) onArrival();
    return isFresh;
  };

  /** Returns false if the timeline is full, which even playback then reports. */
  const play = (limit = player.store.getState().index + MAX_UNATTENDED_EVENTS): boolean => {
    const { index } = player.store.getState();
    if (stopsAt(index, limit) || showOutcome(false)) return true;
    const ahead = lookAhead();
    const elected = electionAhead(ahead, index, workload());
    // A recorded action ends the stretch, because the way to its outcome has its own pace.
    const action = notableActions(ahead.branch, index, latest(ahead).index)[0];
    const to = elected ?? Math.min(index + AHEAD, action?.index ?? Infinity);
    while (latest(ahead).index < to && tick(ahead, Infinity, workload()));
    const reached = Math.min(latest(ahead).index, to);
    const violated = firstViolation(ahead, index, reached);
    const toppled = reportingFailure(() => firstToppling(ahead, start, index, reached), ahead.branch);
    const last = violated ?? toppled ?? reached;
    if (last === index || last >= LONGEST) return last === index;
    const stretch = { protocol: player.protocol, branch: ahead.branch, from: index, to: last };
    const whole =
      elected === last
        ? wayToOutcome([{ ...stretch, events: [elected], cited: [] }], index > start)
        : schedule(stretch, 0, undefined, Infinity);
    // There is nothing to read first, and a new run opens on its first timeout.
    const legs = whole.legs.slice(1).filter(({ isSkip, from }) => !isSkip || from > 0);
    const next = violated !== undefined ? 'stop' : toppled !== undefined ? 'linger' : 'go on';
    const isOpen = last === index + AHEAD && elected !== last && next === 'go on' && legs.length > OPEN_LEGS;
    playOut({ ...whole, legs: isOpen ? legs.slice(0, -OPEN_LEGS) : legs }, ahead, () => proceed(next, limit));
    return true;
  };

  const playToNext = (): boolean => {
    const { protocol } = player;
    player.stop();
    const { index, version } = player.store.getState();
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
        playOut({ ...whole, legs: whole.legs.slice(1) }, ahead);
        return true;
      }
      if (
        isWhole &&
        (latest(ahead).index >= Math.min(most, LONGEST) || advance(ahead, Infinity, AHEAD, workload()) === 0)
      ) {
        quietAt.setState(version);
        return false;
      }
    }
  };

  return {
    quietAt,
    playToNext,
    stoppedAt,
    pace(cause, before) {
      // With reduced motion, only Play sets the lab running.
      const goesOn = cause === 'play' || before.time === 'playing' || !prefersReducedMotion();
      if (showOutcome(cause === 'act', goesOn)) return true;
      if (goesOn) return play();
      playToNext();
      return true;
    },
    // Lies, settings and drops can be staged in an idle lab, unless it has stopped by itself.
    aftermath: (action) => ({
      plays:
        (hasRole(action, 'fault', 'repair') && !traitsOf(action).prepares) ||
        isRoutine(action) ||
        stoppedAt.getState() === player.moment() ||
        (action.kind === 'turn' &&
          !decidesOnce(player.protocol) &&
          outcomeOfAction(player, start)?.subject.at === player.moment().index),
    }),
    showConsequence() {
      const now = player.position();
      if (now.time === 'idle' && now.mode === 'lab' && player.moment().by === 'user')
        player.open({ ...now, time: 'playing' });
    },
    setWorkload(next) {
      player.store.setState({ workload: next });
      // What was scheduled assumed the other workload.
      player.open(player.position());
    },
  };
}

/** Whether the run can go on from the moment shown. */
export function canContinue(player: Player): boolean {
  const { index, workload } = player.store.getState();
  return index < latest(player.run()).index || upcoming(player.run(), workload) !== undefined;
}
