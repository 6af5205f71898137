/** Runs a search off the main thread. */
import { type Search, searching, type SearchOutcome, type SearchProgress } from './logic/search.ts';
import { withLemmas } from '../../simulator/drivers/monitor.ts';
import { load } from '../../engine/on-demand.ts';
import { messageOf } from '../../engine/words.ts';
import { protocolCalled } from '../../protocols/index.ts';
import { openRun } from '../../playback/lab/open-run.ts';
import { withGoals } from '../../playback/lab/goal.ts';
import { loadProject } from '../../app/project/project.ts';
import { withHeartbeat } from '../../app/shell/workers/heartbeat.ts';

/** Periodic progress reports, followed by the outcome. */
export type SearchWorkerMessage =
  | { readonly kind: 'progress'; readonly progress: SearchProgress }
  | { readonly kind: 'outcome'; readonly outcome: SearchOutcome }
  | { readonly kind: 'failed'; readonly why: string };

/** Interval between progress reports, in ms. */
const REPORT_MS = 200;

const say = (said: SearchWorkerMessage): void => self.postMessage(said);

async function search(request: Search): Promise<void> {
  await loadProject();
  const known = await protocolCalled(request.protocol);
  if (!known) throw new Error(`there is no protocol "${request.protocol}"`);
  const protocol = withGoals(await withLemmas(known), request.seek);
  const guides = (request.elsewhere && (await load(protocol.searchGuides))) || [];
  const run = searching(
    protocol,
    request,
    (start) => openRun(protocol, { protocol: protocol.id, ...start }).run,
    guides,
  );
  let reportedAt = 0;
  for (let next = run.next(); ; next = run.next()) {
    if (next.done) return say({ kind: 'outcome', outcome: next.value });
    const now = performance.now();
    if (now - reportedAt < REPORT_MS) continue;
    reportedAt = now;
    say({ kind: 'progress', progress: next.value });
  }
}

self.addEventListener('message', ({ data }: MessageEvent<Search>) => {
  withHeartbeat(() => search(data)).catch((error: unknown) => say({ kind: 'failed', why: messageOf(error) }));
});
