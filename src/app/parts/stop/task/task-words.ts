/** What is said about an attempt. The lesson, the task's page, the projector and the phones all take their words from here. */
import { type Inline, plain, type TaskClaim } from '../../../../course/lesson/lesson.ts';
import { type KnownMove, movesIn } from '../../../../course/lesson/task/moves.ts';
import { attemptStatus, fewestMoves, type OpenTask } from '../../../../course/lesson/task/task.ts';
import { displayName } from '../../../../engine/view-model.ts';
import { plural } from '../../../../engine/words.ts';
import { findInFlight } from '../../../../engine/world.ts';
import { stageOf } from '../../../../playback/player/position.ts';
import { replayOf, taskAt } from '../../../../playback/player/task-positions.ts';
import type { TaskScene } from '../../../../playback/player/task-transition.ts';
import type { Run } from '../../../../simulator/drivers/run.ts';
import { keyEventsOf, type RunKeyEvent } from '../../../../simulator/timeline/key-events.ts';
import { eventAt } from '../../../../simulator/timeline/timeline.ts';
import { keyEventText } from '../../../../views/narration/key-event-text.ts';
import { narrate, sentencesOf } from '../../../../views/narration/narration.ts';
import { choiceInWords } from '../../workbench/choices.ts';
import { settleLabel } from './next-label.ts';
import { remarkOn } from '../../../../course/lesson/task/remarks.ts';

/** A string is the interface's own English, and anything else is the author's. */
export type TaskSentence = string | readonly Inline[];

export interface TaskWords {
  readonly state: 'open' | 'dead-end' | 'solved' | 'replayed';
  /** What has just happened. The projector shows only this. */
  readonly news: readonly TaskSentence[];
  readonly details: readonly TaskSentence[];
}

/** How many events of a move, and how many unmet goals, are named at once. */
const MOST_NAMED = 2;

/** A lost election is noticed only when the next one starts, which is the news. */
const UNTOLD: readonly RunKeyEvent['kind'][] = ['user action', 'lost election', 'decided while faulty'];

export const moveInWords = (run: Run, { move, in: world }: KnownMove): string =>
  move.kind === 'settle'
    ? settleLabel(run)
    : choiceInWords(run.protocol, world, move).replace(/: (?=tells |says )/, ' that ');

export const solutionInWords = ({ run, solution }: OpenTask): string =>
  `One solution: ${solution.map((move) => `${moveInWords(run, move)}.`).join(' ')}`;

const narrationOf = ({ protocol, branch }: Run, index: number): string => {
  const event = eventAt(branch, index);
  return event ? (sentencesOf(protocol, event).at(-1) ?? narrate(protocol, event).happened) : '';
};

/** What a move achieved or ran into: in the author's words, or by its key events. */
function effectsOf({ task }: OpenTask, run: Run, start: number, end: number): readonly TaskSentence[] {
  const { protocol, branch } = run;
  const remark =
    task.kind === 'challenge' && remarkOn(task.remarks ?? [], run, branch.moments[start + 1]!, end);
  if (remark) return [remark];
  // A broken lemma is no harm that one can see, and would give the idea away.
  const events = keyEventsOf({
    protocol,
    branch,
    start,
    hidden: Object.keys(protocol.properties),
  }).events.filter(({ index, kind }) => index <= end && !UNTOLD.includes(kind));
  const major = events.filter(({ kind }) => ['elected', 'proposed', 'committed', 'chosen'].includes(kind));
  const named = (major.length > 0 ? major : events).slice(-MOST_NAMED - Number(protocol.inRounds === true));
  return named.map((event) => keyEventText(protocol, branch, event));
}

/** The author's sentence, or else that of the violation that the goal asks for, which names the nodes of this very run. */
function harmIn({ task }: OpenTask, { protocol, branch }: Run, index: number): TaskSentence | undefined {
  if (task.kind === 'challenge' && task.solved) return task.solved;
  const goal = ` ${task.claims.map(({ text }) => text).join(' ')} `.toLowerCase();
  const violation = branch.moments[index]!.broken.find(({ property }) =>
    [property, protocol.properties[property]?.name].some((name) =>
      goal.includes(` ${name?.toLowerCase()} is violated`),
    ),
  );
  return violation?.says.replace(/\.?$/, '.');
}

const compareWithSolution = (n: number, known: number): string =>
  n > known
    ? `It can be done in ${known}.`
    : n === known
      ? 'No shorter solution is known.'
      : `That beats the shortest known solution, which takes ${known}.`;

