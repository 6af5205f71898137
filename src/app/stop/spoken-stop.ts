/** What a screen reader says at a stop. It comes from the stop's view, and so hides what the screen hides. */
import { readTable } from '../../course/lesson/figure/table.ts';
import { isPoll, plain, plainProse, takesMany } from '../../course/lesson/lesson.ts';
import type { StopQuestion, StopView } from '../../playback/player/stop-view.ts';
import type { SpokenLine } from './LiveLines.tsx';
import { verdictOn } from './option-mark.ts';

function spokenQuestion(
  { prediction, state }: StopQuestion,
  picked: readonly number[],
): readonly SpokenLine[] {
  const { question, options, why } = prediction;
  const chosen = options.filter((_, i) => picked.includes(i));
  if (state === 'open')
    return [
      { english: 'Question:', authored: plain(question) },
      takesMany(prediction) ? { english: 'Select all that apply.' } : '',
      ...options.map(({ text }, i) => ({ english: `Option ${i + 1}:`, authored: plain(text) })),
      chosen.length > 0
        ? { english: 'Selected:', authored: chosen.map(({ text }) => plain(text)).join('; ') }
        : '',
      { english: chosen.length > 0 ? 'Page Down confirms it.' : 'Tab to the answers.' },
    ];
  if (isPoll(prediction)) return [plain(why)];
  return [
    chosen.length > 0 ? { english: verdictOn(prediction, picked) } : '',
    ...options.map(({ right, because }, i) =>
      picked.includes(i) && !right && because
        ? { english: `Option ${i + 1} is incorrect:`, authored: plain(because) }
        : '',
    ),
    ...options.map(({ text, right }) => (right ? { english: 'Answer:', authored: plain(text) } : '')),
    plain(why),
  ];
}

/** The stop's lines in reading order. `caption` stands in for its text, as a headline or a slide does. */
export function spokenStop(
  { revealed, text, table, challenge }: StopView,
  picks: Readonly<Record<string, readonly number[]>>,
  caption?: string,
): readonly SpokenLine[] {
  const questionsThatAre = (state: StopQuestion['state']): readonly SpokenLine[] =>
    revealed.flatMap(({ question, isCurrent }) =>
      isCurrent && question?.state === state ? spokenQuestion(question, picks[question.key] ?? []) : [],
    );
  return [
    ...questionsThatAre('answered'),
    ...(caption === undefined ? text.map(({ prose }) => plainProse(prose)) : [caption]),
    ...(table
      ? readTable(table.lines).rows.map((row) => `${row.flatMap((cell) => cell.text || []).join(', ')}.`)
      : []),
    challenge ? { english: 'Challenge:', authored: `${plain(challenge.text)} ${plain(challenge.more)}` } : '',
    challenge ? { english: 'Tab to the list of moves.' } : '',
    ...questionsThatAre('open'),
  ].filter((line) => line !== '');
}
