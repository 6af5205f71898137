/** The dialogs of a lecture that is being read or presented. */
import { type ReactElement, useEffect, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { awaitsAnswer } from '../../../../playback/player/stop-view.ts';
import { Button } from '../../../../views/ui/Button.tsx';
import { Dialog } from '../../../../views/ui/Dialog.tsx';
import { lazyPart } from '../../../../views/ui/lazy.tsx';
import { Toast, Toasts } from '../../../../views/ui/Notice.tsx';
import { PageDialogs } from '../../../../app/dialogs/PageDialogs.tsx';
import type { PageState } from '../../../../app/controls/usePage.ts';
import { HiddenPicture } from '../../../../app/stop/HiddenPicture.tsx';
import { useStopView } from '../../../../app/stop/useStopView.ts';
import { wholeTitleOf } from '../content/load-items.ts';
import { numberedItems } from '../content/numbering.ts';
import { StepFinder } from '../StepFinder.tsx';
import { Thumbnail } from '../Thumbnail.tsx';
import type { LecturePlayer } from './lecture-player.ts';

const ExportDialog = lazyPart(async () => (await import('../share/ExportDialog.tsx')).ExportDialog);

interface OverviewProps {
  readonly player: LecturePlayer;
  readonly onFind: () => void;
  readonly onClose: () => void;
}

export function LectureDialogs({
  page,
  isFinding,
  ...props
}: OverviewProps & { readonly page: PageState; readonly isFinding: boolean }): ReactElement {
  const { player, onClose } = props;
  const { lessonPlayer, index, warning } = useStore(player.store);
  const visit = (lesson: string, step: string): void => {
    onClose();
    void player.open([...player.path().slice(0, 2), lesson, step]);
  };
  return (
    <>
      {page.dialog === 'share' ? (
        <ExportDialog
          of={player}
          onClose={onClose}
          item={{ items: player.items, part: index, shown: player.isSlide() ? undefined : lessonPlayer }}
        />
      ) : (
        <PageDialogs page={page} player={lessonPlayer.player} />
      )}
      {page.dialog === 'overview' && <LectureOverview {...props} />}
      {isFinding && (
        <Dialog title="Go to another lesson" onClose={onClose} wide>
          <StepFinder
            onSubmit={({ lesson, step = '' }) => visit(lesson!, step)}
            actions={({ title, lesson, step = '' }) => (
              <Button aria-label={`Open ${title}`} onClick={() => visit(lesson!, step)}>
                Open
              </Button>
            )}
          />
        </Dialog>
      )}
      <Toasts>
        {warning !== undefined && (
          <Toast tone="gold" onDismiss={() => player.store.setState({ warning: undefined })}>
            {warning}
          </Toast>
        )}
      </Toasts>
    </>
  );
}

const PICTURE = { width: 192, height: 108 };

function LectureOverview({ player, onFind, onClose }: OverviewProps): ReactElement {
  const [query, setQuery] = useState('');
  const input = useRef<HTMLInputElement>(null);
  const list = useRef<HTMLOListElement>(null);
  useEffect(() => {
    input.current?.focus();
    list.current?.querySelector('[aria-current]')?.scrollIntoView({ block: 'nearest' });
  }, []);
  const { index: here, lessonPlayer } = useStore(player.store);
  const isAsking = awaitsAnswer(useStopView(lessonPlayer));
  const wanted = query.trim().toLowerCase();
  const planned = player.plannedStep();
  const matches = numberedItems(player.items)
    .map((one) => ({ ...one, item: player.items[one.index]! }))
    .filter(({ number, item }) =>
      /^\d+$/.test(wanted)
        ? String(number).startsWith(wanted)
        : wholeTitleOf(item).toLowerCase().includes(wanted),
    );
  const go = (index: number): void => {
    onClose();
    player.go(index);
  };
  return (
    <Dialog title={player.lecture.title} onClose={onClose} wide>
      <form
        className="flow"
        onSubmit={(event) => {
          event.preventDefault();
          if (matches[0]) go(matches[0].index);
        }}
      >
        <label className="overview-search hstack">
          Go to{' '}
          <input
            ref={input}
            value={query}
            placeholder="number or title"
            onChange={({ target }) => setQuery(target.value)}
          />
        </label>
        <Button onClick={onFind}>Other lesson</Button>
      </form>
      <ol className="overview" ref={list}>
        {matches.map(({ number, index, end, item }) => (
          <li key={number}>
            <button
              type="button"
              aria-current={planned >= index && planned < end ? 'step' : undefined}
              onClick={() => go(index)}
            >
              {isAsking && index > here ? (
                <HiddenPicture {...PICTURE} />
              ) : (
                <Thumbnail of={item} width={PICTURE.width} />
              )}
              <span>
                <span className="overview-number">{number}</span> {wholeTitleOf(item)}
              </span>
            </button>
          </li>
        ))}
      </ol>
      {matches.length === 0 && <p>No matching item.</p>}
    </Dialog>
  );
}
