/** Lays out captioned pictures in a grid: as one HTML file, and as PNG pages that need no browser. */
import { rmSync, writeFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import type { Browser } from '@playwright/test';
import { resolve } from '../../src/node/files/paths.ts';

/** Git ignores it. */
export const PICTURES_FOLDER = resolve('.pictures');

export interface SheetCell {
  /** Set in bold before the title. */
  readonly label: string;
  readonly title: string;
  /** The picture. */
  readonly html: string;
  /** Below the picture. */
  readonly text: string;
}

export interface Sheet {
  /** Of its files, without an extension. The folder must exist. */
  readonly path: string;
  readonly title: string;
  readonly cells: readonly SheetCell[];
  readonly columns: number;
  /** On each PNG page. */
  readonly rows: number;
  /** In px. */
  readonly cellWidth: number;
  readonly isDark?: boolean;
  /** More HTML for the document's head. */
  readonly head?: string;
}

/** In px. */
const GAP = 20;

export const escapeHtml = (text: string): string => text.replaceAll('&', '&amp;').replaceAll('<', '&lt;');

export const pngUrl = (png: Buffer): string => `data:image/png;base64,${png.toString('base64')}`;

const cellHtml = ({ label, title, html, text }: SheetCell): string =>
  `<section><h2><b>${escapeHtml(label)}</b> ${escapeHtml(title)}</h2>${html}<p>${escapeHtml(text)}</p></section>`;

const sheetHtml = ({ title, cells, columns, cellWidth, isDark, head = '' }: Sheet): string => `<!doctype html>
<html lang="en" data-theme="${isDark ? 'night' : 'paper'}">
<meta charset="utf-8">
<title>${escapeHtml(title)}</title>
${head}
<style>
  html { color-scheme: ${isDark ? 'dark' : 'light'} }
  body { margin: 0 }
  main { display: grid; grid-template-columns: repeat(${columns}, ${cellWidth}px); gap: ${GAP}px; padding: ${GAP}px }
  h1 { grid-column: 1 / -1; margin: 0; font: bold 24px sans-serif }
  h2 { margin: 0 0 6px; font: 16px sans-serif; white-space: nowrap; overflow: hidden; text-overflow: ellipsis }
  p { margin: 6px 0 0; font: 17px/1.35 sans-serif; white-space: pre-line }
  pre { font: 12px monospace; white-space: pre-wrap; overflow-wrap: anywhere }
  img { display: block; max-width: 100%; outline: 1px solid #8886 }
  section:nth-of-type(n + 50) { content-visibility: auto; contain-intrinsic-height: auto 500px }
</style>
<main><h1>${escapeHtml(title)}</h1>
${cells.map(cellHtml).join('\n')}
</main>`;

/** Returns the HTML file. */
export function writeSheet(sheet: Sheet): string {
  writeFileSync(`${sheet.path}.html`, sheetHtml(sheet));
  return `${sheet.path}.html`;
}

export function pagesOf(sheet: Sheet): readonly Sheet[] {
  const perPage = sheet.columns * sheet.rows;
  const count = Math.ceil(sheet.cells.length / perPage);
  return Array.from({ length: count }, (_, i) => ({
    ...sheet,
    path: `${sheet.path}-${i + 1}`,
    title: `${sheet.title} (page ${i + 1} of ${count})`,
    cells: sheet.cells.slice(i * perPage, (i + 1) * perPage),
  }));
}

/** Returns the PNG files. */
export async function writeSheetPages(browser: Browser, sheet: Sheet): Promise<readonly string[]> {
  const width = sheet.columns * (sheet.cellWidth + GAP) + GAP;
  const tab = await browser.newPage({ viewport: { width, height: 900 } });
  const pages = pagesOf(sheet);
  for (const page of pages) {
    const file = writeSheet(page);
    await tab.goto(pathToFileURL(file).href);
    await tab.locator('main').screenshot({ path: `${page.path}.png` });
    rmSync(file);
  }
  await tab.close();
  return pages.map(({ path }) => `${path}.png`);
}
