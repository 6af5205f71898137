/** Follows the explanation of what a player shows, and passes it on to the figure and to screen readers. */
import { useDeferredValue, useLayoutEffect, useMemo } from 'react';
import { reachesIn } from '../../simulator/liveness/reach.ts';
import { latest, type Run, upcoming } from '../../simulator/drivers/run.ts';
import { isActive } from '../../engine/node-faults.ts';
import type { Message } from '../../engine/world.ts';
import { explainPresent } from '../../playback/explanation/outcomes/present.ts';
import type { Explanation, LastingLabel } from '../../playback/explanation/explanation.ts';
import { inheritedFaults } from '../../playback/explanation/outcomes/inherited-faults.ts';
import { answerTo } from '../../playback/explanation/answers/questions.ts';
import {
  comparedActions,
  isByHand,
  isOvertaken,
  isSetting,
  lastAction,
  moveEndingAt,
  outcomeAt,
  type PlaceInRun,
} from '../../playback/explanation/situation.ts';
import { decidesOnce } from '../../playback/lab/workload.ts';
import type { Player } from '../../playback/player/player.ts';
import type { Subject } from '../../simulator/timeline/subject.ts';
import { eventAt, type Moment } from '../../simulator/timeline/timeline.ts';
import { type Marks, NO_MARKS, nodesIn } from '../../views/shared/subject/marks.ts';
import { useShortcuts } from '../shell/keyboard.ts';
import { TEXT_THROTTLE_MS, usePlayer } from '../workbench/hooks.ts';
import { closeAnswer, shownExplanationOf } from '../workbench/shown-explanation.ts';
import { moveInWords, userActionsInWords } from './event-list.ts';
import { withKeptPicture } from './kept-picture.ts';
import { useTeaching } from '../workbench/useTeaching.ts';
import { reportingFailure } from './report-failure.ts';
import { claimOf } from '../../playback/explanation/claims/claim.ts';
import { duel } from '../../playback/explanation/claims/duels.ts';
import { refusalsAfter } from '../../playback/explanation/outcomes/duel.ts';
import { toppledLeader } from '../../playback/explanation/outcomes/toppled.ts';
import { equivocates } from '../../playback/explanation/claims/lies.ts';

/**
 * What is explained besides the user's questions. `lab`: the user's actions, and a script's lie, duel, stall or violation once it has
 * come. `what-if`: always something.
 */
export type ExplanationScope = 'lab' | 'what-if' | 'questions';

export interface CurrentExplanation {
  readonly explanation: Explanation;
  /** The user's action that it is about, in words. */
  readonly action: string | undefined;
  readonly isAnswer: boolean;
  /** The run has not yet shown all that the text tells. */
  readonly isAhead: boolean;
  /** While the run plays toward the evidence, this line stands for the text. It tells only what has come true. */
  readonly interim?: string | undefined;
  /** The figure shows its evidence. */
  readonly isDrawn: boolean;
}

/** The headline, where other sentences follow it. */
export const headlineSentence = ({ headline }: Explanation): string =>
  headline.endsWith('?') ? headline : `${headline}.`;

/** Names the actions whose effect is explained, after the faults that are part of both futures. */
function actionsInWords({ protocol, branch }: Run, start: number, last: Moment, isManual: boolean): string {
  const compared = isManual ? moveEndingAt(branch, start, last) : comparedActions(branch, start, last.index);
  const events = compared.map(({ index }) => eventAt(branch, index)!);
  // By hand there are no futures to compare.
  if (isManual) return moveInWords(protocol, events);
  return [
    ...inheritedFaults(branch, start, compared[0]!.index - 1),
    userActionsInWords(protocol, events),
  ].join(' ');
}

