import { readFileSync } from 'node:fs';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import type { LinkFixture } from '../../../tools/release/fixtures.ts';
import { observe } from '../../../tools/release/observe.ts';
import { readRoute } from '../../playback/links/route.ts';
import { unpack } from '../../playback/links/short-link.ts';
import { currentStopView } from '../../playback/player/stop-view.ts';
import { loadLesson } from './load-lesson.ts';
import { addressOf, type LessonRoute, openLesson } from '../../stored/links/open-lesson.ts';

beforeEach(() => void vi.stubGlobal('document', { documentElement: { dataset: {} } }));

function routeOf(link: string): LessonRoute {
  const route = readRoute(link);
  return (
    route.page === 'short' ? readRoute((unpack(route.link) as { hash: string }).hash) : route
  ) as LessonRoute;
}

async function open(wanted: LessonRoute) {
  const { loaded, route } = (await loadLesson(wanted))!;
  return openLesson(loaded.lesson, loaded.protocol, loaded.beside, route as LessonRoute).lessonPlayer;
}

describe('a released link that continues the home page’s run', () => {
  const links = (
    JSON.parse(readFileSync('compat/08e4688c/lesson-links.json', 'utf8')) as LinkFixture[]
  ).filter(([link]) => routeOf(link).lesson.includes('~'));

  it('replays its moment, also as a short link, with a what-if and after a reload', async () => {
    const sample = [links[2]!, ...links.slice(-3)];
    expect(sample.map(([link]) => readRoute(link).page)).toContain('short');
    for (const [link, seen] of sample) {
      const opened = await open(routeOf(link));
      const reloaded = await open(routeOf(addressOf(opened)));
      expect([observe(opened.player), observe(reloaded.player)], link).toEqual([seen, seen]);
    }
  });

  it('draws no labels that were written for another run', async () => {
    const opened = await open(routeOf('#/lesson/five-servers~197/crash?beat=2'));
    expect([opened.lesson.priorRun?.at, currentStopView(opened).figure]).toEqual([197, undefined]);
  });

  it('resumes at the same stop of the current lesson', async () => {
    const opened = await open({ ...routeOf(links[2]![0]), isResumed: true });
    expect([opened.lesson.id, currentStopView(opened).question?.state]).toEqual(['five-servers', 'answered']);
  });

  it.each(['~197', '~197/back'])('opens the current lesson if it names no moment: %s', async (rest) => {
    expect((await open(routeOf(`#/lesson/five-servers${rest}`))).lesson.id).toBe('five-servers');
  });

  it.each(['0', '60~40.412.crash.S9', 'no', '60~61.900.crash.S1'])(
    'ignores the unusable run %s',
    async (run) => {
      expect(
        (await open(routeOf(`#/lesson/five-servers~${run}/crash?beat=1`))).lesson.priorRun,
      ).toBeUndefined();
    },
  );
});
