/** Divides the body of a lecture file into its items, definitions and contained lessons. */
import { fenceAfter, type OpenFence } from '../lesson/parser/open-fence.ts';
import type { Report } from '../lesson/problem.ts';
import {
  DEFINITION,
  isAttributeLine,
  isRule,
  isShortUnderline,
  isSubheading,
  isTargetSubheading,
  isUnderlined,
} from './boundaries.ts';
import { isItemHeading, readItemHeading } from './heading.ts';
import { isFromLesson, type Lecture, type LectureItem, newItem } from './lecture.ts';
import type { DividedLine } from './private-notes.ts';

/** Names the fenced block that holds an item's `edited` text. */
export const EDITED_PASSAGE = 'edited-passage';

/** Lines count from 1. */
type NumberedLine = DividedLine & { readonly line: number };

/** An item's lines in the file. */
export interface ItemSection {
  /** The line of its heading, or else its first line. */
  readonly line: number;
  readonly item: LectureItem;
  readonly body: NumberedLine[];
}

interface SectionContext {
  readonly restore: (text: string) => string;
  readonly report: Report;
  readonly notice: Report;
}

const hasText = ({ text = '' }: DividedLine): boolean => text.trim() !== '';

/** The number of lines of Slidev's settings for one slide, which stand between the rule at `index` and another. */
function settingsAfter(texts: readonly string[], index: number): number {
  let end = index + 1;
  while (/^(?:[a-z][\w-]*:(?:\s|$)| {2,}\S)/.test(texts[end] ?? '')) end++;
  return isRule(texts[end]) && /^[a-z]/.test(texts[index + 1]!) ? end - index - 1 : 0;
}

/** The item with the attributes of a separate line. Its release and its history count only in its heading. */
function withAttributes(item: LectureItem, read: LectureItem): LectureItem {
  const { id, kind, target, release: _release, was: _was, ...rest } = read;
  const { title, text, notes } = item;
  return {
    ...item,
    ...rest,
    title,
    text,
    notes,
    ...(id !== '' && { id }),
    ...(kind !== 'slide' && { kind, target }),
  };
}

export function readSections(
  lines: readonly DividedLine[],
  { restore, report, notice }: SectionContext,
): Pick<Lecture, 'definitions' | 'lessons'> & { readonly sections: readonly ItemSection[] } {
  const texts = lines.map(({ text = '' }) => text);
  const sections: ItemSection[] = [];
  const definitions = new Map<string, string>();
  const lessons = new Map<string, string>();
  let fence: OpenFence | undefined;
  /** The notes since a rule or the top of the file, while no item has begun there. */
  let waiting: NumberedLine[] | undefined = [];

  function begin(line: number, item: LectureItem): void {
    // A comment above the first item is about the file.
    const isAboutFile =
      sections.length === 0 && waiting?.every(({ startsNote = 'comment' }) => startsNote === 'comment');
    sections.push({ line, item, body: isAboutFile ? [] : (waiting ?? []) });
    waiting = undefined;
  }

  function readAttributeLine(text: string, line: number): void {
    const read = readItemHeading(text, line, report);
    const last = sections.at(-1);
    if (
      waiting ||
      !last ||
      (read.kind !== 'slide' && (last.item.kind !== 'slide' || last.body.some(hasText)))
    )
      begin(line, read);
    else sections[sections.length - 1] = { ...last, item: withAttributes(last.item, read) };
  }

  /** Reads the syntax that begins at this line, and returns how many lines it takes: 0 for ordinary text. */
  function readSyntax(i: number): number {
    const [text, line] = [texts[i]!, i + 1];
    const [, label, url] = DEFINITION.exec(text) ?? [];
    if (label !== undefined) definitions.set(label.toLowerCase(), restore(url!));
    else if (isItemHeading(text)) begin(line, readItemHeading(text, line, report));
    else if (isTargetSubheading(text, texts[i + 1]) || (waiting && sections.length > 0 && isSubheading(text)))
      begin(
        line,
        readItemHeading(
          text.replace(/#+/, (marks) => '##'.padEnd(marks.length)),
          line,
          report,
        ),
      );
    else if (isAttributeLine(text)) readAttributeLine(text, line);
    else if (isRule(text)) {
      const settings = settingsAfter(texts, i);
      if (settings > 0) notice(line + 1, 1, 'these settings of a slide are ignored', 'remove them');
      waiting ??= [];
      return 1 + settings;
    } else if (isUnderlined(texts, i)) {
      if (isShortUnderline(texts[i + 1]))
        notice(
          line,
          1,
          'this line is read as a title, because --- underlines it',
          'if the rule ends a slide, put a blank line above it',
        );
      begin(line, readItemHeading(text, line, report));
      return 2;
    } else return 0;
    return 1;
  }

  /** The text is that between the fences in these two lines. */
  function readEditedPassage(opening: number, closing: number): void {
    const last = sections.at(-1);
    if (!last || waiting || !isFromLesson(last.item.kind) || last.item.edited !== undefined)
      report(
        opening + 1,
        1,
        'this edited passage belongs to no item',
        'put it below a heading of its own that has step= or demo=',
      );
    else {
      const edited = restore(texts.slice(opening + 1, closing).join('\n'));
      sections[sections.length - 1] = { ...last, item: { ...last.item, edited } };
    }
  }

  let syntaxEnd = 0;
  let fenceStart = 0;
  for (const [i, divided] of lines.entries()) {
    const { text = '', ...hidden } = divided;
    const before = fence;
    fence = fenceAfter(fence, text);
    if (!before) fenceStart = i;
    if ((before ?? fence)?.info === EDITED_PASSAGE) {
      if (!fence) readEditedPassage(fenceStart, i);
      continue;
    }
    const lesson = /^lesson +#?([a-z\d-]+)$/.exec((before ?? fence)?.info ?? '')?.[1];
    if (lesson !== undefined) {
      if (fence) lessons.set(lesson, before ? `${lessons.get(lesson)!}${restore(text)}\n` : '');
      continue;
    }
    if (!before && i >= syntaxEnd) syntaxEnd = i + readSyntax(i);
    const kept = { ...(i < syntaxEnd ? hidden : divided), line: i + 1 };
    // Text without a heading above it is a slide without a title.
    if (waiting && (hasText(kept) || (sections.length === 0 && kept.startsNote === 'quote')))
      begin(i + 1, newItem('slide'));
    (waiting ?? sections.at(-1)!.body).push(kept);
  }
  sections.at(-1)?.body.push(...(waiting ?? []));
  return { sections, definitions: Object.fromEntries(definitions), lessons: Object.fromEntries(lessons) };
}
