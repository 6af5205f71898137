/** Reads a lecture file. An error in one item is reported, and the others are still read. */
import { isSeq } from 'yaml';
import { extractImages } from '../lesson/files/image-data.ts';
import { limits, megabytes } from '../lesson/limits.ts';
import { splitFrontMatter } from '../lesson/parser/frontmatter-text.ts';
import { normalizeText } from '../lesson/parser/typography.ts';
import { readYaml } from '../lesson/parser/yaml-reader.ts';
import { inOrder, type Problem, problemAt, type Report } from '../lesson/problem.ts';
import { isLectureText } from './detect.ts';
import { frontMatterFields } from './fields.ts';
import {
  derivedId,
  emptyLecture,
  FORMAT_VERSION,
  freeId,
  idOfTitle,
  isFromLesson,
  type Lecture,
  type LectureItem,
  MAX_ITEMS,
} from './lecture.ts';
import { divideLines, joinLines } from './private-notes.ts';
import { readRelease, withRelease } from './releases.ts';
import { splitRewording } from './rewording.ts';
import { type ItemSection, readSections } from './sections.ts';

export interface ParsedLecture {
  /** Absent if the file as a whole cannot be used. */
  readonly lecture?: Lecture;
  readonly sections: readonly ItemSection[];
  readonly problems: readonly Problem[];
  /** Lines that may have been read differently from what their author intended. */
  readonly notices: readonly Problem[];
}

const SPLIT = 'split it into several lectures';

const refused = (line: number, message: string, hint: string): ParsedLecture => ({
  sections: [],
  notices: [],
  problems: [problemAt(line, 1, message, hint)],
});

/** Why a text is too large to be a lecture, if it is. */
export function oversize(markdown: string): string | undefined {
  if (markdown.length > limits.fileBytes)
    return `a lecture has at most ${megabytes(limits.fileBytes)}, including its images`;
  return extractImages(markdown).text.length > limits.characters
    ? `a lecture has at most ${limits.characters} characters of text`
    : undefined;
}

export function parseLecture(markdown: string): ParsedLecture {
  const excess = oversize(markdown);
  if (excess !== undefined) return refused(1, excess, SPLIT);
  const { text, restore } = extractImages(normalizeText(markdown));
  if (!isLectureText(text))
    return refused(1, 'this is not a lecture', `start the file with the three lines ---, lecture: 1 and ---`);
  const problems: Problem[] = [];
  const report: Report = (...found) => problems.push(problemAt(...found));
  const { yaml, firstLine, body } = splitFrontMatter(text.split('\n'), report);
  const { version, release, ...head } = readHead(yaml, firstLine, report);
  if (version > FORMAT_VERSION)
    return refused(
      firstLine,
      `this lecture has format version ${version}, from a newer Parley`,
      `update Parley; if you meant the lecture's number, put it in the title and write lecture: 1`,
    );
  const { divided, unclosed, notices: ofNotes } = divideLines(body);
  // Everything below would be misread, and private notes could end up on a slide.
  if (unclosed !== undefined)
    return refused(
      unclosed + 1,
      'this block or comment is never closed',
      'end a block with ``` and a comment with -->',
    );
  const notices = [...ofNotes];
  const notice: Report = (...found) => notices.push(problemAt(...found));
  const { sections, ...attached } = readSections(divided, { restore, report, notice });
  if (sections.length > MAX_ITEMS)
    return refused(sections[MAX_ITEMS]!.line, `a lecture has at most ${MAX_ITEMS} items`, SPLIT);
  const items = identified(sections, report).map((item) => ({
    ...item,
    text: restore(item.text),
    notes: restore(item.notes),
  }));
  const lecture = { ...head, ...attached, items };
  return {
    lecture: release === undefined ? lecture : withRelease(lecture, release),
    sections,
    problems: inOrder(problems),
    notices: inOrder(notices),
  };
}

interface Head extends Lecture {
  readonly version: number;
  readonly release: string | undefined;
}

function readHead(yaml: string, firstLine: number, report: Report): Head {
  const quoted = yaml
    .replace(
      /^(description: +)([^"'|>\n].*: .*)/im,
      (_, key: string, value: string) => key + JSON.stringify(value),
    )
    // As a number, 0.10 would be 0.1.
    .replace(/^(release: +)([\d.]+)/im, '$1"$2"');
  const reader = readYaml(quoted, firstLine, report);
  const entries = reader.entries(reader.root, 'the front matter', [
    'lecture',
    'release',
    ...frontMatterFields.map(([, { key }]) => key.name),
  ]);
  const read = (key: string, mayBeList = false): string | undefined => {
    const value = entries.get(key);
    if (!value) return undefined;
    if (!mayBeList || !isSeq(value.node)) return reader.text(value, key);
    return reader
      .items(value, key)
      .flatMap((part) => reader.text(part, key) ?? [])
      .join(', ');
  };
  const [version, release] = [Number(read('lecture')), read('release')];
  if (!(version >= 1))
    report(entries.get('lecture')?.line ?? 1, 1, 'the format version is missing', `write lecture: 1`);
  const values = frontMatterFields.flatMap(([field, { key }]): [string, unknown][] => {
    const written = read(key.name, key.mayBeList);
    const value =
      written === undefined ? undefined : key.read(written, entries.get(key.name)!.line, 1, report);
    return value === undefined ? [] : [[field, value]];
  });
  const lecture = { ...emptyLecture(''), ...Object.fromEntries(values) };
  return {
    ...lecture,
    id: lecture.id || idOfTitle(lecture.title),
    version,
    release:
      release === undefined ? undefined : readRelease(release, entries.get('release')!.line, 1, report),
  };
}

/** The items with their text, and with an id each. */
function identified(sections: readonly ItemSection[], report: Report): readonly LectureItem[] {
  const taken = new Set(sections.map(({ item }) => item.id));
  return sections.map(({ item, line, body }) => {
    const twin = sections.find((other) => item.id !== '' && other.line < line && other.item.id === item.id);
    if (twin)
      report(
        line,
        1,
        `two items have the id "${item.id}"`,
        `rename this one or the one in line ${twin.line}`,
      );
    const id = item.id === '' || twin ? freeId(derivedId(item), taken) : item.id;
    taken.add(id);
    if (!isFromLesson(item.kind)) return { ...item, ...joinLines(body), id };
    const { rest, reworded } = splitRewording(body, report);
    return { ...item, ...(reworded && { reworded }), ...joinLines(rest), id };
  });
}