function explanationIn(
  situation: PlaceInRun,
  scope: ExplanationScope,
  isManual: boolean,
): Explanation | undefined {
  const { run, index, start, workload, hidden } = situation;
  if (scope === 'questions') return undefined;
  const cause = lastAction(run.branch, start, index);
  const present = (): Explanation => explainPresent(run, index, Math.min(start, index), hidden, isManual);
  if (cause ? isManual || isByHand(cause) : scope === 'what-if') return present();
  if (cause) {
    const forecast = outcomeAt(situation);
    const { kind, subject } = forecast;
    // A setting is news only once it has harmed the run.
    if (scope === 'lab' && isSetting(cause)) {
      const harm = kind !== 'recovers' && kind !== 'unchanged' && index >= subject.at ? forecast : undefined;
      return harm && kind !== 'open' ? harm : (toppledLeader(run, cause.index, index) ?? harm);
    }
    const later = scope === 'lab' && kind !== 'violated' && toppledLeader(run, subject.at, index);
    if (later) return later;
    return isOvertaken(run, index, subject.at) ? present() : forecast;
  }
  if (index < start || isManual) return undefined;
  const { world, broken } = run.branch.moments[index]!;
  const hasLinkFault = world.cuts.some(Boolean);
  // Setup can take away a leader's quorum before the run starts.
  if (
    hasLinkFault &&
    !world.held &&
    reachesIn(run.protocol, run.branch.moments[start]!.world)?.[0]?.suffices === false
  )
    return outcomeAt(situation);
  const isOver = index > start && index === latest(run).index && !upcoming(run, workload);
  const hasFault = index > start && (hasLinkFault || !world.nodes.every(isActive));
  const hasLiar = index > start && Object.keys(world.byzantine).length > 0;
  const hasRivals = refusalsAfter(run, start, index).length > 0;
  if (!isOver && !hasFault && !hasLiar && !hasRivals && broken.length === 0)
    return toppledLeader(run, start, index);
  const found = outcomeAt(situation);
  if (claimOf(equivocates, found.claims) ?? claimOf(duel, found.claims))
    return index >= found.subject.at ? found : undefined;
  const isShown =
    found.kind === 'violated' ? broken.length > 0 : found.kind === 'stuck' && index >= found.subject.at;
  return isShown ? found : undefined;
}

function marksFor(subject: Subject, hidesQuorums: boolean): Marks {
  const from = Math.min(...subject.messages.map(({ sent }) => sent.index));
  const span = subject.messages.length > 0 ? { from: Math.max(0, from - 1), to: subject.at } : undefined;
  return {
    ...NO_MARKS,
    nodes: new Set(subject.nodes.map(({ node }) => node)),
    subject,
    hidesQuorums,
    step: span,
    stop: span,
  };
}

/** The marks for the labels that have come true by moment `now`. */
function useTags(labels: readonly LastingLabel[] | undefined, now: number): Marks | undefined {
  const count = labels?.filter(({ from }) => from <= now).length;
  return useMemo(
    () =>
      labels && {
        ...NO_MARKS,
        tags: Object.fromEntries(labels.slice(0, count).map(({ node, label }) => [node, label])),
      },
    [labels, count],
  );
}

interface ExplanationOptions extends Pick<PlaceInRun, 'topic'> {
  /** The evidence also stays after its moment. */
  readonly isLasting?: boolean;
}

