/** An item's text on the projector. Lengths are relative to the screen, so a thumbnail is an exact copy. */
import { type ReactElement, useLayoutEffect, useRef } from 'react';
import { separateImages } from '../../../course/lecture/slide-images.ts';
import { useSize } from '../../../views/shared/drawing/size.ts';
import { InlineText, ProseView } from '../../../app/stop/ProseView.tsx';
import type { LoadedItem } from './content/load-items.ts';
import { dataProse, promptsProse, statementProse } from './content/problem-prose.ts';
import { PagePicture } from './decks/PagePicture.tsx';
import './slide.css';

/** Font sizes as multiples of presentation mode's minimum, each with the height of images in em. Largest first. */
const SIZES = [
  [1.4, 15],
  [1.4, 12],
  [1.2, 12],
  [1.2, 10],
  [1.1, 10],
  [1, 10],
  [1, 7],
  [0.9, 7],
  [0.8, 7],
  [0.7, 7],
] as const;

/** Nothing is ever hidden: text that does not fit at the smallest size scrolls. */
function fit(box: HTMLElement): void {
  const fitting = SIZES.find(([font, image]) => {
    box.style.setProperty('--fit', String(font));
    box.style.setProperty('--image-height', `${image}em`);
    const isTooWide = [...box.querySelectorAll('.rich-block')].some(
      (block) => block.scrollWidth > block.clientWidth + 1,
    );
    return !isTooWide && box.scrollHeight <= box.clientHeight + 1;
  });
  box.toggleAttribute('data-crowded', !fitting || fitting[0] < 1);
  if (fitting) box.removeAttribute('tabindex');
  else box.tabIndex = 0;
}

export function Slide({ of }: { readonly of: LoadedItem }): ReactElement {
  const { page } = of.target;
  if (!page) return <TextSlide of={of} />;
  return (
    <div className="lecture-slide" data-layout="page">
      <div className="visually-hidden">
        <h1 dir="auto">{of.step.title}</h1>
        <ProseView prose={of.prose} />
      </div>
      <PagePicture page={page} />
    </div>
  );
}

function layoutOf({ item, prose, questions, error, target }: LoadedItem): string | undefined {
  if (target.problem) return 'problem';
  if (error !== undefined) return undefined;
  if (prose.length > 0) return item.layout;
  return questions.length > 0 ? 'question' : 'title';
}

/** With `layout=image`, the images are on the side on which the text has them: first or last. */
export function SlideProse({ of: { item, prose } }: { readonly of: LoadedItem }): ReactElement {
  const { images, text, startsWithImage } = separateImages(prose);
  if (item.layout !== 'image' || images.length === 0 || text.length === 0) return <ProseView prose={prose} />;
  const columns = [
    <div key="text" className="lecture-prose">
      <ProseView prose={text} />
    </div>,
    <div key="images" className="lecture-images">
      <InlineText text={images} />
    </div>,
  ];
  return <div className="lecture-beside">{startsWithImage ? columns.reverse() : columns}</div>;
}

function TextSlide({ of }: { readonly of: LoadedItem }): ReactElement {
  const { item, step, prose, error } = of;
  const { problem } = of.target;
  const box = useRef<HTMLDivElement>(null);
  const content = useRef<HTMLDivElement>(null);
  // The content is observed too, because formulas and fonts load later.
  const [boxSize, contentSize] = [useSize(box), useSize(content)];
  useLayoutEffect(() => fit(box.current!), [boxSize, contentSize, prose, item.layout]);
  return (
    <div className="lecture-slide" data-layout={layoutOf(of)}>
      {step.title !== '' && <h1 dir="auto">{step.title}</h1>}
      <div ref={box} className="lecture-slide-box">
        <div ref={content} className="lecture-prose">
          {error !== undefined && (
            <p role="alert" className="lecture-error">
              {error}
            </p>
          )}
          <SlideProse of={of} />
          {problem && <ProseView prose={statementProse(problem)} />}
          {problem && (
            <div className="lecture-slide-columns">
              <div>
                <ProseView prose={dataProse(problem)} />
              </div>
              <ProseView prose={promptsProse(problem)} />
            </div>
          )}
        </div>
      </div>
    </div>
  );
}
