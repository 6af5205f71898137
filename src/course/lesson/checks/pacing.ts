/**
 * Checks that every animation is short and described, and that the step's title, text and figure do not give
 * away the answer to an open question.
 */
import type { Protocol } from '../../../engine/protocol.ts';
import { MAX_MOVES, type Schedule, schedule } from '../../../simulator/timeline/schedule.ts';
import type { LessonStop } from '../stops.ts';
import { isPoll, type Lesson, plain, plainProse, type Prediction, type Step } from '../lesson.ts';
import { asDigits } from '../number-words.ts';
import { inOrder, type Problem, problemAt } from '../problem.ts';
import type { CheckedPlayback } from './check-claims.ts';
import { countWords, spacedOut } from '../../../engine/segments.ts';

/** A stop with its text and animation schedule. */
export interface PacedStop {
  readonly stop: LessonStop;
  readonly line: number;
  readonly words: string;
  readonly timing: Schedule;
  readonly isMontage: boolean;
}

/** Schedules every stop of a played lesson. */
export function pacedStopsOf(
  { steps }: Pick<Lesson, 'steps'>,
  protocol: Protocol,
  { stops, branch, beside }: Pick<CheckedPlayback, 'stops' | 'branch' | 'beside'>,
): readonly PacedStop[] {
  return stops.map((stop): PacedStop => {
    const step = steps[stop.step]!;
    const said = step.blocks.slice(stop.blocks[0], stop.after);
    const words = said
      .flatMap((block) => (block.kind === 'prose' ? [plainProse(block.prose)] : []))
      .join(' ');
    return {
      stop,
      line: said[0]?.line ?? step.line,
      words,
      timing: schedule(
        { protocol, branch, from: stop.from, to: stop.to },
        countWords(words),
        stop.beside && beside && { ...beside, ...stop.beside },
      ),
      isMontage: said.some((block) => block.kind === 'do' && block.montage === true),
    };
  });
}

/** Finds stops that are hard to follow or that reveal an answer. */
export function pacingProblems(
  lesson: Lesson,
  protocol: Protocol,
  playback: CheckedPlayback,
): readonly Problem[] {
  const { steps } = lesson;
  const stops = pacedStopsOf(lesson, protocol, playback);
  return inOrder(
    stops.flatMap(({ stop, line, words, timing, isMontage }, i) => {
      const step = steps[stop.step]!;
      const problems: Problem[] = [];
      if (timing.moves > MAX_MOVES && !isMontage)
        problems.push(
          problemAt(
            line,
            1,
            `${timing.moves} events happen under one sentence`,
            'split the stop, or add => montage',
          ),
        );
      const isAnswer =
        i > 0 && stops[i - 1]!.stop.step === stop.step && stops[i - 1]!.stop.asks !== undefined;
      if (timing.moves > 0 && words === '' && !isAnswer)
        problems.push(problemAt(line, 1, 'no text describes these actions', 'write a sentence above them'));
      const question = stop.asks === undefined ? undefined : step.blocks[stop.asks];
      if (question?.kind === 'predict')
        problems.push(...questionProblems(question, step, stop, playback.decided));
      return problems;
    }),
  );
}

function questionProblems(
  question: Prediction,
  step: Step,
  { blocks, stopNumber }: LessonStop,
  decided: readonly number[],
): readonly Problem[] {
  const { line, look, options } = question;
  const unexplained = options.find(({ right, because }) => !right && !because);
  if (unexplained && !isPoll(question))
    return [problemAt(unexplained.line, 1, 'an incorrect option needs feedback', '; because …')];
  if (decided.includes(line) && !look)
    return [
      problemAt(
        line,
        1,
        'the correct answer already holds when the question is asked',
        'ask earlier, or add look=yes if students should read it from the figure',
      ),
    ];
  const passages = step.blocks
    .slice(0, blocks[1] - 1)
    .flatMap((block) => (block.kind === 'prose' ? [plainProse(block.prose)] : []));
  const headlines = step.headlines?.slice(0, stopNumber + 1).map(plain) ?? [];
  const sign = look ? undefined : giveawayOf(question, step.title, [...passages, ...headlines]);
  return sign === undefined ? [] : [problemAt(line, 1, `this text gives the answer away: "${sign}"`)];
}

/**
 * Finds text that contains all the words unique to a correct option. One word is enough in the title. Prose
 * needs two, and is ignored when the options are nodes.
 */
function giveawayOf(
  { pick, question, options }: Prediction,
  title: string,
  passages: readonly string[],
): string | undefined {
  const known = new Set(
    [plain(question), ...options.filter(({ right }) => !right).map(({ text }) => plain(text))].flatMap(
      wordsOf,
    ),
  );
  const narrate = options
    .filter(({ right }) => right)
    .map(({ text }) => wordsOf(plain(text)).filter((word) => !known.has(word)))
    .filter((own) => own.length > 0);
  const isSign = (text: string, least: number): boolean => {
    const words = new Set(wordsOf(text));
    return narrate.some((own) => own.length >= least && own.every((word) => words.has(word)));
  };
  return isSign(title, 1) ? title : pick === 'node' ? undefined : passages.find((text) => isSign(text, 2));
}

const COMMON = new Set(
  'a an the and or but of to in on at it its is are was be has have had not no all any they them he she his her with for from by who what which that this there then than as so if only more most can could would will do does did'.split(
    ' ',
  ),
);

/** Stemmed keywords, without stop words and with numbers as digits. */
const wordsOf = (text: string): readonly string[] =>
  spacedOut(text)
    .toLowerCase()
    .split(/[^\p{L}\d=]+/u)
    .map(asDigits)
    .filter((word) => word !== '' && !COMMON.has(word))
    .map((word) => (word.length > 4 ? word.replace(/(ing|ed|es|s)$/, '') : word));
