/** What a screen reader says at a stop. It comes from the stop's view, and so hides what the screen hides. */
import { readTable } from '../../../course/lesson/figure/table.ts';
import {
  isCorrectAnswer,
  isPoll,
  plain,
  plainProse,
  type Prediction,
  takesMany,
} from '../../../course/lesson/lesson.ts';
import type { StopQuestion, StopView } from '../../../playback/player/stop-view.ts';

export const verdictOn = (prediction: Prediction, picked: readonly number[]): string =>
  isCorrectAnswer(prediction, picked) ? 'Correct.' : 'Not quite.';

function spokenQuestion({ prediction, state }: StopQuestion, picked: readonly number[]): readonly string[] {
  const { question, options, why } = prediction;
  const chosen = options.filter((_, i) => picked.includes(i));
  if (state === 'open')
    return [
      `Question: ${plain(question)}`,
      takesMany(prediction) ? 'Select all that apply.' : '',
      ...options.map(({ text }, i) => `Option ${i + 1}: ${plain(text)}`),
      chosen.length > 0 ? `Selected: ${chosen.map(({ text }) => plain(text)).join('; ')}` : '',
    ];
  if (isPoll(prediction)) return [plain(why)];
  return [
    chosen.length > 0 ? verdictOn(prediction, picked) : '',
    ...chosen.map(({ text, right, because }) =>
      !right && because ? `“${plain(text)}” is incorrect, because ${plain(because)}` : '',
    ),
    ...options.map(({ text, right }) => (right ? `Answer: ${plain(text)}` : '')),
    plain(why),
  ];
}

/** The stop's lines in reading order. `caption` stands in for its text, as a headline or a slide does. */
export function spokenStop(
  { revealed, text, table }: StopView,
  picks: Readonly<Record<string, readonly number[]>>,
  caption?: string,
): readonly string[] {
  const questionsThatAre = (state: StopQuestion['state']): readonly string[] =>
    revealed.flatMap(({ question, isCurrent }) =>
      isCurrent && question?.state === state ? spokenQuestion(question, picks[question.key] ?? []) : [],
    );
  return [
    ...questionsThatAre('answered'),
    ...(caption === undefined ? text.map(({ prose }) => plainProse(prose)) : [caption]),
    ...(table
      ? readTable(table.lines).rows.map((row) => `${row.flatMap((cell) => cell.text || []).join(', ')}.`)
      : []),
    ...questionsThatAre('open'),
  ].filter((line) => line !== '');
}
