/** The image that a shared link shows: the page's title beside a picture from a lesson's run. */
import { renderToStaticMarkup } from 'react-dom/server';
import { labelWidth } from '../../views/figures/space-time/sequence/fit-text.ts';
import type { PlayedLesson } from './played-lesson.ts';
import { PICTURE, PreviewPicture } from './PreviewPicture.tsx';

const [WIDTH, HEIGHT, MARGIN] = [1200, 630, 56];
const TITLE_SIZES = [64, 54, 46, 38];
const MOST_LINES = 5;

/** Our fonts have only Latin letters. The page's tags still give a title that the image has to leave out. */
const drawable = (text: string): string =>
  /^[\u0020-\u024f\u1e00-\u1e9f\u2010-\u2026\u2212]*$/.test(text) ? text : '';

function wrapped(text: string, size: number, width: number): readonly string[] {
  const lines: string[] = [];
  for (const word of text.split(' ')) {
    const longer = `${lines.at(-1)} ${word}`;
    if (lines.length > 0 && labelWidth(longer, size) <= width) lines[lines.length - 1] = longer;
    else lines.push(word);
  }
  return lines;
}

/** `kind` is the line above the title. */
export function previewOf(title: string, kind: string, played: PlayedLesson | undefined): string {
  const left = WIDTH - PICTURE.width - MARGIN + 16;
  const room = played ? left - MARGIN - 16 : WIDTH - 2 * MARGIN;
  const linesAt = (size: number): readonly string[] => wrapped(drawable(title), size, room);
  const fits = (size: number): boolean =>
    linesAt(size).length < MOST_LINES && linesAt(size).every((line) => labelWidth(line, size) <= room);
  const size = TITLE_SIZES.find(fits) ?? TITLE_SIZES.at(-1)!;
  const lines = linesAt(size);
  return renderToStaticMarkup(
    <svg xmlns="http://www.w3.org/2000/svg" width={WIDTH} height={HEIGHT} fontFamily="serif">
      <rect width={WIDTH} height={HEIGHT} fill="var(--bg)" />
      <text x={MARGIN} y={96} fontSize={26} fill="var(--accent)">
        {wrapped(drawable(kind), 26, room)[0]}
      </text>
      <g fill="var(--ink)">
        {lines.slice(0, MOST_LINES).map((line, i) => (
          <text key={i} x={MARGIN} y={124 + (i + 1) * size * 1.14} fontSize={size}>
            {i === MOST_LINES - 1 && lines.length > MOST_LINES ? `${line}…` : line}
          </text>
        ))}
        <text x={MARGIN} y={HEIGHT - MARGIN} fontSize={40}>
          Parley
        </text>
      </g>
      {played && (
        <g transform={`translate(${left} ${(HEIGHT - PICTURE.height) / 2})`}>
          <rect {...PICTURE} rx={14} fill="var(--panel)" stroke="var(--line)" strokeWidth={2} />
          <PreviewPicture {...played} />
        </g>
      )}
    </svg>,
  );
}
