/** Plays a lecture: for a reader, on the projector, or in the presenter view. */
import { type ReactElement, useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { isOwn, LECTURE_PREFIX, wholeItemId } from '../../../../course/lesson/ids/id.ts';
import { Button } from '../../../../views/ui/Button.tsx';
import { PresentationLayer } from '../../../../app/presentation/PresentationLayer.tsx';
import { PresenterView } from '../../../../app/presentation/PresenterView.tsx';
import { presenterAddress, SequenceContext } from '../../../../app/presentation/sequence.ts';
import { type Shortcut, useShortcuts } from '../../../../app/shell/keyboard.ts';
import { isPresenting, present, presentingStore } from '../../../../app/shell/presenting.ts';
import { EditedStopContext, type StopEditor } from '../../../../app/controls/EditItem.tsx';
import { lessonShortcuts } from '../../../../app/controls/shortcuts.ts';
import { useTitle } from '../../../../app/workbench/hooks.ts';
import { type PageState, usePage } from '../../../../app/controls/usePage.ts';
import { lectureAddress } from '../address.ts';
import { PREVIEW_WIDTH } from '../../../../app/presentation/NextStop.tsx';
import { InlineText } from '../../../../app/stop/ProseView.tsx';
import { isSlideAt, titleOf } from '../content/load-items.ts';
import { Opening } from '../Opening.tsx';
import { PageNotes } from '../decks/PageNotes.tsx';
import { Slide } from '../Slide.tsx';
import { Thumbnail } from '../Thumbnail.tsx';
import { type EditedPassage, stopEditorOf } from './edited-stop.ts';
import { EditStopDialog } from './EditStopDialog.tsx';
import { lectureShortcuts } from './lecture-keys.ts';
import type { LecturePlayer } from './lecture-player.ts';
import { LectureDialogs } from './LectureDialogs.tsx';
import { LectureProgress } from './LectureProgress.tsx';
import { ReadingView } from './ReadingView.tsx';
import { type AddressOf, openLecture, useSavedPosition } from './resume.ts';
import { usePreparedItem } from './usePreparedItem.ts';
import { useReturnToStart } from './useReturnToStart.ts';
import { isUnderWay, isOffScript } from '../../../../playback/player/position.ts';

interface PlayPageProps {
  readonly lectureKey: string;
  readonly path: readonly string[];
  readonly startsPresenting?: boolean;
  /** Set in the presenter view. */
  readonly session?: string | undefined;
}

export function PlayPage({
  lectureKey,
  path,
  session,
  startsPresenting = false,
}: PlayPageProps): ReactElement {
  // The address of a running lecture always names its item.
  const [startsOver] = useState(startsPresenting && path.length === 0);
  const addressOf: AddressOf = (at) =>
    session === undefined
      ? lectureAddress(lectureKey, isPresenting() ? 'present' : 'read', ...at)
      : presenterAddress(session, LECTURE_PREFIX + lectureKey, at);
  const load = async (): Promise<LecturePlayer> => {
    const { hash } = location;
    const player = await openLecture(lectureKey, path, !startsPresenting && session === undefined, addressOf);
    if (session === undefined && location.hash === hash) present(startsPresenting);
    return player;
  };
  return (
    <Opening load={load}>
      {(player) => (
        <Playing player={player} session={session} addressOf={addressOf} startsOver={startsOver} />
      )}
    </Opening>
  );
}

function Playing({
  player,
  session,
  addressOf,
  startsOver,
}: Pick<PlayPageProps, 'session'> & {
  readonly player: LecturePlayer;
  readonly addressOf: AddressOf;
  readonly startsOver: boolean;
}): ReactElement {
  const { lessonPlayer, current, upcoming, detour } = useStore(player.store);
  const { stopIndex, mode } = useStore(lessonPlayer.store);
  const moving = isUnderWay({ mode });
  const { presenting } = useStore(presentingStore);
  const page = usePage(lessonPlayer.player);
  const { onSelect, setDialog } = page;
  const [isFinding, setFinding] = useState(false);
  const [edited, setEdited] = useState<EditedPassage>();
  const editor = stopEditorOf(player, stopIndex, setEdited);
  useSavedPosition(player, !presenting && session === undefined, addressOf);
  useReturnToStart(presenting, current.item.id);
  usePreparedItem(upcoming, moving);
  useEffect(() => player.subscribe(() => onSelect(undefined)), [player, onSelect]);
  useEffect(() => () => player.lessonPlayer().close(), [player]);
  const onFind = (): void => {
    setDialog(undefined);
    setFinding(true);
  };
  const onUncover = (): void => {
    setDialog(undefined);
    setFinding(false);
    setEdited(undefined);
  };
  const adaptShortcuts = (shortcuts: readonly Shortcut[]): readonly Shortcut[] =>
    lectureShortcuts(shortcuts, player, onFind);
  const { page: shown } = current.target;
  const continues = upcoming?.target.demo && wholeItemId(upcoming.item.id) !== upcoming.item.id;
  const parts = {
    key: current.item.id,
    progress: <LectureProgress player={player} />,
    slide: isSlideAt(current, stopIndex) && <Slide of={current} />,
    hasFigure: !isSlideAt(current, stopIndex + 1),
    notes: shown?.deck.pages[shown.number - 1]!.notes && <PageNotes page={shown} />,
    preview: upcoming && (
      <>
        <h2>
          {continues
            ? 'Next in this demonstration'
            : `Next: ${upcoming === player.closing ? 'the closing slide' : titleOf(upcoming)}`}
        </h2>
        <Thumbnail of={upcoming} width={upcoming.target.demo ? PREVIEW_WIDTH : 1.7 * PREVIEW_WIDTH} />
        {upcoming.target.demo && (
          <p className="presenter-next-words">
            <InlineText text={upcoming.target.step.headlines?.[0] ?? []} />
          </p>
        )}
      </>
    ),
    tools: (
      <>
        {current.item.kind === 'lab' && !isOffScript({ mode }) && (
          <Button size="large" kbd="K" onClick={() => lessonPlayer.toggle()}>
            Play
          </Button>
        )}

        {detour && (
          <Button size="large" kbd="Shift E" onClick={player.endDetour}>
            Back to the lecture
          </Button>
        )}
      </>
    ),
    moreTools: (
      <>
        <Button kbd="O" onClick={() => setDialog('overview')}>
          Overview
        </Button>
        <Button kbd="E" onClick={onFind}>
          Other lesson
        </Button>
        {/* A copy would leave the audience's window behind. */}
        {editor && 'onClick' in editor && isOwn(player.key) && <Button onClick={editor.onClick}>Edit</Button>}
      </>
    ),
  };
  return (
    <SequenceContext value={parts}>
      {session === undefined ? (
        <AudienceWindow
          player={player}
          page={page}
          adaptShortcuts={adaptShortcuts}
          startsOver={startsOver}
          covered={isFinding || (edited ?? page.dialog) !== undefined}
          editor={editor}
          onUncover={onUncover}
        />
      ) : (
        <PresenterView
          lessonPlayer={lessonPlayer}
          session={session}
          page={page}
          adaptShortcuts={adaptShortcuts}
        />
      )}
      <LectureDialogs player={player} page={page} isFinding={isFinding} onFind={onFind} onClose={onUncover} />
      {edited && <EditStopDialog {...{ player, addressOf }} {...edited} onClose={onUncover} />}
    </SequenceContext>
  );
}

interface AudienceWindowProps {
  readonly player: LecturePlayer;
  readonly page: PageState;
  readonly adaptShortcuts: (shortcuts: readonly Shortcut[]) => readonly Shortcut[];
  readonly editor: StopEditor | undefined;
  readonly startsOver: boolean;
  readonly covered: boolean;
  readonly onUncover: () => void;
}

function AudienceWindow({
  player,
  page,
  adaptShortcuts,
  editor,
  ...layer
}: AudienceWindowProps): ReactElement {
  const { lessonPlayer, current } = useStore(player.store);
  const { presenting } = useStore(presentingStore);
  useTitle(`${titleOf(current)} · ${player.lecture.title}`);
  const onNext = (): void => {
    page.onSelect(undefined);
    player.lessonPlayer().next();
  };
  useShortcuts(
    adaptShortcuts(
      lessonShortcuts({
        ...page.handlers,
        lesson: lessonPlayer,
        onNext,
        onOverview: () => page.setDialog('overview'),
      }),
    ),
  );
  return (
    <EditedStopContext value={editor}>
      {!presenting && <ReadingView player={player} page={page} onNext={onNext} />}
      <PresentationLayer
        lessonPlayer={lessonPlayer}
        selection={page.selection}
        onSelect={page.onSelect}
        onNext={onNext}
        {...layer}
      />
    </EditedStopContext>
  );
}
