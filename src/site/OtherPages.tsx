/** Routes to the pages other than the home page and lessons. Their lists of chunks would delay every lesson. */
import { type ComponentType, type ReactElement, useEffect } from 'react';
import type { Protocol } from '../engine/protocol.ts';
import { protocols } from '../protocols/index.ts';
import { fetched, lazyPart, Loading } from '../views/ui/lazy.tsx';
import { loadWithFigure } from '../app/course/loaded-lesson.ts';
import { type SideTools, SideToolsContext } from '../app/lab/side-tools.ts';
import type { Protocols } from '../features/comparisons/side-by-side/SideBySidePage.tsx';
import { isFramed, LoadFailure, useLoaded } from './page-loading.tsx';
import type { Route, RouteOf } from '../playback/links/route.ts';
import { exerciseOfProtocol } from '../app/shell/exercises.ts';
import { hasClassServer } from '../app/shell/class-server.ts';
import { storeOffline } from '../app/shell/offline.ts';
import { partsUsedAt } from './offline-parts.ts';
import { leaveCacheToJoin } from './uncached-join.ts';
import { ClientsApart } from '../views/figures/network/clients-apart.ts';
import type { AnyLessonRoute } from '../stored/links/restore-link.ts';
import { NoticePage } from '../app/workbench/NoticePage.tsx';

const SideBySidePage = fetched(
  async () => (await import('../features/comparisons/side-by-side/SideBySidePage.tsx')).SideBySidePage,
);
const OwnProtocol =
  import.meta.env.MODE === 'single'
    ? NoExercises
    : fetched(async () => (await import('../features/build/OwnProtocol.tsx')).OwnProtocol);
const LabPage = fetched(async () => {
  const [{ LabPage: page }] = await Promise.all([
    import('../app/lab/LabPage.tsx'),
    import('../app/workbench/RunFigure.tsx').then(({ fetchFigureFrame }) => fetchFigureFrame()),
  ]);
  return page;
});
const EmbedLab = fetched(async () => (await import('../features/teach/embed/EmbedLab.tsx')).EmbedLab);

const ExamPage = fetched(async () => (await import('../features/practice/exam/ExamPage.tsx')).ExamPage);
const PracticePage = fetched(
  async () => (await import('../features/practice/PracticePage.tsx')).PracticePage,
);
const PuzzlePage = fetched(async () => (await import('../app/puzzles/PuzzlePage.tsx')).PuzzlePage);
const IndexPage = fetched(async () => (await import('./hub/IndexPage.tsx')).IndexPage);

/** What an address shows that names no question or challenge. */
const questionIndex = (error?: string): ReactElement => <IndexPage shows="questions" error={error} />;
const challengeIndex = (error?: string): ReactElement => <IndexPage shows="challenges" error={error} />;

const LAB_TOOLS: SideTools = {
  Checker: lazyPart(async () => (await import('../features/checker/CheckerColumn.tsx')).CheckerColumn),
  Rules: lazyPart(async () => (await import('../features/checker/RulesColumn.tsx')).RulesColumn),
  Setup: lazyPart(async () => (await import('../features/lab-setup/SetupDialog.tsx')).SetupDialog),
  Ask: lazyPart(async () => (await import('../features/lab-setup/ask/AskPanel.tsx')).AskPanel),
  AddToLecture: lazyPart(
    async () => (await import('../features/teach/lectures/from-lab/AddMomentDialog.tsx')).AddMomentDialog,
  ),
  RequestNotice: lazyPart(
    async () =>
      (await import('../features/teach/lectures/from-lab/MomentRequestNotice.tsx')).MomentRequestNotice,
  ),
};

type OtherRoute = Exclude<Route, AnyLessonRoute | { page: 'home' | 'demos' | 'not-found' }>;

/** A page may take its route's parameters one by one, or the whole route. */
type PageProps<Of> = Of & { readonly route: Of };

