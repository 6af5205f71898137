/** Complete searches of the shipped PBFT with four replicas and one request. Times are CPU seconds of all threads. */
import { openRun } from '../src/playback/lab/open-run.ts';
import { type Bounds, DEFAULT_BOUNDS } from '../src/features/checker/logic/exhaustive/bounds.ts';
import { writeModel } from '../src/features/checker/logic/models.ts';
import { type Search, searching } from '../src/features/checker/logic/search.ts';
import { pbft } from '../src/protocols/pbft/pbft.ts';
import { cpuMilliseconds, type Figure, report } from './measure.ts';

function complete(name: string, bounds: Partial<Bounds>): Figure {
  const search: Search = {
    protocol: pbft.id,
    start: writeModel(pbft, { server: 4, client: 1 }, {}),
    off: [],
    seek: [],
    search: 'exhaustive',
    elsewhere: false,
    // The scenario submits the request.
    bounds: { ...DEFAULT_BOUNDS, depth: Infinity, requests: 0, crashes: 0, lies: 0, ...bounds },
    seed: 1,
    seconds: 300,
    states: Infinity,
    share: { index: 0, of: 1 },
  };
  const running = searching(
    pbft,
    search,
    (start) => openRun(pbft, { protocol: pbft.id, ...start }).run,
    [],
    cpuMilliseconds,
  );
  let step = running.next();
  while (!step.done) step = running.next();
  const {
    ending,
    progress: { states, seconds, explored },
  } = step.value;
  if (ending !== 'exhausted') throw new Error(`${name}: ended with "${ending}" after ${states} states`);
  if (!explored.exhaustive?.completed) throw new Error(`${name}: the request never completed`);
  return { figure: `${name} (${states.toLocaleString('en')} states)`, ours: seconds, unit: 's' };
}

report([
  complete('two views', { epoch: 1 }),
  {
    figure: '  peak resident memory',
    ours: (process.resourceUsage().maxRSS * 1024) / 1e6,
    unit: 'MB',
  },
  complete('one view', { epoch: 0 }),
  complete('one view, one crash', { epoch: 0, crashes: 1 }),
  complete('one view, a Byzantine replica that constructs one message', { epoch: 0, lies: 1 }),
]);
