/** The grammar of a `figure` block. */
import { bestPhrase, compilePhrase, type PhraseArgs } from '../../../engine/phrase.ts';
import { readOnSides, scopeOf, type Sides } from '../language/sides.ts';
import type { ScriptLine } from '../lesson.ts';
import type { Report } from '../problem.ts';

const PATTERNS = {
  nothing: ['nothing'],
  nodes: ['{nodes}'],
  messages: ['{word} {from:nodes} -> {to:nodes}', '{word} from {from:nodes}', '{word} to {to:nodes}'],
  first: ['first {word} {from:nodes} -> {to:nodes}'],
  numbered: ['{word} {number} from {from:nodes} to {to:nodes}'],
  entries: ['entry|entries {numbers} of {nodes}'],
  deleted: ['deleted entries of {nodes}'],
  senders: ['quorum {nodes} sent {word} to {node}'],
  holders: ['quorum {nodes} store {text}'],
  count: ['count {nodes} sent {word} to {node}', 'count {nodes} store {text}'],
  timer: ['timer {word} of {nodes}'],
  view: ['view of {node}'],
  size: ['any {size:number} of {number}', 'any {size:number} of {nodes}'],
  faulty: ['faulty {number}'],
  supposed: ['suppose {text}'],
  neither: ['neither {text}'],
  byzantine: ['byzantine {text}'],
  start: ['start {text}'],
  run: ['run {text}'],
  sequel: ['then {text}'],
  outcome: ['outcome {text}'],
  slider: ['slider {numbers}'],
};

type LineKind = keyof typeof PATTERNS;

const PHRASES = Object.entries(PATTERNS).flatMap(([kind, patterns]) =>
  patterns.map((pattern) => ({ phrase: compilePhrase(pattern), value: kind as LineKind })),
);

/** A label names a thing. The sentence belongs in the text. */
export const LONGEST_LABEL = 32;

export interface FigureLine {
  readonly kind: LineKind;
  readonly args: PhraseArgs;
  readonly label: string | undefined;
  /** 1 for the second run. */
  readonly side: number;
  /** Reports a problem at this line. */
  readonly fail: (message: string, hint?: string) => void;
}

/** The number of nodes in `any 2 of 3` or `any 2 of A1 A2 A3`. */
export const countOf = ({ args }: FigureLine): number =>
  typeof args.nodes === 'object' ? args.nodes.length : (args.number as number);

/** The nodes of a line whose names are the author's own. */
export const namesIn = ({ args }: FigureLine): readonly string[] => [
  ...new Set((args.text as string).split(/[\s,]+/).filter(Boolean)),
];

/** A line that begins with `both:` is read once for each run. */
export function readFigureLines(
  lines: readonly ScriptLine[],
  sides: Sides,
  report: Report,
): readonly FigureLine[] {
  return lines.flatMap(({ line, column, text }) => {
    const fail = (message: string, hint?: string): void => report(line, column, message, hint);
    const [, phrase = text, quoted] = /^(.*?)\s*"([^"]*)"$/.exec(text) ?? [];
    const label = /\S(.*\S)?/.exec(quoted ?? '')?.[0];
    if (text.split('"').length % 2 === 0)
      fail('this label has no closing quotation mark', 'write it at the end of the line: S1 "leader"');
    else if (label && label.length > LONGEST_LABEL)
      fail(
        `this label has ${label.length} characters; the limit is ${LONGEST_LABEL}`,
        'shorten it, or use a caption',
      );
    else {
      const found = readOnSides(phrase, sides, 0, (rest, side) =>
        bestPhrase(PHRASES, rest, scopeOf(sides[side]!), 'part of a figure'),
      );
      if (found.ok)
        return found.each.map(([{ value, args }, side]) => ({ kind: value, args, label, side, fail }));
      report(line, column + found.column - 1, found.message, found.hint);
    }
    return [];
  });
}
