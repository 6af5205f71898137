/** Renders the lessons and the reference as HTML. It is bundled for Node.js, and no browser loads it. */
import '../views/ui/fonts.css';
import '../views/ui/tokens.css';
import '../views/ui/ui.css';
import './app.css';
import '../features/reference/reference.css';
import '../features/reference/article/article.css';
import { course } from 'virtual:course';
import * as api from '../api/index.ts';
import type { Protocol } from '../engine/protocol.ts';
import { messageOf } from '../engine/words.ts';
import { lessonsOf } from '../course/lesson/course/order.ts';
import type { Renderer, StaticPage } from '../playback/links/static-page.ts';
import { protocols, registerProtocol } from '../protocols/index.ts';
import { lessonPage } from './prerender/lesson-page.tsx';
import { homePage, lessonListPage } from './prerender/list-pages.tsx';
import { playedLesson } from './prerender/played-lesson.ts';
import { glossaryPage, protocolListPage, protocolPage } from './prerender/reference-pages.tsx';
import './prerender/static-page.css';
import { addToCourse } from '../app/project/add-to-course.ts';

/** The lessons whose runs illustrate the pages that have none of their own. */
const ILLUSTRATIONS = { home: 'paxos-four-phases', list: 'raft-log-repair', glossary: 'generals-camp' };

type Job = readonly [name: string, render: () => Promise<StaticPage>];

const jobsFor = (lessonIds: readonly string[], protocolIds: readonly string[]): readonly Job[] => [
  ['the home page', async () => homePage(await playedLesson(ILLUSTRATIONS.home))],
  ['the list of lessons', async () => lessonListPage(await playedLesson(ILLUSTRATIONS.list))],
  ['the list of protocols', async () => protocolListPage(await playedLesson(ILLUSTRATIONS.home))],
  ...lessonIds.map((id): Job => [
    `the page of the lesson "${id}"`,
    async () => lessonPage(await playedLesson(id)),
  ]),
  ...protocolIds.map((id): Job => [`the page of the protocol "${id}"`, () => protocolPage(id)]),
];

async function pagesOf(jobs: readonly Job[]): Promise<readonly StaticPage[]> {
  const pages: StaticPage[] = [];
  for (const [name, render] of jobs)
    try {
      pages.push(await render());
    } catch (cause) {
      throw new Error(`${name} cannot be drawn: ${messageOf(cause)}`, { cause });
    }
  return pages;
}

export const renderer: Renderer = {
  builtInPages(part, parts) {
    const jobs: readonly Job[] = [
      ...jobsFor(
        lessonsOf(course).map(({ id }) => id),
        Object.keys(protocols),
      ),
      ['the glossary', async () => glossaryPage(await playedLesson(ILLUSTRATIONS.glossary))],
    ];
    return pagesOf(jobs.filter((_, i) => i % parts === part));
  },
  addedPages(added) {
    for (const { id, create, ...card } of added.protocols) {
      let protocol: Promise<Protocol> | undefined;
      registerProtocol(id, { ...card, load: () => (protocol ??= create(api)) });
    }
    addToCourse({
      ...added,
      lessons: added.lessons.map((lesson) => ({
        id: lesson.id,
        protocol: lesson.protocol,
        load: () => Promise.resolve({ lesson }),
      })),
    });
    return pagesOf(
      jobsFor(
        added.lessons.map(({ id }) => id),
        added.protocols.map(({ id }) => id),
      ),
    );
  },
};
