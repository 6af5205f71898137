/** Draws the figure of every stop as a static page does, for a wide and a narrow column. */
import { Still } from '../../src/site/prerender/StaticFigure.tsx';
import {
  type FigurePictures,
  picturesOf,
  taskPictures,
} from '../../src/features/reference/article/figure-pictures.ts';
import { messageOf } from '../../src/engine/words.ts';
import { stopId } from '../course/stop-id.ts';
import type { DrawnFigure } from './figure-record.ts';
import { shortHash } from './hash.ts';
import { completeMarkup } from './markup.ts';
import { usualPicture } from '../../src/course/lesson/picture.ts';
import type { PlayedScript } from '../../src/app/stop/still-views.ts';

function kindOf({ pictures }: FigurePictures, markup: string): string {
  const { marks, run, index } = pictures[0]!.view;
  const { focus = usualPicture(run.protocol.viewModel, run.branch.moments[index]!.world) } =
    pictures[0]!.view;
  const main =
    focus === 'argument'
      ? marks?.argument?.kind
      : focus === 'network'
        ? (run.protocol.lessonScenery ?? run.protocol.viewModel.scenery)
        : focus;
  const panels = [...markup.matchAll(/ data-panel="(.+?)"/g)].map(([, panel]) => panel);
  const parts = new Set([...(marks?.argument?.kind === 'runs' ? ['runs'] : []), main ?? focus, ...panels]);
  if (markup.includes('class="article-diagram"')) parts.add('space-time');
  return (pictures.length > 1 ? '2×' : '') + [...parts].join('+');
}

export async function drawFigures(played: PlayedScript): Promise<readonly DrawnFigure[]> {
  const figures: DrawnFigure[] = [];
  const draw = async (stop: string, pictures: () => FigurePictures | undefined): Promise<void> => {
    try {
      const shown = pictures();
      if (!shown) return;
      const markup = await completeMarkup(
        <Still shown={shown} description="">
          {null}
        </Still>,
      );
      figures.push({ stop, kind: kindOf(shown, markup), hash: shortHash(markup), markup });
    } catch (cause) {
      throw new Error(`the figure of ${stop} cannot be drawn: ${messageOf(cause)}`, { cause });
    }
  };
  for (const [index, stop] of played.stops.entries())
    await draw(stopId(played.lesson, stop), () => picturesOf(played, index, 'Figure'));
  await draw('task', () => taskPictures(played));
  return figures;
}
