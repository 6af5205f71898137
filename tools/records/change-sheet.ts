/** Shows each figure that differs from a commit's record, before and after. */
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from '../../src/node/files/paths.ts';
import { plural } from '../../src/engine/words.ts';
import type { RendererBundle } from '../pages/bundle.ts';
import { withBrowser } from '../pictures/browser.ts';
import {
  escapeHtml,
  PICTURES_FOLDER,
  type Sheet,
  type SheetCell,
  writeSheet,
  writeSheetPages,
} from '../pictures/sheet.ts';
import { committedFigures, committedRecords, type StyledFigure } from './committed-figures.ts';
import { abridged, differingLines } from './differences.ts';
import { type DrawnFigure, figureChanges } from './figure-record.ts';
import { shortHash } from './hash.ts';

const FOLDER = join(PICTURES_FOLDER, 'records');
/** Unless lessons are named. A change to a shared view would otherwise fill hundreds of pages. */
const MOST_PAGES = 10;

/** A static page shows one of the two widths, scaled. The sheet shows both at their own size. */
const BOTH_WIDTHS = `
.article-figure { display: grid; grid-template-columns: 1fr; margin: 0 }
.static-picture { display: flex; gap: 8px; align-items: start }
.static-picture > div[class] { --by: 1; display: grid; flex: none; width: var(--drawn) }`;

function writeFile(name: string, content: string | Uint8Array): void {
  mkdirSync(dirname(join(FOLDER, name)), { recursive: true });
  writeFileSync(join(FOLDER, name), content);
}

const links = new Map<string, string>();

function styleLink(css: string): string {
  if (!links.has(css)) {
    const name = `styles/${shortHash(css)}.css`;
    writeFile(name, css.replace(/:root(?=\s*[,{])/g, ':root,:host') + BOTH_WIDTHS);
    links.set(css, `<link rel="stylesheet" href="${name}">`);
  }
  return links.get(css)!;
}

/** A shadow root gives each version its own style sheet and ids. */
const isolated = ({ markup, css }: StyledFigure): string =>
  `<div><template shadowrootmode="open">${styleLink(css)}${markup}</template></div>`;

/** Some changes are hard to see, or are only for screen readers. */
function markupChanges(before: string, after: string): string {
  const parts = (markup: string): readonly string[] => markup.split(/(?=<[^/])/);
  const lines = abridged(differingLines(parts(before), parts(after)), 4).map((line) => line.slice(0, 390));
  return `<pre>${escapeHtml(lines.join('\n'))}</pre>`;
}

/** `drawn` has the present figures by id. A committed record that it lacks counts as removed, unless `only` leaves it out. */
export async function showChanges(
  commit: string,
  drawn: ReadonlyMap<string, readonly DrawnFigure[]>,
  { css, fonts }: RendererBundle,
  only: readonly string[],
): Promise<void> {
  rmSync(FOLDER, { recursive: true, force: true });
  const records = committedRecords(commit);
  const cells: SheetCell[] = [];
  for (const id of new Set(only.length > 0 ? only : [...drawn.keys(), ...records.keys()])) {
    const changes = figureChanges(records.get(id) ?? '', drawn.get(id) ?? []);
    const hashes = changes.flatMap(({ before }) => before?.hash ?? []);
    const earlier = hashes.length > 0 ? await committedFigures(commit, id, hashes) : undefined;
    for (const { stop, before, after } of changes) {
      const old = before && earlier?.get(before.hash);
      cells.push(
        {
          label: 'Before',
          title: `${id}/${stop}`,
          html: old ? isolated(old) : '',
          text: old
            ? ''
            : before
              ? `No commit was found that draws the recorded figure ${before.hash}.`
              : 'The stop is new.',
        },
        {
          label: 'After',
          title: after?.kind ?? '',
          html: after
            ? isolated({ markup: after.markup, css }) + (old ? markupChanges(old.markup, after.markup) : '')
            : '',
          text: after ? '' : 'The stop was removed.',
        },
      );
    }
  }
  const title = `${plural(cells.length / 2, 'figure')} changed since ${commit.slice(0, 8)}`;
  console.log(title);
  if (cells.length === 0) return;
  for (const { fileName, source } of fonts) writeFile(fileName, source);
  // Fonts can be declared only outside a shadow root.
  const sheet: Sheet = {
    path: join(FOLDER, 'changes'),
    title,
    cells,
    columns: 2,
    rows: 3,
    cellWidth: 970,
    head: styleLink(css),
  };
  console.log(writeSheet(sheet));
  const pictured = only.length > 0 ? cells : cells.slice(0, MOST_PAGES * sheet.columns * sheet.rows);
  console.log(
    (await withBrowser((browser) => writeSheetPages(browser, { ...sheet, cells: pictured }))).join('\n'),
  );
  if (pictured.length < cells.length)
    console.log(
      `The PNG files show the first ${pictured.length / 2}. For all of a lesson's, run \`npm run records -- ID\`.`,
    );
}
