/** The root component: loads the page for the route, or shows an error. */
import { createElement, type ReactElement, useState } from 'react';
import { useStore } from 'zustand';
import { DEMO_PREFIX, isOwn } from '../course/lesson/ids/id.ts';
import type { Lesson } from '../course/lesson/lesson.ts';
import { protocols } from '../protocols/index.ts';
import { type Fetched, fetched, ErrorBoundary, lazyPart, LoadError, Loading } from '../views/ui/lazy.tsx';
import { isFramed, LoadFailure, useLoaded } from './page-loading.tsx';
import { Blackout } from '../app/shell/Blackout.tsx';
import { useVisit } from '../app/workbench/hooks.ts';
import { type LoadedLesson, loadForHome } from '../app/course/loaded-lesson.ts';
import { placeIn } from '../app/course/progress.ts';
import { isPresenting } from '../app/shell/presenting.ts';
import { readRoute, type Route, type RouteOf } from '../playback/links/route.ts';
import { loadLesson } from '../app/course/load-lesson.ts';
import { searchStore } from '../app/shell/search-store.ts';
import { BackupContext } from '../app/shell/backup-context.ts';
import { saveFailed } from '../app/shell/local-storage.ts';
import { PhoneVotingContext } from '../app/presentation/phone-voting.ts';
import { phoneVoting } from './lazy-voting.ts';
import { ShareContext } from '../app/dialogs/share-context.ts';
import { type AnyLessonRoute, restoreFrameLink } from '../stored/links/restore-link.ts';
import { NoticePage } from '../app/workbench/NoticePage.tsx';

type LessonPageOf<Of> = Fetched<LoadedLesson & { readonly route: Of }>;

const LESSON_PAGES: { readonly [Page in AnyLessonRoute['page']]: LessonPageOf<RouteOf<Page>> } = {
  lesson: fetched(async () => (await import('../app/lesson/LessonPage.tsx')).LessonPage),
  end: fetched(async () => (await import('../app/summary/EndPage.tsx')).EndPage),
  article: fetched(async () => (await import('../features/reference/article/ArticlePage.tsx')).ArticlePage),
  handout: fetched(async () => (await import('../features/export/handout/HandoutPage.tsx')).HandoutPage),
  speaker: fetched(async () => (await import('../app/lesson/PresenterPage.tsx')).PresenterPage),
};

const HomePage = fetched(async () => (await import('./home/HomePage.tsx')).HomePage);
const EmbedLesson = fetched(
  async () => (await import('../features/teach/embed/EmbedLesson.tsx')).EmbedLesson,
);
const OwnLesson = fetched(async () => (await import('../features/editor/OwnLesson.tsx')).OwnLessonPage);
const DemosPage = fetched(async () => (await import('../features/teach/demos/DemosPage.tsx')).DemosPage);
const OtherPages = fetched(async () => (await import('./OtherPages.tsx')).OtherPages);
const SearchDialog = lazyPart(async () => (await import('../features/search/SearchDialog.tsx')).SearchDialog);
const share = {
  Dialog: lazyPart(async () => (await import('../features/export/ShareDialog.tsx')).ShareDialog),
};
const UpdateOffer = lazyPart(async () => (await import('../app/shell/UpdateOffer.tsx')).UpdateOffer, {
  isWanted: () => false,
});
const SaveFailure = lazyPart(async () => (await import('./SaveFailure.tsx')).SaveFailure, {
  isWanted: () => false,
});

const downloadBackup = async (): Promise<string> =>
  (await import('./course/progress-file.ts')).downloadProgress();

const closeSearch = (): void => searchStore.setState(false);

export function App(): ReactElement {
  const { route, count } = useVisit();
  const isSearching = useStore(searchStore);
  const hasFailed = useStore(saveFailed);
  return (
    <>
      <ErrorBoundary
        key={count}
        instead={(error) =>
          error instanceof LoadError ? <LoadFailure what="This page" /> : <PageError error={error} />
        }
      >
        <PhoneVotingContext value={phoneVoting}>
          <BackupContext value={downloadBackup}>
            <ShareContext value={share}>
              <Page route={route} />
            </ShareContext>
          </BackupContext>
        </PhoneVotingContext>
      </ErrorBoundary>
      {isSearching && <SearchDialog onClose={closeSearch} />}
      <Blackout />
      {hasFailed && <SaveFailure />}
    </>
  );
}

