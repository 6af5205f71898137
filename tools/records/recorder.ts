/** What is recorded. It is bundled, because the views need Vite and are several times faster with production React. */
// This brings the style sheets in the order of the static pages.
import '../../src/site/renderer.ts';
import { course } from 'virtual:course';
import { demos } from 'virtual:demos';
import { lessons } from 'virtual:lessons';
import { playedLesson, playForRendering } from '../../src/site/prerender/played-lesson.ts';
import { forkRun } from '../../src/simulator/drivers/run.ts';
import { protocolCalled, protocols } from '../../src/protocols/index.ts';
import { completeViewModel } from '../../src/views/shared/drawing/complete-view-model.ts';
import { stopId } from '../course/stop-id.ts';
import { labWhatIf, type SampledWhatIf, withFaults } from '../testing/random-faults.ts';
import { diceOf } from '../testing/dice.ts';
import { drawFigures } from './draw-figures.tsx';
import type { DrawnFigure } from './figure-record.ts';
import { shortHash, stableSample } from './hash.ts';
import { transcriptOf } from './transcript.ts';

export interface Recorder {
  /** Every lesson and demonstration. */
  readonly figureIds: readonly string[];
  /** The core lessons and every lab. */
  readonly whatIfIds: readonly string[];
  figures(id: string): Promise<readonly DrawnFigure[]>;
  whatIfs(id: string): Promise<string>;
}

const WHAT_IFS_PER_FILE = 6;
const LAB_PREFIX = 'lab--';

async function whatIfsInLesson(id: string): Promise<readonly SampledWhatIf[]> {
  const { lesson, stops, runs } = await playedLesson(id);
  const names = stops.map((stop) => `${id}/${stopId(lesson, stop)}`);
  return stableSample(names, WHAT_IFS_PER_FILE).map((name) => {
    const below = diceOf(parseInt(shortHash(name), 16), id);
    const run = forkRun(runs[0]!, stops[names.indexOf(name)]!.to, 1);
    return withFaults(run, name, below);
  });
}

async function whatIfsInLab(id: string): Promise<readonly SampledWhatIf[]> {
  const protocol = (await protocolCalled(id))!;
  await completeViewModel(protocol.viewModel);
  return Array.from({ length: WHAT_IFS_PER_FILE }, (_, seed) => labWhatIf(protocol, seed));
}

export const recorder: Recorder = {
  figureIds: [...Object.keys(lessons), ...demos.map(({ lesson }) => lesson.id)],
  whatIfIds: [
    ...course.learningPaths[0]!.meetings.flatMap((meeting) => meeting.lessons),
    ...Object.keys(protocols).map((id) => LAB_PREFIX + id),
  ],
  async figures(id) {
    const demo = demos.find(({ lesson }) => lesson.id === id);
    return drawFigures(await (demo ? playForRendering(demo.lesson) : playedLesson(id)));
  },
  async whatIfs(id) {
    const whatIfs = id.startsWith(LAB_PREFIX)
      ? whatIfsInLab(id.slice(LAB_PREFIX.length))
      : whatIfsInLesson(id);
    return (await whatIfs).map(transcriptOf).join('\n');
  },
};
