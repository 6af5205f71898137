/** What the audience sees of a slide, page or problem, for screens that do not draw it themselves. */
import { separateImages } from '../../../../course/lecture/slide-images.ts';
import type { SlideContent } from '../../../../app/presentation/sequence.ts';
import { drawPage } from '../decks/draw-page.ts';
import type { LoadedItem } from './load-items.ts';
import { dataProse, promptsProse, statementProse } from './problem-prose.ts';

export function slideContentOf({ prose, target: { page, problem } }: LoadedItem): SlideContent {
  if (problem)
    return {
      prose: [...prose, ...[statementProse, dataProse, promptsProse].flatMap((part) => part(problem))],
    };
  if (page) {
    const { text, aspect } = page.deck.pages[page.number - 1]!;
    // The projector's own pages go first.
    const draw = (side: number) => drawPage(page, { width: side, height: side }, { isAhead: true });
    return { prose, picture: { text, aspect, draw } };
  }
  const { images, text } = separateImages(prose);
  const [first, ...others] = images;
  if (!first) return { prose };
  async function draw(): Promise<HTMLImageElement> {
    const image = Object.assign(new Image(), { src: first!.src });
    await image.decode();
    return image;
  }
  return {
    prose: [...text, ...others.map((image) => ({ kind: 'paragraph', text: [image] }) as const)],
    picture: { text: first.text, aspect: first.width / first.height, draw },
  };
}
