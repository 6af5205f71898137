/** Writes a lecture file. */
import { stringify } from 'yaml';
import { withMarkdownImages } from '../lesson/files/image-tags.ts';
import { fenceAfter, type OpenFence } from '../lesson/parser/open-fence.ts';
import { plainSpaces } from '../lesson/parser/typography.ts';
import { isAttributeLine, isRule, isTargetSubheading, isUnderlined } from './boundaries.ts';
import { formatVersionOf, frontMatterFields, writtenValue } from './fields.ts';
import { isItemHeading, writeItemHeading } from './heading.ts';
import { type Lecture, type LectureItem, lessonsUsedBy } from './lecture.ts';
import { splitNotes } from './private-notes.ts';
import { commonRelease } from './releases.ts';
import { rewordingBlock } from './rewording.ts';
import { EDITED_PASSAGE } from './sections.ts';

/** Keeps text from affecting other items: its headings become subheadings, rules go, and an open fence is closed. */
function contained(text: string): string {
  let fence: OpenFence | undefined;
  const written = text.split('\n');
  const lines = written.map((line, i) => {
    fence = fenceAfter(fence, line);
    if (fence) return line;
    if (isRule(line) || /^ {0,3}={3,}\s*$/.test(plainSpaces(line))) return '';
    const shown = isItemHeading(line)
      ? line.replace(/^[^#＃]*[#＃]+\s*/, '### ')
      : isUnderlined(written, i)
        ? `### ${line}`
        : line;
    return isAttributeLine(shown) || isTargetSubheading(shown) ? shown.replace(/\{(?=[^{]*$)/, '\\{') : shown;
  });
  return [...lines, ...(fence ? [fence.marker] : [])].join('\n');
}

function writeItem(item: LectureItem, release: string | undefined): string {
  const { text, notes: inText } = splitNotes(item.text);
  const notes = `${inText}\n\n${item.notes}`.trim();
  const quote = notes && `[!speaker]\n${notes}`.replace(/^/gm, '> ').replace(/^> $/gm, '>');
  const edited = item.edited !== undefined && fenced(EDITED_PASSAGE, item.edited);
  return [writeItemHeading(item, release), rewordingBlock(item.reworded), contained(text), quote, edited]
    .filter(Boolean)
    .join('\n\n');
}

function fenced(info: string, markdown: string): string {
  const fence = '`'.repeat(
    (markdown.match(/`{4,}/g) ?? []).reduce((most, run) => Math.max(most, run.length), 3) + 1,
  );
  return `${fence}${info}\n${markdown}\n${fence}`;
}

type Definition = readonly [label: string, url: string];

/** The definitions that some Markdown uses. Their labels are in lowercase. */
export function usedDefinitions(markdown: string, all: readonly Definition[]): readonly Definition[] {
  const text = withMarkdownImages(markdown).toLowerCase();
  const isUsed = ([label]: Definition): boolean =>
    [`[${label}]`, `(${label})`, `(${label} `, `<${label}>`, `]: ${label}`].some((use) => text.includes(use));
  const used = all.filter(isUsed);
  // A label may name a path, which in turn names the image data.
  return [
    ...used,
    ...all.filter((one) => !isUsed(one) && used.some(([, url]) => url.toLowerCase() === one[0])),
  ];
}

/** The text of the file. Images and lessons that no item uses are left out. */
export function writeLecture(lecture: Lecture): string {
  const { definitions, lessons } = lecture;
  const release = commonRelease(lecture);
  const head = {
    lecture: formatVersionOf(lecture),
    release,
    ...Object.fromEntries(
      frontMatterFields.map(([field, { key }]) => [key.name, writtenValue(key, lecture[field])]),
    ),
  };
  const items = lecture.items.map((item) => writeItem(item, release));
  return `${[
    `---\n${stringify(head, { lineWidth: 0 })}---`,
    ...items,
    ...lessonsUsedBy(lecture)
      .filter((one) => Object.hasOwn(lessons, one))
      .map((one) => fenced(`lesson ${one}`, lessons[one]!.trimEnd())),
    ...usedDefinitions(items.join('\n'), Object.entries(definitions)).map(
      ([label, url]) => `[${label}]: ${url}`,
    ),
  ].join('\n\n')}\n`;
}
