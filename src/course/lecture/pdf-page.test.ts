import { expect, it } from 'vitest';
import { readPdfPage } from './pdf-page.ts';

it('places text as fractions of the page, from every chunk, without what lies off the page', async () => {
  const chunks = [
    [150, 250],
    [0, -10],
  ].map((heights) => ({
    items: heights.map((y) => ({
      str: `at ${y}`,
      transform: [1, 0, 6, 8, 100, y],
      fontName: 'f',
      hasEOL: y === 0,
    })),
  }));
  const page = await readPdfPage({
    getViewport: () => ({ width: 400, height: 200, convertToViewportPoint: (x, y) => [x, 200 - y] }),
    streamTextContent: () =>
      new ReadableStream({
        start(stream) {
          for (const chunk of chunks) stream.enqueue(chunk);
          stream.close();
        },
      }),
  });
  const shared = { x: 0.25, size: 0.05, font: 'f' };
  expect(page).toEqual({
    width: 400,
    height: 200,
    pieces: [
      { ...shared, text: 'at 150', y: 0.25, endsLine: false },
      { ...shared, text: 'at 0', y: 1, endsLine: true },
    ],
  });
});
