/** The sentences of a passage that the lecturer has changed. Each is a line `STEP/STOP: sentence` of a `reword` block. */
import { fenceAfter, type OpenFence } from '../lesson/parser/open-fence.ts';
import type { Report } from '../lesson/problem.ts';

export const MAX_SENTENCE_LENGTH = 300;

const LINE = /^\s*([\w-]+\/[\w-]+)\s*[:：] ?(.*)$/;

/** Markdown by place. */
export const sentencesIn = (reworded = ''): ReadonlyMap<string, string> =>
  new Map(
    reworded.split('\n').flatMap((line) => {
      const [, place, sentence] = LINE.exec(line) ?? [];
      return place === undefined ? [] : [[place.toLowerCase(), sentence!] as const];
    }),
  );

/** Without a sentence, the stop gets its own back. */
export function withSentence(
  reworded: string | undefined,
  place: string,
  sentence: string | undefined,
): string | undefined {
  const all = new Map(sentencesIn(reworded));
  if (sentence === undefined) all.delete(place);
  else all.set(place, sentence.replace(/[\r\n\u2028\u2029]+/g, ' '));
  return [...all].map(([at, text]) => `${at}: ${text}`).join('\n') || undefined;
}

export const rewordingBlock = (reworded: string | undefined): string | undefined =>
  reworded && `\`\`\`reword\n${reworded}\n\`\`\``;

interface BodyLine {
  readonly text?: string | undefined;
  readonly line: number;
}

/** Takes the blocks out of an item's lines. A sentence may go on in the next line. */
export function splitRewording<Line extends BodyLine>(
  body: readonly Line[],
  report: Report,
): { readonly rest: readonly Line[]; readonly reworded: string | undefined } {
  let fence: OpenFence | undefined;
  const lines: string[] = [];
  const rest = body.filter(({ text = '', line }) => {
    const before = fence;
    fence = fenceAfter(fence, text);
    if ((before ?? fence)?.info.toLowerCase() !== 'reword') return true;
    if (!before || !fence || text.trim() === '') return false;
    if (LINE.test(text)) lines.push(text.trim());
    else if (lines.length > 0) lines.push(`${lines.pop()!} ${text.trim()}`);
    else report(line, 1, 'this sentence names no stop', 'begin the line with STEP/STOP and a colon');
    return false;
  });
  return { rest, reworded: lines.join('\n') || undefined };
}
