/** Trims a passage, and changes its sentences. */
import type { ReactElement } from 'react';
import type { LectureItem } from '../../../../course/lecture/lecture.ts';
import { fieldsFor, namedRanges, type StopRange, widened } from '../../../../course/lecture/passage.ts';
import { MAX_SENTENCE_LENGTH, sentencesIn } from '../../../../course/lecture/rewording.ts';
import { plain } from '../../../../course/lesson/lesson.ts';
import { Button } from '../../../../views/ui/Button.tsx';
import { keptStops, type LoadedPassage, secondsOf } from '../content/load-passage.ts';
import { originalSentence, rewordedWith, shownSentence } from '../content/own-sentences.ts';

interface PassageFieldsProps {
  readonly item: LectureItem;
  readonly passage: LoadedPassage;
  readonly onChange: (change: Partial<LectureItem>) => void;
}

export function PassageRange({ item, passage, onChange }: PassageFieldsProps): ReactElement {
  const { lesson, stops, range } = passage;
  const [first, last] = range;
  const choose = (wanted: StopRange): void => {
    // A title that was copied from the first step does not suit other steps.
    const isCopied = item.kind === 'step' && item.title === lesson.steps[stops[first]!.step]!.title;
    const next = { ...passage, range: widened(stops, wanted) };
    const share = secondsOf(passage, keptStops(next)) / Math.max(1, secondsOf(passage, keptStops(passage)));
    onChange({
      ...fieldsFor(item, stops, next.range),
      ...(isCopied && { title: '' }),
      ...(item.seconds !== undefined && { seconds: Math.round(item.seconds * share) }),
    });
  };
  const options = (isAllowed: (index: number) => boolean): readonly ReactElement[] =>
    stops.map((stop, i) => (
      <option key={stop.place} value={i} disabled={!isAllowed(i)}>
        {`${i + 1}. ${stop.challenge === undefined ? '' : 'Challenge: '}${sentencesIn(item.reworded).get(stop.place) ?? plain(originalSentence(lesson, stop))}`}
      </option>
    ));
  return (
    <fieldset className="builder-range">
      <legend>{`Stops to show: ${last - first + 1} of ${stops.length}`}</legend>
      <div className="flow">
        {namedRanges(lesson, stops).map(([name, named]) => (
          <Button
            key={name}
            size="small"
            aria-pressed={named.join() === range.join()}
            onClick={() => choose(named)}
          >
            {name}
          </Button>
        ))}
      </div>
      <label>
        From
        <select
          value={first}
          onChange={({ target }) => choose([Number(target.value), Math.max(last, Number(target.value))])}
        >
          {options((i) => !stops[i - 1]?.isOpen)}
        </select>
      </label>
      <label>
        To
        <select
          value={last}
          onChange={({ target }) => choose([Math.min(first, Number(target.value)), Number(target.value)])}
        >
          {options((i) => !stops[i]!.isOpen)}
        </select>
      </label>
      {stops.some(({ isOpen }) => isOpen) && (
        <small className="mute">A question stays with its answer.</small>
      )}
    </fieldset>
  );
}

export function PassageSentences({ item, passage, onChange }: PassageFieldsProps): ReactElement {
  const { lesson, range } = passage;
  return (
    <section className="builder-sentences" aria-label="Sentences on the projector">
      <h2 className="label">Sentences on the projector</h2>
      <ol>
        {keptStops(passage).map((stop, i) => {
          const number = range[0] + i + 1;
          const set = (sentence?: string): void =>
            onChange({ reworded: rewordedWith(item, lesson, stop, sentence) });
          const { blocks } = lesson.steps[stop.step]!;
          const [asked, challenge] = [blocks[stop.asks ?? -1], blocks[stop.challenge ?? -1]];
          return (
            <li key={stop.place}>
              <span className="overview-number">{number}</span>
              <textarea
                dir="auto"
                rows={2}
                aria-label={`Sentence ${number}`}
                maxLength={MAX_SENTENCE_LENGTH}
                value={shownSentence(item, lesson, stop)}
                placeholder={plain(originalSentence(lesson, stop))}
                onChange={({ target }) => set(target.value)}
              />
              {sentencesIn(item.reworded).has(stop.place) && (
                <Button size="small" variant="quiet" onClick={() => set()}>
                  Restore the original
                </Button>
              )}
              {asked?.kind === 'predict' && (
                <p className="mute">
                  <b>Question:</b> {plain(asked.question)}
                </p>
              )}
              {challenge?.kind === 'challenge' && (
                <p className="mute">
                  <b>Challenge:</b> {plain(challenge.text)}
                </p>
              )}
            </li>
          );
        })}
      </ol>
    </section>
  );
}
