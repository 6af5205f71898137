/** Which parts of the site, beyond the course, are stored for offline use when a page is opened. */
import { DEMO_PREFIX } from '../course/lesson/ids/id.ts';
import type { Route } from '../playback/links/route.ts';
import { exerciseOfProtocol } from '../app/shell/exercises.ts';
import type { OfflinePart } from '../app/shell/service-worker/parts.ts';

const PREPARING: readonly OfflinePart[] = ['teaching', 'export'];
const READING: readonly OfflinePart[] = ['teaching'];
const WRITING: readonly OfflinePart[] = ['editor', 'export'];
const BUILDING: readonly OfflinePart[] = ['build'];

export function partsUsedAt(route: Route): readonly OfflinePart[] | undefined {
  if (route.page === 'teach' || route.page === 'assign') return PREPARING;
  if (route.page === 'lectures') return partsOfLecture(route.path);
  if (route.page === 'write') return WRITING;
  if (route.page === 'build' || route.page === 'recording') return BUILDING;
  if (route.page === 'lab' && exerciseOfProtocol(route.protocol) !== undefined) return BUILDING;
  return undefined;
}

function partsOfLecture([key, view]: readonly string[]): readonly OfflinePart[] | undefined {
  if (key === undefined || view === 'edit') return PREPARING;
  if (view === 'source') return [...PREPARING, 'editor'];
  // A student who follows a link to a lecture is spared the export, which is the largest part.
  return key.startsWith(DEMO_PREFIX) ? undefined : READING;
}
