/** The room's challenge on a student's phone. It is the reader's screen, with hints only in words, and sends a win to the lecturer. */
import { type ReactElement, type ReactNode, useEffect, useMemo, useRef } from 'react';
import { useStore } from 'zustand';
import type { LessonPlayer } from '../../../../playback/player/lesson-player.ts';
import { nextInTask } from '../../../../playback/player/task-transition.ts';
import type { Phone, SavedAttack } from '../logic/phone.ts';
import { Button } from '../../../../views/ui/Button.tsx';
import { ErrorBoundary, Loading } from '../../../../views/ui/lazy.tsx';
import { PageDialogs } from '../../../../app/dialogs/PageDialogs.tsx';
import { usePage } from '../../../../app/controls/usePage.ts';
import { nextLabel, StepBlocks } from '../../../../app/stop/LessonColumn.tsx';
import { useRevealStop } from '../../../../app/stop/reveal-stop.ts';
import { useTaskState } from '../../../../app/stop/task/useTaskState.ts';
import { HintsInWordsOnly } from '../../../../app/stop/task/words-only.ts';
import { useStopView } from '../../../../app/stop/useStopView.ts';
import { hasMoves } from '../../../../app/workbench/task-input.ts';
import { undoShortcuts } from '../../../../app/workbench/undo.ts';
import { Workbench } from '../../../../app/workbench/Workbench.tsx';
import { Header } from '../../../../app/shell/Header.tsx';
import { useShortcuts } from '../../../../app/shell/keyboard.ts';
import { countsInClass, writeAttack } from './attack.ts';
import { isRuleTold, type SentChallenge } from './sent-challenge.ts';
import { usePhoneChallenge } from './usePhoneChallenge.ts';

interface PhoneChallengeProps {
  readonly phone: Phone;
  readonly code: string;
  readonly challenge: SentChallenge;
  /** Shown if the challenge cannot be played here. */
  readonly instead: ReactNode;
  readonly onRejoin: () => void;
}

export function PhoneChallenge({ instead, ...props }: PhoneChallengeProps): ReactNode {
  const opened = usePhoneChallenge(props.code, props.challenge);
  if (!opened) return opened === null ? instead : <Loading />;
  return (
    <ErrorBoundary key={opened.trace} instead={() => instead}>
      <HintsInWordsOnly value>
        <ChallengeScreen {...props} lessonPlayer={opened.lessonPlayer} />
      </HintsInWordsOnly>
    </ErrorBoundary>
  );
}

const TYPED_WORDS =
  'This win has your own words, which are never projected. To be counted, win with a lie from the menu.';

function deliveryInWords(sent: SavedAttack | undefined, isJoined: boolean): string {
  if (sent?.status === 'received') return 'Your attack has reached the lecturer.';
  if (sent?.status === 'refused') return `Your attack was not sent. ${sent.reason}`;
  if (!isJoined) return 'You are offline. A win is sent once you are back.';
  return sent ? 'Sending your attack…' : 'A win goes to the lecturer, without your name.';
}

function ChallengeScreen(
  props: Omit<PhoneChallengeProps, 'instead'> & { readonly lessonPlayer: LessonPlayer },
): ReactElement {
  const { phone, code, lessonPlayer, onRejoin } = props;
  const { id, isOpen } = props.challenge;
  const { player, lesson } = lessonPlayer;
  const { attacks, isJoined } = useStore(phone.store);
  const view = useStopView(lessonPlayer);
  const { taskState = player.task()!, isDrawing } = useTaskState(player);
  const page = usePage(player);
  const prose = useRef<HTMLElement>(null);
  useRevealStop(lessonPlayer, prose);
  useShortcuts(undoShortcuts(player, page.onSelect));
  const { challenge, at, run } = taskState;
  const win = at.stage.name === 'attempt' ? writeAttack(challenge.weak, run, at.tracks[0]!.index) : undefined;
  const counts = useMemo(() => win !== undefined && countsInClass(challenge.weak, win), [challenge, win]);
  useEffect(() => {
    if (counts) phone.attack(id, win!);
  }, [phone, id, win, counts]);
  const staysHere = win !== undefined && !counts;
  const next = nextInTask(taskState);
  const hasNext =
    next === 'replay' ? isRuleTold(taskState.challenge) : next !== 'solution' && next !== 'leave';
  return (
    <>
      <Workbench
        view={view}
        narrated
        handlers={page.handlers}
        onToggle={() => player.toggle()}
        header={
          <Header
            crumbs={[`Room ${code}`]}
            actions={!isOpen && <Button onClick={onRejoin}>Rejoin the class</Button>}
          />
        }
        side={
          <div className="lesson-column">
            <div className="lesson-scroll">
              <article ref={prose} className="lesson-prose" lang={lesson.lang}>
                <h1>{lesson.title}</h1>
                <StepBlocks lessonPlayer={lessonPlayer} />
              </article>
            </div>
            <nav className="lesson-nav phone-challenge-nav" aria-label="Your attack">
              <p
                role="status"
                className={hasNext ? 'visually-hidden' : undefined}
                data-status={attacks[id]?.status}
              >
                {staysHere ? TYPED_WORDS : deliveryInWords(attacks[id], isJoined)}
              </p>
              {hasNext && (
                <Button onClick={() => lessonPlayer.back()} disabled={!hasMoves(player)}>
                  Back
                </Button>
              )}
              {hasNext && (
                <Button variant="primary" onClick={() => lessonPlayer.next()}>
                  {isDrawing ? 'Skip' : nextLabel(lessonPlayer)}
                </Button>
              )}
            </nav>
          </div>
        }
      />
      <PageDialogs page={page} player={player} />
    </>
  );
}
