/**
 * The presenter view: an interactive copy of the audience's screen, the next stop and notes. Both windows
 * stay in sync.
 */
import { type CSSProperties, type ReactElement, use, useEffect, useRef, useState } from 'react';
import { useStore } from 'zustand';
import type { LessonPlayer } from '../../playback/player/lesson-player.ts';
import { Button } from '../../views/ui/Button.tsx';
import { Toast, Toasts } from '../../views/ui/Notice.tsx';
import { useSize } from '../../views/shared/drawing/size.ts';
import { useTitle } from '../workbench/hooks.ts';
import { type Shortcut, useShortcuts } from '../shell/keyboard.ts';
import { endBlackout, presentingStore } from '../shell/presenting.ts';
import { lessonShortcuts } from '../controls/shortcuts.ts';
import { type PageState } from '../controls/usePage.ts';
import { PresentationScreen } from './PresentationScreen.tsx';
import { turnEnd } from './presentation-keys.ts';
import { Palette } from './Palette.tsx';
import { SpeakerNotes } from './SpeakerNotes.tsx';
import { PresenterTools } from './PresenterTools.tsx';
import { NextStop } from './NextStop.tsx';
import { VoteDesk } from './VoteDesk.tsx';
import { usePresentation } from './usePresentation.ts';
import './presenter.css';
import { goToPrompt } from './presentation.ts';
import { PhoneVotingContext } from './phone-voting.ts';
import { presenterAddress, SequenceContext } from './sequence.ts';
import { setAudience } from '../stop/audience.ts';

/** The other window counts as closed after this much silence, in ms. */
const DISCONNECT_MS = 3500;

interface PresenterViewProps {
  readonly lessonPlayer: LessonPlayer;
  readonly session: string;
  readonly page: PageState;
  readonly adaptShortcuts?: (shortcuts: readonly Shortcut[]) => readonly Shortcut[];
}

/** The presenter view of a lesson, or of the current item of a lecture. */
export function PresenterView({
  lessonPlayer,
  session,
  page,
  adaptShortcuts = (all) => all,
}: PresenterViewProps): ReactElement {
  const [isAlone, setAlone] = useState(true);
  const heard = useRef(0);
  const [isCounting, setCounting] = useState(false);
  const { lesson } = lessonPlayer;
  const sequence = use(SequenceContext);
  const phoneVoting = use(PhoneVotingContext);
  const place = useRef<HTMLDivElement>(null);
  const room = useSize(place);
  useTitle(`Presenter view · ${lesson.title}`);

  const { presentation, onPoint, typed, isFinding, setFinding } = usePresentation({
    lessonPlayer,
    session,
    isSpeaker: true,
    onSpeaker: () => undefined,
    mouse: () => [0.5, 0.5],
    onOtherWindow: () => {
      heard.current = Date.now();
      setAlone(false);
    },
    onLesson: (other, path) => {
      window.location.hash = presenterAddress(session, other, path);
    },
  });
  const { screen, shows } = useStore(presentation);
  const { blackout } = useStore(presentingStore);
  useEffect(() => {
    presentingStore.setState({ isPresenterView: true });
    return () => presentingStore.setState({ isPresenterView: false });
  }, []);
  useEffect(() => {
    setAudience(lessonPlayer, 'class');
    const watch = setInterval(() => setAlone(Date.now() - heard.current > DISCONNECT_MS), 1000);
    return () => {
      clearInterval(watch);
    };
  }, [lessonPlayer]);

  const onNext = (): void => {
    page.onSelect(undefined);
    if (!turnEnd(lessonPlayer, presentation, 1)) lessonPlayer.next();
  };
  useShortcuts(
    adaptShortcuts(
      lessonShortcuts({
        ...page.handlers,
        lesson: lessonPlayer,
        onOverview: () => page.setDialog('overview'),
        onNext,
      }),
    ),
  );
  // Lay out the copy at the audience's screen size, then scale it to fit.
  const [width, height] = screen ?? [1280, 720];
  const factor = room ? Math.min(room.width / width, room.height / height) : 0.5;
  const isHidden = shows !== 'lesson' || blackout !== 'none';
  const showPresentation = (): void => {
    endBlackout();
    presentation.setState({ shows: 'lesson' });
  };

  return (
    <div className="presenter">
      <header className="presenter-head">
        <p className="presenter-lesson">{lesson.title}</p>
        <p role="status" className={isAlone || isHidden ? 'presenter-alone' : 'presenter-joined'}>
          {isAlone
            ? 'No presentation window is connected.'
            : blackout !== 'none'
              ? `The audience sees a ${blackout} screen.`
              : {
                  lesson: 'The audience sees the presentation',
                  page: 'The audience window is not in presentation mode.',
                  dialog: 'A dialog covers the presentation.',
                }[shows]}
        </p>
        {!isAlone && isHidden && (
          <Button variant="primary" onClick={showPresentation}>
            Show presentation
          </Button>
        )}
      </header>
      <div className="presenter-left">
        <div className="presenter-copy" ref={place} style={{ '--aspect': width / height } as CSSProperties}>
          <div
            className="presenter-frame"
            data-blackout={blackout}
            style={{ width: width * factor, height: height * factor }}
          >
            <div className="scaled" style={{ width, height, '--by': factor } as CSSProperties}>
              <PresentationScreen
                key={sequence?.key}
                lessonPlayer={lessonPlayer}
                presentation={presentation}
                selection={page.selection}
                onSelect={page.onSelect}
                onNext={onNext}
                onPoint={onPoint}
                isOriginal={false}
              />
            </div>
          </div>
        </div>
        <PresenterTools {...{ lessonPlayer, presentation, onNext, isCounting, setCounting }} />
      </div>
      <aside className="presenter-right" aria-label="Presenter notes">
        {phoneVoting && (
          <phoneVoting.PresenterPanel lessonPlayer={lessonPlayer} presentation={presentation} />
        )}
        <VoteDesk {...{ lessonPlayer, presentation, isCounting }} />
        <SpeakerNotes lessonPlayer={lessonPlayer} presentation={presentation} />
        <NextStop lessonPlayer={lessonPlayer} />
      </aside>
      {isFinding && <Palette onClose={() => setFinding(false)} />}
      <Toasts>{typed !== '' && <Toast tone="ok">{goToPrompt(typed, sequence !== undefined)}</Toast>}</Toasts>
    </div>
  );
}
