/** The Share dialog's image export. */
import { type ReactElement, useState } from 'react';
import { messageOf } from '../../../engine/words.ts';
import { Button } from '../../../views/ui/Button.tsx';
import { openOffscreen } from '../Offscreen.tsx';
import { fileOf, pictureOf, pngOf } from './image.ts';
import { exportFailedMessage, savedMessage, save } from '../../../app/shell/download.ts';
import type { FigureView } from '../../../app/workbench/figure-view.ts';

/** Controls to omit from the image. The viewpoint menu stays if a node is chosen. */
const CONTROLS =
  '.heal-button, .picture-switch, .figure-choice, .figure-hint, .figure-prompt, .timeline-toggle, .figure-viewpoint:not([data-viewer])';

/** PNG pixels per CSS pixel. */
const SCALE = 2;

/** The offscreen size in px, used when the page separates the figure's parts, as on a phone. */
const TOGETHER = [900, 620] as const;

interface ImageSectionProps {
  /** The base file name. */
  readonly name: string;
  /** What the picture shows, in words. */
  readonly title: string;
  /** What the page shows. */
  readonly view: FigureView;
}

/** Captures the visible figure, or an offscreen copy if its parts are separated. */
async function taken(view: FigureView, title: string): Promise<SVGSVGElement | undefined> {
  const draw = (figure: Element): SVGSVGElement =>
    pictureOf(figure, { title, without: CONTROLS, credit: 'below' });
  const figure =
    document.querySelector('main :is(.figures, .presentation-magnified)') ??
    document.querySelector('main .figure');
  if (!figure) return undefined;
  if (figure.getBoundingClientRect().width > 0) return draw(figure);
  const offscreen = openOffscreen(...TOGETHER);
  try {
    return draw(await offscreen.show(view));
  } finally {
    offscreen.close();
  }
}

export function ImageSection({ name, title, view }: ImageSectionProps): ReactElement {
  const [said, setSaid] = useState('');
  const file = async (kind: 'png' | 'svg'): Promise<Blob | undefined> => {
    const picture = await taken(view, title);
    if (!picture) return undefined;
    return kind === 'png'
      ? pngOf(picture, SCALE)
      : new Blob([await fileOf(picture)], { type: 'image/svg+xml' });
  };
  const take = (kind: 'png' | 'svg'): void => {
    setSaid('');
    file(kind).then(
      (blob) => {
        if (!blob) return;
        save(blob, `${name}.${kind}`);
        setSaid(savedMessage(`${name}.${kind}`));
      },
      (error: unknown) => setSaid(exportFailedMessage(messageOf(error))),
    );
  };
  return (
    <section className="share-part" aria-label="Image">
      <h3>Image</h3>
      <p className="share-says">The figure as you see it now.</p>
      <div className="share-row flow">
        <Button onClick={() => take('png')}>PNG</Button>
        <Button onClick={() => take('svg')}>SVG</Button>
      </div>
      <p className="share-status" role="status">
        {said}
      </p>
    </section>
  );
}