function solvedWords({ at, run }: TaskScene, open: OpenTask, used: number, last: number): TaskWords {
  const { kind, why } = open.task;
  const { index } = at.tracks[0]!;
  const stage = stageOf(at);
  const harm = harmIn(open, run, index);
  const effects = harm === undefined ? effectsOf(open, run, last, index) : [harm];
  if (stage === 'retry')
    return { state: 'solved', news: ['This attack beats the rule too.', ...effects], details: [] };
  if (stage === 'solution') return { state: 'solved', news: effects, details: [why] };
  const solved = `✓ Solved in ${plural(used, 'move')}.`;
  const news =
    kind === 'task'
      ? [solved, compareWithSolution(used, fewestMoves(open))]
      : [harm === undefined ? solved : '✓ You broke it.', ...effects];
  // With a rule to add, a shorter attack would only be a detour.
  const isCounted = open.task.kind === 'challenge' && !open.task.rule;
  return {
    state: 'solved',
    news,
    details: [isCounted ? compareWithSolution(used, fewestMoves(open)) : '', why],
  };
}

/** A move that the rule has taken away is part of the story. */
function missedWords(run: Run, missed: readonly KnownMove[]): string {
  const [first] = missed;
  if (!first) return '';
  const message = 'message' in first.move && findInFlight(first.in, first.move.message);
  const reason = message
    ? `${message.from} never sends that ${displayName(run.protocol.viewModel, message.body.type)} to ${message.to}`
    : 'the run has taken another course';
  return `The chance for ${plural(missed.length, 'later move')} never comes, because ${reason}.`;
}

function replayWords({ challenge, at, run }: TaskScene, isDrawing: boolean): TaskWords {
  const { turningPoint, blocked, missed } = replayOf(challenge, at.attack!);
  const turn = blocked ?? `Here the rule makes the difference. ${narrationOf(run, turningPoint)}`;
  const isStart = stageOf(at) === 'replay';
  const state = 'replayed';
  if (isStart || isDrawing)
    return {
      state,
      news: [isStart && isDrawing ? 'The same moves are made again, with the rule on.' : turn],
      details: [],
    };
  if (attemptStatus(challenge.guarded!, run.branch, at.tracks[0]!.index).solvedAt !== undefined)
    return { state, news: ['This attack beats the rule too.'], details: [] };
  return {
    state,
    news: ['The same moves no longer work.', challenge.rule!.result],
    details: [missedWords(run, missed), 'Could another attack work?'],
  };
}

const feedbackOn = ({ text, feedback }: TaskClaim, label: string): TaskSentence =>
  feedback ?? `${label}: ${text}.`;

/** While a move `isDrawing`, its outcome is not told yet. */
export function taskWords(scene: TaskScene, isDrawing: boolean): TaskWords {
  const { challenge, at, run } = scene;
  if (at.attack) return replayWords(scene, isDrawing);
  const open = taskAt(challenge, stageOf(at))!;
  const { branch } = run;
  const { index } = at.tracks[0]!;
  const moves = movesIn(open, branch, index);
  const last = moves.at(-1);
  if (!last) return { state: 'open', news: [], details: [] };
  const { moves: limit, kind } = open.task;
  const isShown = stageOf(at) === 'solution';
  const shown = isShown
    ? [`Move ${moves.length} of ${open.solution.length}: ${moveInWords(run, last)}.`]
    : [];
  const count = limit
    ? `${moves.length} of ${plural(limit, 'move')} used.`
    : kind === 'task'
      ? `${plural(moves.length, 'move')} so far.`
      : '';
  if (isDrawing)
    return {
      state: 'open',
      news: isShown ? shown : [`${moveInWords(run, last)}…`],
      details: isShown ? [] : [count],
    };
  const { ends, solvedAt, violated, isOver } = attemptStatus(open, branch, index);
  if (solvedAt !== undefined) {
    const solved = solvedWords(scene, open, ends.indexOf(solvedAt) + 1, last.from);
    return { ...solved, news: [...shown, ...solved.news] };
  }
  const news = [...shown, ...effectsOf(open, run, last.from, index)];
  // Choosing a traitor and taking it back is a single move, whose last step counts.
  const isTakenBack = last.move.kind === 'turn' && last.move.way === '';
  const step = isTakenBack
    ? branch.moments.findLastIndex(({ action }) => action === last.move)
    : last.from + 1;
  if (news.length === 0) news.push(narrationOf(run, step));
  if (isShown) return { state: 'open', news, details: [] };
  // A challenge has one goal, which is in sight anyway.
  const unmet = open.unmet(branch, index).filter(({ feedback }) => kind === 'task' || feedback);
  const missing = violated
    ? [feedbackOn(violated, 'Not allowed')]
    : unmet.slice(0, MOST_NAMED).map((one) => feedbackOn(one, 'Not true yet'));
  return {
    state: isOver ? 'dead-end' : 'open',
    news: isOver ? [...news, ...missing] : news,
    details: isOver ? [count, `Undo a move, or reset the ${kind}.`] : [count, ...missing],
  };
}

export const plainSentences = (sentences: readonly TaskSentence[]): string =>
  sentences
    .map((one) => (typeof one === 'string' ? one : plain(one)))
    .filter(Boolean)
    .join(' ');