/** `start` is the last moment of the script. */
export function useExplanation(
  player: Player,
  start: number,
  scope: ExplanationScope,
  { isLasting = false, topic }: ExplanationOptions = {},
): CurrentExplanation | undefined {
  useTeaching(player.protocol);
  const {
    runs,
    current,
    index: now,
    playing,
    isLingering,
    mode,
    workload,
    why,
  } = usePlayer(player, TEXT_THROTTLE_MS);
  const { protocol } = player;
  const isManual = mode === 'manual';
  const shownRun = runs[current]!;
  const position = useMemo(() => [shownRun, now, start] as const, [shownRun, now, start]);
  // A forecast takes longer than a frame, so a seek is drawn first. That costs a second render, which playback is spared.
  const isDeferred = !playing && lastAction(shownRun.branch, start, latest(shownRun).index) !== undefined;
  const deferred = useDeferredValue(isDeferred ? position : undefined);
  const [run, index, scripted] = isDeferred && deferred ? deferred : position;
  const first = Math.min(scripted, scope === 'lab' ? (run.branch.firstFork ?? scripted) : scripted);
  const { hidden } = protocol.viewModel;
  const answer = useMemo(
    () => (why === undefined ? undefined : reportingFailure(() => answerTo(shownRun, now, why))),
    [shownRun, now, why],
  );
  const outcome = useMemo(
    () =>
      reportingFailure(
        () => explanationIn({ run, index, start: first, workload, hidden, topic }, scope, isManual),
        lastAction(run.branch, first, index) ?? run.branch,
      ),
    [run, index, first, workload, hidden, topic, scope, isManual],
  );
  const explanation = answer ?? outcome;
  const last = lastAction(run.branch, first, index);
  const cause =
    answer || !outcome || (outcome.isLaterEvent && !(last && isSetting(last) && !isManual))
      ? undefined
      : last;
  const action = useMemo(
    () => cause && actionsInWords(run, first, cause, isManual),
    [run, first, cause, isManual],
  );

  const isAnswer = answer !== undefined;
  // Esc closes a menu or a dialog first.
  useShortcuts(
    [
      {
        keys: ['Esc'],
        always: true,
        when: () => isAnswer && !document.querySelector('.popover, dialog[open]'),
        run: () => closeAnswer(player),
      },
    ],
    true,
  );

  const subject = explanation?.subject;
  const isReached = subject !== undefined && (now === subject.at || (isLasting && now > subject.at));
  const isDrawn = isAnswer || (isReached && (!playing || isLingering === true) && run === shownRun);
  const drawnAt = answer?.subject.at ?? (isDrawn ? now : undefined);
  const isAhead = explanation !== undefined && now < explanation.subject.at;
  const clause = explanation?.opening;
  const opening = clause && now >= clause.context.index ? clause.text : undefined;
  const announcement =
    explanation &&
    [
      action,
      isAhead && 'If the run goes on:',
      headlineSentence(explanation),
      ...explanation.reasons,
      explanation.safety?.says,
    ]
      .filter(Boolean)
      .join(' ');
  // An outcome that is on its way is spoken once, when it has come.
  const spokenInterim = isAhead && playing ? (opening ?? action ?? '') : undefined;
  const isRace = scope === 'lab' && playing && now < (explanation?.raceEnds ?? 0);
  const interim =
    isAhead && playing
      ? now < (explanation.since ?? Infinity)
        ? (opening ?? (isRace ? 'Whose timer expires first?' : 'What will happen?'))
        : explanation.headline
      : undefined;
  const reasons = explanation?.reasons.join(' ');
  // A quorum that happens to form at this moment is not the one that the text counts.
  const isAboutReach =
    explanation?.kind === 'stuck' || (explanation?.kind === 'unchanged' && !decidesOnce(protocol));
  const store = shownExplanationOf(player);
  const keepsPicture = explanation?.kind === 'unchanged';
  const tagged = useTags(
    scope === 'lab' && subject && now <= subject.at ? explanation.labels : undefined,
    now,
  );
  // By hand the messages wait for the next move, and so do those of a lab that was paused for the user's action.
  const standsAlone =
    scope === 'lab' && (isAnswer || (!isManual && (isLingering === true || last?.index !== now)));
  const resumesTimers = explanation?.offer?.actions.some(({ kind }) => kind === 'hold');
  useLayoutEffect(() => {
    const { ids } = shownRun.branch.moments[0]!.world.setup.cluster;
    const evidence =
      subject && drawnAt !== undefined
        ? {
            ...marksFor({ ...subject, at: drawnAt }, isAboutReach || (standsAlone && !isAnswer)),
            ...(standsAlone && {
              isLeftOut: ({ id }: Pick<Message, 'id'>) =>
                subject.messages.every((one) => one.message.id !== id),
            }),
            // An answer is asked for its evidence, so all of that is drawn.
            explainedNodes: isAnswer ? undefined : nodesIn(announcement!, ids),
          }
        : undefined;
    store.setState({
      announcement,
      interim: spokenInterim,
      reasons,
      resumesTimers,
      isRace,
      evidence: evidence ?? tagged,
      evidenceOver:
        evidence && keepsPicture
          ? (origin, isSequence) => withKeptPicture(shownRun, evidence, origin, isSequence)
          : undefined,
    });
    return () => store.setState({}, true);
  }, [
    store,
    tagged,
    resumesTimers,
    spokenInterim,
    announcement,
    reasons,
    subject,
    drawnAt,
    isAboutReach,
    isAnswer,
    standsAlone,
    isRace,
    keepsPicture,
    shownRun,
  ]);
  return useMemo(
    () => explanation && { explanation, action, isAnswer, isAhead, interim, isDrawn },
    [explanation, action, isAnswer, isAhead, interim, isDrawn],
  );
}
