/** A lecture for a student, who answers its questions and problems. */
import { type ReactElement, type ReactNode, useEffect, useMemo } from 'react';
import { useStore } from 'zustand';
import { isOwn } from '../../../../course/lesson/ids/id.ts';
import { Button } from '../../../../views/ui/Button.tsx';
import { keepAnswers } from '../../../../app/course/answers.ts';
import { keepChallenges } from '../../../../app/course/own-wins.ts';
import { LessonColumn } from '../../../../app/stop/LessonColumn.tsx';
import { attemptAt, saveAttempt } from '../../../practice/attempts.ts';
import { ProblemForm } from '../../../practice/ProblemForm.tsx';
import { Header } from '../../../../app/shell/Header.tsx';
import { present } from '../../../../app/shell/presenting.ts';
import type { PageState } from '../../../../app/controls/usePage.ts';
import { LessonMenuItems } from '../../../../app/controls/LessonMenuItems.tsx';
import { Workbench } from '../../../../app/workbench/Workbench.tsx';
import { lectureAddress } from '../address.ts';
import { inSourceLesson } from '../content/item-player.ts';
import { isSlideAt, type LoadedItem, titleOf } from '../content/load-items.ts';
import { numberedItemAt } from '../content/numbering.ts';
import { PagePicture } from '../decks/PagePicture.tsx';
import { SlideProse } from '../Slide.tsx';
import { ItemQuestions } from './ItemQuestions.tsx';
import type { LecturePlayer } from './lecture-player.ts';
import { LectureProgress } from './LectureProgress.tsx';
import { LectureSummary } from './LectureSummary.tsx';
import { ItemNavigation } from './ItemNavigation.tsx';
import { usePlayedFaults } from '../../../../app/stop/audience.ts';
import { useStopView } from '../../../../app/stop/useStopView.ts';
import { StopAnnouncer } from '../../../../app/stop/StopAnnouncer.tsx';
import { spokenSlide } from '../../../../app/presentation/sequence.ts';
import { PropertyStatus } from '../../../../app/workbench/PropertyStatus.tsx';
import { stopCaption } from '../../../../playback/player/stop-view.ts';

interface ReadingViewProps {
  readonly player: LecturePlayer;
  readonly page: PageState;
  readonly onNext: () => void;
}

interface ItemProps extends ReadingViewProps {
  readonly header: ReactNode;
  readonly progress: ReactElement;
}

export function ReadingView(props: ReadingViewProps): ReactElement {
  const { player, page } = props;
  const { lessonPlayer, current } = useStore(player.store);
  const isSlide = isSlideAt(current, useStore(lessonPlayer.store).stopIndex);
  const { hidden, beside } = useStopView(lessonPlayer);
  useItemScroll(current, isSlide);
  useEffect(() => keepAnswers(inSourceLesson(lessonPlayer, current)), [lessonPlayer, current]);
  useEffect(() => keepChallenges(lessonPlayer, current.target), [lessonPlayer, current]);
  const header = (
    <Header
      crumbs={[
        <a key="all" href="#/lectures">
          Lectures
        </a>,
        player.lecture.title,
      ]}
      middle={
        !isSlide &&
        !beside &&
        !hidden.violations && <PropertyStatus player={lessonPlayer.player} compact={3} />
      }
      actions={
        <>
          {isOwn(player.key) && (
            <a className="button button-quiet" href={lectureAddress(player.key, 'edit', player.path()[0]!)}>
              Edit
            </a>
          )}
          <Button variant="quiet" icon="present" onClick={() => present(true, true)}>
            Present
          </Button>
          <Button variant="quiet" icon="link" onClick={page.handlers.onShare}>
            Export
          </Button>
        </>
      }
      more={!isSlide && <LessonMenuItems lessonPlayer={lessonPlayer} page={page} />}
      onHelp={page.handlers.onHelp}
    />
  );
  const Item = isSlide ? TextItem : FigureItem;
  return (
    <Item
      key={current.item.id}
      {...props}
      header={header}
      progress={<LectureProgress player={player} onOverview={() => page.setDialog('overview')} />}
    />
  );
}

export function useItemScroll(current: LoadedItem, isSlide: boolean): void {
  useEffect(() => {
    window.scrollTo(0, 0);
  }, [current, isSlide]);
}

export function ItemText({ player }: Pick<ItemProps, 'player'>): ReactElement {
  const { current, lessonPlayer } = useStore(player.store);
  const caption = useStore(lessonPlayer.store, () => spokenSlide(lessonPlayer));
  return (
    <>
      {' '}
      <article className="lecture-prose" lang={player.lecture.lang}>
        <h1
          dir="auto"
          className={current.step.title === '' || current.target.page ? 'visually-hidden' : undefined}
        >
          {titleOf(current)}
        </h1>
        {current.error !== undefined && (
          <p role="alert" className="lecture-error">
            {current.error}
          </p>
        )}
        {current.target.page && <PagePicture page={current.target.page} />}
        <SlideProse of={current} />
        {current.questions.length > 0 && <ItemQuestions lessonPlayer={lessonPlayer} />}
      </article>
      <StopAnnouncer lessonPlayer={lessonPlayer} caption={caption} />
    </>
  );
}

function TextItem({ player, header, progress, onNext }: ItemProps): ReactElement {
  const { lessonPlayer, current } = useStore(player.store);
  const { problem } = current.target;
  const isEnd = current === player.closing;
  return (
    <>
      {header}
      <main id="main" className="lecture-page lecture-reading">
        {progress}
        <ItemText player={player} />
        {problem && (
          <ProblemForm
            problem={problem}
            initialAnswers={attemptAt(problem.kind, problem.seed).answers}
            onChange={(attempt) => saveAttempt(problem.kind, problem.seed, attempt)}
          >
            <Button
              onClick={() => {
                saveAttempt(problem.kind, problem.seed, { score: 0 });
                lessonPlayer.go(1, true);
              }}
            >
              Show solution
            </Button>
          </ProblemForm>
        )}
        {isEnd && <LectureSummary player={player} />}
        <ItemNavigation
          player={player}
          onNext={onNext}
          atEnd={
            <a className="button button-default" href={lectureAddress(player.key, 'handout')}>
              Handout
            </a>
          }
        />
      </main>
    </>
  );
}

export function FigureItem({ player, page, header, progress, onNext }: ItemProps): ReactElement {
  const { lessonPlayer, current, index, detour } = useStore(player.store);
  const { step, item } = current;
  const source = useMemo(() => inSourceLesson(lessonPlayer, current), [lessonPlayer, current]);
  usePlayedFaults(lessonPlayer);
  const view = useStopView(lessonPlayer);
  return (
    <Workbench
      view={view}
      header={header}
      caption={detour ? (step.fig ?? '') : stopCaption(numberedItemAt(player.items, index)!.number, view)}
      narrated={item.kind !== 'lab'}
      hasAnswers
      handlers={page.handlers}
      onToggle={() => lessonPlayer.toggle()}
      side={
        <LessonColumn
          lessonPlayer={source}
          lectureProgress={progress}
          warning={undefined}
          onNext={onNext}
          onOverview={() => page.setDialog('overview')}
          onWholeAlgorithm={() => page.setDialog('algorithm')}
        />
      }
    />
  );
}