function Page({ route }: { readonly route: Route }): ReactElement {
  if (route.page === 'home') return <HomeLoader />;
  if (route.page === 'not-found') return <NotFound why={route.why} />;
  if (route.page === 'demos') return <Demos route={{ page: 'lesson', lesson: DEMO_PREFIX + route.name }} />;
  if (!('lesson' in route)) return <OtherPages route={route} />;
  if (route.lesson.startsWith(DEMO_PREFIX)) return <Demos route={route} />;
  return isOwn(route.lesson) ? (
    <OwnLesson id={route.lesson} page={(loaded) => <LessonLoader own={loaded.lesson} route={route} />} />
  ) : (
    <LessonLoader route={route} />
  );
}

/** In a frame, a demonstration plays as a lesson, and so keeps its position in a lesson's address. */
function Demos({ route }: { readonly route: AnyLessonRoute }): ReactElement {
  const name = route.lesson.slice(DEMO_PREFIX.length);
  return isFramed() && name !== '' ? <LessonLoader route={route} /> : <DemosPage name={name} />;
}

/** The home page needs Raft for its demo. */
function HomeLoader(): ReactElement {
  const protocol = useLoaded('raft', loadForHome, HomePage);
  if (protocol === 'failed') return <LoadFailure what={protocols.raft!.title} />;
  return protocol ? <HomePage protocol={protocol} /> : <Loading />;
}

/** A frame opens its edition. Elsewhere a reopened lesson resumes at the saved position, unless it is presented. */
async function opening(route: AnyLessonRoute): Promise<AnyLessonRoute> {
  if (route.page !== 'lesson') return route;
  if (isFramed())
    return await restoreFrameLink(route, (await import('../features/teach/embed/frame.ts')).embedFrame());
  const isAnywhere = route.step === undefined && !isPresenting();
  const at = isAnywhere ? readRoute(placeIn(route.lesson) ?? '') : route;
  return at.page === 'lesson' && at !== route ? { ...at, isResumed: true } : route;
}

function LessonLoader({
  route,
  own,
}: {
  readonly route: AnyLessonRoute;
  readonly own?: Lesson;
}): ReactElement {
  const [load] = useState(
    () => async () => (await loadLesson(own ? route : await opening(route), own)) ?? null,
  );
  const found = useLoaded('', load, lessonPageFor(route));
  if (found === null) return <NotFound why={`There is no lesson called “${route.lesson.slice(0, 40)}”.`} />;
  if (found === 'failed') return <LoadFailure what="This lesson" />;
  if (!found) return <Loading />;
  // Loading may have redirected to another page.
  return createElement(lessonPageFor(found.route), { ...found.loaded, route: found.route });
}

const lessonPageFor = ({ page }: AnyLessonRoute): LessonPageOf<AnyLessonRoute> =>
  (page === 'lesson' && isFramed() ? EmbedLesson : LESSON_PAGES[page]) as LessonPageOf<AnyLessonRoute>;

/** Shown instead of a page that does not exist. */
function NotFound({ why }: { readonly why: string }): ReactElement {
  return (
    <NoticePage title="Page not found">
      <p role="alert">{why}</p>
      <UpdateOffer />
      <p>
        <a href="#/">Go to the home page</a>
      </p>
    </NoticePage>
  );
}

/** A page writes its position into the address only after it has drawn it. */
const reopen = (): void => void dispatchEvent(new HashChangeEvent('hashchange'));

/** Shown when a page throws, so that the rest of the app stays reachable. */
function PageError({ error }: { readonly error: Error }): ReactElement {
  return (
    <NoticePage title="Something went wrong">
      <p role="alert">{error.message}</p>
      <p>
        Your saved work is not affected. <a href="#/">Go to the home page</a>, or{' '}
        <button type="button" className="button button-default" onClick={reopen}>
          reopen the last good state
        </button>
      </p>
    </NoticePage>
  );
}
