/** Shared by the compatibility tests: the fixtures, today's course, and opening a link without a browser. */
import { translateRoute } from '../../src/stored/links/older-link.ts';
import { openLesson } from '../../src/stored/links/open-lesson.ts';
import { adoptBranches } from '../../src/app/share/branches.ts';
import { unpack } from '../../src/playback/links/short-link.ts';
import { readRoute, type Route } from '../../src/playback/links/route.ts';
import { plainId } from '../../src/course/lesson/ids/id.ts';
import type { Lesson } from '../../src/course/lesson/lesson.ts';
import { parseLesson } from '../../src/course/lesson/parser/parse.ts';
import {
  createLessonPlayer,
  type LessonPlayer,
  type SecondRun,
  type StepRange,
} from '../../src/playback/player/lesson-player.ts';
import { allProtocols } from '../../src/protocols/index.ts';
import { lessonsOnFile } from '../course/lessons-on-file.ts';
import type { LessonSource } from '../../src/stored/editions/lesson-called.ts';

export const protocols = await allProtocols();

/** Thousands of links ask for a protocol, and a dynamic import is slow under a module loader. */
const protocolCalled: LessonSource['protocol'] = (id) => Promise.resolve(protocols[id]);

export { onOwnRun } from './observe.ts';
export { fixture, releases, releasesWith } from './fixture-files.ts';

export const course: ReadonlyMap<string, Lesson> = new Map(
  lessonsOnFile().map(({ id, read }) => [id, read()]),
);

export function parsed(text: string): Lesson {
  const result = parseLesson(text);
  if (!result.ok) throw new Error(JSON.stringify(result.problems));
  return result.lesson;
}

/** A lesson as the page loads it from this browser's own lessons. */
export function own(text: string, id = 'own-here'): Lesson {
  const lesson = parsed(text);
  return { ...lesson, id, identity: `own-${lesson.id}` };
}

/** Today's course, with each lesson passed through `edit`. */
export const sourceWith = (edit: (lesson: Lesson) => Lesson = (lesson) => lesson): LessonSource => ({
  protocol: protocolCalled,
  lesson(id) {
    const lesson = course.get(plainId(id));
    return Promise.resolve(lesson && edit(lesson));
  },
});

const today = sourceWith();

export const sourceOf = (lesson: Lesson): LessonSource => ({
  protocol: protocolCalled,
  lesson: () => Promise.resolve(lesson),
});

const secondRun = ({ beside }: Lesson): SecondRun | undefined =>
  beside && { protocol: protocols[beside.protocol]! };

export const play = (lesson: Lesson, part?: StepRange): LessonPlayer =>
  createLessonPlayer(lesson, protocols[lesson.protocol]!, secondRun(lesson), part);

/** The route of a long or short link. */
export function routeOf(link: string): Route {
  const route = readRoute(link);
  const unpacked = route.page === 'short' && unpack(route.link);
  return unpacked && 'hash' in unpacked ? readRoute(unpacked.hash) : route;
}

export async function openLink(
  link: string,
  source = today,
  mayBeEarlier = true,
): Promise<ReturnType<typeof openLesson>> {
  const wanted = routeOf(link);
  if (wanted.page !== 'lesson') throw new Error(`${link} is not a lesson link`);
  const [lesson, route] = await translateRoute(wanted, source, mayBeEarlier);
  if (!lesson) throw new Error(`${link} names no lesson`);
  const opened = openLesson(lesson, protocols[lesson.protocol]!, secondRun(lesson), route);
  if (route.also) adoptBranches(opened.lessonPlayer.player, route.also);
  return opened;
}
