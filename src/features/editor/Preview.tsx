/** The editor's preview: the headline, the figure and the lesson column. */
import { type ReactElement, useEffect, useState } from 'react';
import type { StopRange } from '../../course/lecture/passage.ts';
import type { Lesson } from '../../course/lesson/lesson.ts';
import { createLessonPlayer, type LessonPlayer, pickKey } from '../../playback/player/lesson-player.ts';
import { Dialog } from '../../views/ui/Dialog.tsx';
import type { Selection } from '../../views/shared/input/selection.ts';
import { usePlayedFaults } from '../../app/stop/audience.ts';
import { Figure } from '../../app/workbench/Figure.tsx';
import { isPair, NETWORK_ALONE } from '../../app/workbench/figure-view.ts';
import { AlgorithmDialog } from '../../app/dialogs/AlgorithmDialog.tsx';
import { LessonColumn } from '../../app/stop/LessonColumn.tsx';
import type { LoadedLesson } from '../../app/course/loaded-lesson.ts';
import { InlineText } from '../../app/stop/ProseView.tsx';
import { useStableCallback } from '../../views/shared/drawing/memo.ts';
import '../../app/workbench/workbench.css';
import { RuleCard } from '../../app/workbench/lazy-parts.ts';
import { useStopView } from '../../app/stop/useStopView.ts';
import { Overview } from '../../app/stop/lazy-overview.ts';
import { stopCaption } from '../../playback/player/stop-view.ts';

/** Give the preview a new React key for each version of the lesson. */
export interface PreviewProps {
  readonly loaded: LoadedLesson;
  /** The index of the cursor's stop, which the preview follows. */
  readonly stop: number;
  /** The preview has gone to another stop. */
  readonly onStop: (index: number) => void;
  /** For a lecture's item, which shows only a passage of its lesson. */
  readonly shownStops?: ((lesson: Lesson) => StopRange) | undefined;
}

export function Preview({ loaded, stop, onStop, shownStops }: PreviewProps): ReactElement {
  const { lesson } = loaded;
  const [lessonPlayer] = useState(() => openAt(loaded, stop));
  const [dialog, setDialog] = useState<'algorithm' | 'rules' | 'overview'>();
  const [selection, setSelection] = useState<Selection>();
  const view = useStopView(lessonPlayer);
  const { player } = lessonPlayer;
  usePlayedFaults(lessonPlayer);
  useEffect(() => () => lessonPlayer.close(), [lessonPlayer]);
  useEffect(() => {
    // The cursor also follows the preview, and must not cut its animation short.
    if (stop !== lessonPlayer.store.getState().stopIndex) lessonPlayer.go(stop);
  }, [stop, lessonPlayer]);
  const report = useStableCallback(onStop);
  useEffect(
    () =>
      lessonPlayer.store.subscribe(({ stopIndex }, before) => {
        if (stopIndex !== before.stopIndex) report(stopIndex);
      }),
    [lessonPlayer, report],
  );
  const headline = view.step.headlines?.[lessonPlayer.currentStop().stopNumber] ?? [];
  const [[first, last]] = useState(() => shownStops?.(lesson) ?? [0, Infinity]);
  const { stopIndex: shown } = lessonPlayer.store.getState();
  const isLeftOut = shown < first || shown > last;
  // To save space, show only the panels that the step requests.
  const show = view.show.length > 0 ? view.show : NETWORK_ALONE;
  return (
    <section className="write-preview" aria-label="Lesson preview">
      {isLeftOut && (
        <p className="write-headline" role="status">
          <span className="label">Not in this item</span>
          <b>Changes to this stop’s words are not shown, not even in other items.</b>
        </p>
      )}
      {!isLeftOut && lesson.steps.some(({ headlines }) => headlines) && (
        <p className="write-headline">
          <span className="label">On the projector</span>
          {headline.length > 0 ? (
            <b lang={lesson.lang}>
              <InlineText text={headline} />
            </b>
          ) : (
            <span className="mute">This stop has no headline, so its text is shown.</span>
          )}
        </p>
      )}
      <div
        className={isPair(view) ? 'figures-both write-figure' : 'write-figure'}
        data-asking={view.hidden.hints || undefined}
      >
        <Figure
          view={{ ...view, show }}
          selection={selection}
          onSelect={setSelection}
          caption={stopCaption(lessonPlayer.currentStop().step + 1, view)}
          compact
          isDivided
        />
      </div>
      <div className="write-column">
        <LessonColumn
          withClaims
          lessonPlayer={lessonPlayer}
          warning={undefined}
          onNext={() => lessonPlayer.next()}
          onOverview={() => setDialog('overview')}
          onWholeAlgorithm={() => setDialog('algorithm')}
        />
      </div>
      {dialog === 'algorithm' && (
        <AlgorithmDialog
          lessonPlayer={lessonPlayer}
          onRules={() => setDialog('rules')}
          onClose={() => setDialog(undefined)}
        />
      )}
      {dialog === 'rules' && (
        <Dialog title={`The rules of ${player.protocol.title}`} onClose={() => setDialog(undefined)} wide>
          <RuleCard player={player} />
        </Dialog>
      )}
      {dialog === 'overview' && <Overview lessonPlayer={lessonPlayer} onClose={() => setDialog(undefined)} />}
    </section>
  );
}

/** Creates a player at the cursor's stop. */
function openAt({ lesson, protocol, beside }: LoadedLesson, stop: number): LessonPlayer {
  const lessonPlayer = createLessonPlayer(lesson, protocol, beside);
  // The author knows the answers.
  for (const one of lessonPlayer.playback.stops)
    if (one.asks !== undefined) lessonPlayer.passedQuestions.add(pickKey(one, one.asks));
  lessonPlayer.go(stop);
  return lessonPlayer;
}
