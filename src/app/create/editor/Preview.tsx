/** The editor's preview: the figure above the lesson column. */
import { type ReactElement, useEffect, useRef, useState } from 'react';
import { createLessonPlayer, type LessonPlayer } from '../../../playback/player/lesson-player.ts';
import { Dialog } from '../../../views/ui/Dialog.tsx';
import type { Selection } from '../../../views/shared/input/selection.ts';
import { usePlayedFaults } from '../../parts/stop/audience.ts';
import { Figure } from '../../parts/workbench/Figure.tsx';
import { isPair, NETWORK_ALONE } from '../../parts/workbench/figure-view.ts';
import { AlgorithmDialog } from '../../parts/controls/AlgorithmDialog.tsx';
import { LessonColumn } from '../../parts/stop/LessonColumn.tsx';
import type { LoadedLesson } from '../../parts/course/loaded-lesson.ts';
import { stopAtLine } from './stop-at-line.ts';
import '../../parts/workbench/workbench.css';
import { RuleCard } from '../../parts/workbench/lazy-parts.ts';
import { stopCaption } from '../../parts/course/open-lesson.ts';
import { useStopView } from '../../parts/stop/useStopView.ts';
import { Overview } from '../../parts/stop/lazy-overview.ts';

/** Give the preview a new React key for each version of the lesson. */
export interface PreviewProps {
  readonly loaded: LoadedLesson;
  /** The cursor's line (from 1), which the preview follows. */
  readonly line: number;
}

export function Preview({ loaded, line }: PreviewProps): ReactElement {
  const { lesson } = loaded;
  const [lessonPlayer] = useState(() => openAt(loaded, line));
  const at = useRef(line);
  const [dialog, setDialog] = useState<'algorithm' | 'rules' | 'overview'>();
  const [selection, setSelection] = useState<Selection>();
  const view = useStopView(lessonPlayer);
  const { player } = lessonPlayer;
  usePlayedFaults(lessonPlayer);
  useEffect(() => () => lessonPlayer.close(), [lessonPlayer]);
  useEffect(() => {
    const { stops } = lessonPlayer.playback;
    const to = stopAtLine(lesson, stops, line);
    // Moving the cursor within one stop must not undo navigation in the preview.
    if (to !== stopAtLine(lesson, stops, at.current)) lessonPlayer.go(to);
    at.current = line;
  }, [line, lesson, lessonPlayer]);
  // To save space, show only the panels that the step requests.
  const show = view.show.length > 0 ? view.show : NETWORK_ALONE;
  return (
    <section className="write-preview" aria-label="Lesson preview">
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
          <RuleCard player={player} actor={undefined} />
        </Dialog>
      )}
      {dialog === 'overview' && <Overview lessonPlayer={lessonPlayer} onClose={() => setDialog(undefined)} />}
    </section>
  );
}

/** Creates a player at the cursor's stop. */
function openAt({ lesson, protocol, beside }: LoadedLesson, line: number): LessonPlayer {
  const lessonPlayer = createLessonPlayer(lesson, protocol, beside);
  lessonPlayer.go(stopAtLine(lesson, lessonPlayer.playback.stops, line));
  return lessonPlayer;
}
