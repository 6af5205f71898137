/** The pages that a build writes as plain HTML: what src/site/prerender renders, and src/cli/site/pages publishes. */
import type { Protocol } from '../../engine/protocol.ts';
import type { CourseTopic } from '../../course/lesson/course/catalog.ts';
import type { Lesson } from '../../course/lesson/lesson.ts';

export const HOME_TITLE = 'Parley: learn Raft, Paxos and distributed consensus';

export interface StaticPage {
  /** Its folder, with a final slash; empty for the home page. */
  readonly path: string;
  readonly title: string;
  readonly description: string;
  readonly lang: string;
  /** HTML. */
  readonly body: string;
  /** The picture for link previews, as SVG whose colors are tokens. */
  readonly preview: string;
}

/** The relative address of the site's root, from a page's folder. */
export const rootOf = (path: string): string => path.replace(/[^/]+/g, '..') || './';

export const lessonPath = (id: string): string => `learn/${id}/`;

/** What a user's folder adds to the course. */
export interface AddedContent {
  readonly topic: CourseTopic;
  readonly lessons: readonly Lesson[];
  readonly protocols: readonly {
    readonly id: string;
    readonly title: string;
    readonly scenario: string;
    /** The renderer passes in its own copy of the API, as a page does. */
    readonly create: (api: unknown) => Promise<Protocol>;
  }[];
}

export interface Renderer {
  /** One of `parts` equal shares of the pages, counted from 0. */
  readonly builtInPages: (part: number, parts: number) => Promise<readonly StaticPage[]>;
  /** The pages of the added content, and those that list it. It can be called once. */
  readonly addedPages: (added: AddedContent) => Promise<readonly StaticPage[]>;
}
