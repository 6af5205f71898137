import { expect, it, vi } from 'vitest';
import { CURRENT_RELEASE } from '../../course/lesson/course/version.ts';
import { readRoute } from '../../playback/links/route.ts';
import type { LessonRoute } from './open-lesson.ts';
import { frameFor } from '../../app/share/LinkSection.tsx';
import { readEmbedParams } from '../../features/teach/embed/address.ts';
import { withImpliedEdition } from './frame-edition.ts';

it.each([
  ['#/lesson/raft-one-leader', '1.0.0'],
  ['#/lesson/raft-one-leader/typo', '1.0.0'],
  ['&to=forbids#/lesson/paxos-four-phases/forbids', '1.0.0'],
  ['&to=commander#/lesson/generals-camp/worlds', '1.0.0'],
  ['&to=worlds#/lesson/generals-camp/commander', '1.1.0'],
  ['#/lesson/generals-camp/traitor?stop=attack', '1.1.0'],
  ['#/lesson/two-arguments', '1.1.0'],
  ['#/lesson/raft-old-leaders', '0.10.0'],
])('the frame %s was written for %s', async (address, release) => {
  const params = readEmbedParams(`https://example.org/?embed=1${address}`);
  const route = readRoute(new URL(params.address).hash) as LessonRoute;
  expect((await withImpliedEdition(route, params, undefined)).lesson).toBe(`${route.lesson}.${release}`);
});

it.each([
  ['#/lesson/raft-one-leader', '/two?beat=1'],
  ['#/lesson/five-servers', '~119/crash'],
  ['#/lesson/demo--cap', ''],
  ['#/demos/figure-8', ''],
])('the frame that Parley writes for %s%s names its edition', (id, rest) => {
  vi.stubGlobal('window', { location: { href: 'https://example.org/' } });
  expect(frameFor(id + rest)).toContain(`${id}.${CURRENT_RELEASE}${rest}"`);
  expect(frameFor(`${id}.1.0.0${rest}`)).toContain(`${id}.1.0.0${rest}"`);
});
