/** Whatever a picture draws differently, its description says differently. */
import { describe, expect } from 'vitest';
import { completeMarkup } from '../../../tools/records/markup.ts';
import { labWhatIf } from '../../../tools/testing/random-faults.ts';
import { testRandomRuns } from '../../../tools/testing/random-runs.ts';
import type { Picture } from '../../course/lesson/picture.ts';
import { drawsLogs } from '../../engine/view-model-parts.ts';
import { createPlayer } from '../../playback/player/player.ts';
import { allProtocols } from '../../protocols/index.ts';
import { advance, latest, type Run } from '../../simulator/drivers/run.ts';
import { describePicture } from '../../views/description/description.ts';
import { completeViewModel } from '../../views/shared/drawing/complete-view-model.ts';
import { AssumedSize } from '../../views/shared/drawing/size.ts';
import { NO_MARKS } from '../../views/shared/subject/marks.ts';
import { preloadLazyParts } from '../../views/ui/lazy.tsx';
import { loadWithFigure } from '../course/loaded-lesson.ts';
import { pictureOf } from './FigureDescription.tsx';
import { MainPicture } from './MainPicture.tsx';

const protocols = Object.values(await allProtocols());
for (const { id, viewModel } of protocols)
  await Promise.all([loadWithFigure(id), completeViewModel(viewModel)]);
await preloadLazyParts();

/** Which token of a broadcast bears its name depends on how far they have come. */
const WAVE_NAME = /<(\w+) [^>]*class="flight-title"[^]*?<\/\1>/g;

/** The words, classes and marks that are drawn. Positions change with the time alone, and labels are not drawn. */
async function drawn(run: Run, index: number, main: Picture): Promise<readonly string[]> {
  const props: unknown = { player: createPlayer(run, index), main, onSelect: () => undefined };
  const markup = await completeMarkup(
    <AssumedSize value={{ width: 900, height: 480 }}>
      <MainPicture {...(props as Parameters<typeof MainPicture>[0])} />
    </AssumedSize>,
  );
  return [
    ...markup
      .replaceAll(WAVE_NAME, '')
      .matchAll(/ (?:class|data-marks|data-node|data-entry)="([^"]*)"|>([^<]+)</g),
  ]
    .map(([, names, text]) => names ?? text!)
    .sort();
}

describe.each(protocols)('$id', (protocol) => {
  testRandomRuns('moments that are described alike are drawn alike', { all: 12, quick: 2 }, async (seeds) => {
    let moments = 0;
    const descriptions = new Set<string>();
    for (let seed = seeds.first; seed <= seeds.last; seed++) {
      const { run, name, workload } = labWhatIf(protocol, seed);
      advance(run, Infinity, 60, workload);
      const earlier = new Map<string, number>();
      for (const { index } of run.branch.moments) {
        const text = describePicture(pictureOf({ player: createPlayer(run, index) }, NO_MARKS)).join(' ');
        const other = earlier.get(text);
        earlier.set(text, index);
        descriptions.add(text);
        moments++;
        // Of a crowd, only the number is spoken.
        if (other === undefined || /more messages?\./.test(text)) continue;
        const pictures = drawsLogs(protocol.viewModel, latest(run).world) ? ['network', 'logs'] : ['network'];
        for (const main of pictures as Picture[]) {
          const [now, then] = [await drawn(run, index, main), await drawn(run, other, main)];
          // Tokens that happen to be close are drawn as one.
          if (![...now, ...then].some((names) => names.includes('flight-counted')))
            expect(now, `${name}, ${main} at ${other} and ${index}: ${text}`).toEqual(then);
        }
      }
    }
    expect(descriptions.size).toBeGreaterThan(moments / 10);
  });
});
