/** The sentences of a passage that the lecturer has changed. Each is a line `STEP/STOP: sentence` of a `reword` block. */
import { fenceAfter, type OpenFence } from '../lesson/parser/open-fence.ts';
import type { Report } from '../lesson/problem.ts';
import { divideLines, joinLines } from './private-notes.ts';

export const MAX_SENTENCE_LENGTH = 300;

const LINE = /^\s*([\w-]+\/[\w-]+)\s*[:：] ?(.*)$/;

/** A line that begins like one of those, with the colon or a part of the place mistyped. */
const MISTYPED =
  /^(?:([a-z][\w-]*) ?[/\\] ?([a-z\d][\w-]*)[\s;=:]+|[a-z][\w-]*(?:[ .][a-z\d][\w-]*)?[:：])(.*)$/;

/** A sentence without its private notes. A quote may have been joined to it from the next line. */
export const shownWords = (sentence: string): string =>
  joinLines(divideLines(sentence.split(/\s(?=>\s?\[\s?!)/), 'lesson').divided).text;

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
    const words = text.trim();
    const [mistyped, step, stop, sentence] = (!LINE.test(words) && MISTYPED.exec(words)) || [];
    if (mistyped ?? (lines.length === 0 && !LINE.test(words)))
      report(line, 1, 'this sentence names no stop', 'begin the line with STEP/STOP and a colon');
    if (LINE.test(words)) lines.push(words);
    else if (step) lines.push(`${step}/${stop!}: ${sentence!}`);
    else if (lines.length > 0) lines.push(`${lines.pop()!} ${words}`);
    return false;
  });
  return { rest, reworded: lines.join('\n') || undefined };
}