const PAGE_COMPONENTS: { readonly [Page in OtherRoute['page']]: ComponentType<PageProps<RouteOf<Page>>> } = {
  lab: AnyLab,
  beside: BesideLoader,
  short: fetched(async () => (await import('../app/share/ShortPage.tsx')).ShortPage),
  write: fetched(async () => (await import('../features/editor/WritePage.tsx')).WritePage),
  quorums: fetched(async () => (await import('../features/comparisons/quorums/QuorumsPage.tsx')).QuorumsPage),
  search: fetched(async () => (await import('../features/search/SearchPage.tsx')).SearchPage),
  glossary: fetched(async () => (await import('../features/reference/GlossaryPage.tsx')).GlossaryPage),
  learn: fetched(async () => (await import('./course/CoursePage.tsx')).CoursePage),
  reference: fetched(async () => (await import('./hub/HubPage.tsx')).HubPage),
  exam: ({ name, question }) => <ExamPage {...{ name, question }} index={questionIndex} />,
  assign: fetched(async () => (await import('../features/teach/assign/AssignPage.tsx')).AssignPage),
  build:
    import.meta.env.MODE === 'single'
      ? NoExercises
      : fetched(async () => (await import('../features/build/BuildPage.tsx')).BuildPage),
  recording:
    import.meta.env.MODE === 'single'
      ? NoExercises
      : fetched(async () => (await import('../features/recorder/RecordingPage.tsx')).RecordingPage),
  join:
    import.meta.env.MODE !== 'single' && hasClassServer()
      ? fetched(async () => (await import('../features/teach/class/JoinPage.tsx')).JoinPage)
      : NoClassServer,
  lectures: fetched(async () => (await import('../features/teach/lectures/LecturesPage.tsx')).LecturesPage),
  practice: ({ path }) => <PracticePage path={path} index={questionIndex} />,
  puzzles: ({ name }) => <PuzzlePage name={name} index={challengeIndex} />,
  again: fetched(async () => (await import('../app/summary/ReviewPage.tsx')).ReviewPage),
  accessibility: fetched(async () => (await import('./home/NoticesPage.tsx')).AccessibilityPage),
  notices: fetched(async () => (await import('./home/NoticesPage.tsx')).NoticesPage),
  cost: fetched(async () => (await import('../features/comparisons/cost/CostPage.tsx')).CostPage),
  papers: fetched(async () => (await import('../features/reference/papers/PapersPage.tsx')).PapersPage),
  teach: fetched(async () => (await import('../features/teach/overview/TeachPage.tsx')).TeachPage),
};

export function OtherPages({ route }: { readonly route: OtherRoute }): ReactElement {
  const Page = PAGE_COMPONENTS[route.page] as ComponentType<PageProps<OtherRoute>>;
  useEffect(() => {
    if (route.page === 'join') void leaveCacheToJoin();
  }, [route.page]);
  const parts = partsUsedAt(route);
  useEffect(() => {
    if (parts) storeOffline(parts);
  }, [parts]);
  return <Page {...route} route={route} />;
}

/** An unknown id falls back to the first protocol, and the page shows a warning. */
const knownId = (id: string): string => (Object.hasOwn(protocols, id) ? id : Object.keys(protocols)[0]!);

/** Loads two protocols from space-separated ids. */
async function loadBoth(ids: string): Promise<Protocols | undefined> {
  const [left, right] = await Promise.all(ids.split(' ').map(loadWithFigure));
  return left && right && [left, right];
}

function BesideLoader({ route }: { readonly route: RouteOf<'beside'> }): ReactElement {
  const both = useLoaded(
    `${knownId(route.left.protocol)} ${knownId(route.right.protocol)}`,
    loadBoth,
    SideBySidePage,
  );
  if (both === 'failed') return <LoadFailure what="One of these protocols" />;
  return both ? <SideBySidePage protocols={both} route={route} /> : <Loading />;
}

type LabRoute = RouteOf<'lab'>;

/** The lab, with a protocol of the site or with the one that a student has built. */
function AnyLab({ route }: { readonly route: LabRoute }): ReactElement {
  const exercise = exerciseOfProtocol(route.protocol);
  if (exercise === undefined) return <LabLoader route={route} />;
  // The model checker's workers cannot load this protocol.
  const mode = route.mode === 'paused' ? route.mode : '';
  return (
    <OwnProtocol
      exercise={exercise}
      page={(protocol) => <Lab protocol={protocol} route={{ ...route, mode }} />}
    />
  );
}

function LabLoader({ route }: { readonly route: LabRoute }): ReactElement {
  const id = knownId(route.protocol);
  const protocol = useLoaded(id, loadWithFigure, isFramed() ? EmbedLab : LabPage);
  if (protocol === 'failed') return <LoadFailure what={protocols[id]!.title} />;
  return protocol ? <Lab protocol={protocol} route={route} /> : <Loading />;
}

function Lab(props: { readonly protocol: Protocol; readonly route: LabRoute }): ReactElement {
  return (
    <SideToolsContext value={LAB_TOOLS}>
      <ClientsApart value>{isFramed() ? <EmbedLab {...props} /> : <LabPage {...props} />}</ClientsApart>
    </SideToolsContext>
  );
}

function NoExercises(): ReactElement {
  return (
    <NoticePage title="This file has no programming exercises">
      <p>Open them on the Parley site that this file came from.</p>
      <p>
        <a href="#/">Go to the home page</a>
      </p>
    </NoticePage>
  );
}

function NoClassServer(): ReactElement {
  return (
    <NoticePage title="This site has no rooms">
      <p>To join a class, scan the QR code on the projector or type the address beside it.</p>
      <p>
        <a href="#/">Go to the home page</a>
      </p>
    </NoticePage>
  );
}
