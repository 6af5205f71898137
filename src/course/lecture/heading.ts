/** The heading that starts an item: `## Title {#id step=lesson/step time=2m}`. */
import { isId } from '../../engine/spelling.ts';
import { readAttributes } from '../lesson/parser/attributes.ts';
import { plainSpaces } from '../lesson/parser/typography.ts';
import type { Report } from '../lesson/problem.ts';
import { itemFields, writtenValue } from './fields.ts';
import { derivedId, type LectureItem } from './lecture.ts';

const MARKER = /^\s*(?:(?:##|＃＃)(?!#)|#\s)\s*/;
const TARGETS = ['demo', 'step', 'lab', 'practice', 'page'] as const;

const ATTRIBUTES = itemFields.flatMap(([field, { attribute }]) => (attribute ? { field, attribute } : []));

export const isItemHeading = (line: string): boolean => MARKER.test(plainSpaces(line));

/** Reads an item without its text. Its id is empty unless the heading has one. */
export function readItemHeading(written: string, line: number, report: Report): LectureItem {
  const words = written
    .replace(/^[\s\p{Cf}]+/u, '')
    .replace(MARKER, '')
    .trim();
  const braces = /(?<!\\)\{(\s*(?:#|\w+\s*[=:])[^{}]*)(\}|$)/.exec(words);
  const column = written.lastIndexOf('{') + 2;
  if (braces?.[2] === '') report(line, column - 1, 'this brace is not closed', 'end the line with }');
  const attributes = plainSpaces(braces?.[1] ?? '')
    .replace(/[‐‑–]/g, '-')
    .replace(/ ?= ?/g, '=');
  const { id, named } = readAttributes(
    attributes,
    line,
    column,
    [...TARGETS, ...ATTRIBUTES.map(({ attribute }) => attribute.name)],
    report,
  );
  const [kind, second] = TARGETS.filter((name) => named[name]);
  if (second)
    report(line, column, `an item cannot have both ${kind}= and ${second}=`, 'give each its own heading');
  if (id && !isId(id.value))
    report(line, id.column, `"${id.value}" is not a valid id`, 'use lowercase letters, digits and hyphens');
  const values = ATTRIBUTES.flatMap(({ field, attribute }): [string, unknown][] => {
    const { name, only } = attribute;
    const given = named[name];
    if (!given) return [];
    if (only && !only.isFor(kind ?? 'slide')) {
      if (only.error) report(line, given.column, ...only.error);
      return [];
    }
    const value = attribute.read(given.value, line, given.column, report);
    return value === undefined ? [] : [[field, value]];
  });
  return {
    id: id && isId(id.value) ? id.value : '',
    kind: kind ?? 'slide',
    target: kind ? targetOf(kind, named[kind]!.value) : '',
    title: (braces
      ? words.slice(0, braces.index).trimEnd() + words.slice(braces.index + braces[0].length)
      : words
    )
      .trim()
      .replace(/\\([\\{<])/g, '$1'),
    ...Object.fromEntries(values),
    text: '',
    notes: '',
  };
}

/** Accepts an address copied from the browser as well. */
export const targetOf = (kind: (typeof TARGETS)[number], written: string): string =>
  kind === 'page'
    ? written
    : kind === 'lab'
      ? written.slice(Math.max(0, written.indexOf('#/'))).replace(/["{}\s]/g, encodeURIComponent)
      : written.replace(/^.*#\/(lesson|practice|demos)\/|\?.*/g, '').toLowerCase();

/** `usualRelease` is the one in the front matter. */
export function writeItemHeading(item: LectureItem, usualRelease?: string): string {
  const { id, kind, target, title } = item;
  const own = item.release === usualRelease ? { ...item, release: undefined } : item;
  const attributes = [
    id !== derivedId(item) && `#${id}`,
    kind !== 'slide' && `${kind}=${/^[\w./-]+$/.test(target) ? target : `"${target}"`}`,
    ...ATTRIBUTES.toSorted((a, b) => a.attribute.position - b.attribute.position).map(
      ({ field, attribute }) => {
        const written = writtenValue(attribute, own[field]);
        return written && `${attribute.name}=${written}`;
      },
    ),
  ].filter(Boolean);
  return [
    '##',
    title.trim().replace(/[\\{]|<(?=!)/g, '\\$&'),
    attributes.length > 0 && `{${attributes.join(' ')}}`,
  ]
    .filter(Boolean)
    .join(' ');
}
