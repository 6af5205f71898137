/** The heading that starts an item: `## Title {#id step=lesson/step time=2m}`. */
import { isId } from '../../engine/spelling.ts';
import { readAttributes } from '../lesson/parser/attributes.ts';
import { parsePlannedTime } from '../lesson/parser/planned-time.ts';
import { plainSpaces } from '../lesson/parser/typography.ts';
import type { Report } from '../lesson/problem.ts';
import { derivedId, isFromLesson, LAYOUTS, type LectureItem } from './lecture.ts';
import { readRelease } from './releases.ts';

const MARKER = /^\s*(?:(?:##|＃＃)(?!#)|#\s)\s*/;
const TARGETS = ['demo', 'step', 'lab', 'practice', 'page'] as const;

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
    [...TARGETS, 'time', 'layout', 'release', 'was', 'from', 'to'],
    report,
  );
  const [kind, second] = TARGETS.filter((name) => named[name]);
  if (second)
    report(line, column, `an item cannot have both ${kind}= and ${second}=`, 'give each its own heading');
  if (id && !isId(id.value))
    report(line, id.column, `"${id.value}" is not a valid id`, 'use lowercase letters, digits and hyphens');
  const ms = named.time && parsePlannedTime(named.time.value);
  if (named.time && ms === undefined)
    report(line, named.time.column, `"${named.time.value}" is not a duration`, 'write time=90s or time=2m');
  const { layout } = named;
  const known = kind ? undefined : LAYOUTS.find((name) => name === layout?.value.toLowerCase());
  if (layout && kind) report(line, layout.column, 'only a slide has a layout', 'remove layout=');
  else if (layout && !known)
    report(line, layout.column, `there is no layout "${layout.value}"`, 'write layout=title or layout=image');
  const hasRelease = kind !== undefined && isFromLesson(kind);
  if (named.release && !hasRelease)
    report(line, named.release.column, 'only a step or a demonstration has a release', 'remove release=');
  for (const end of hasRelease ? [] : [named.from, named.to])
    if (end) report(line, end.column, 'only a step or a demonstration has stops', 'remove from= and to=');
  const release =
    hasRelease && named.release && readRelease(named.release.value, line, named.release.column, report);
  return {
    id: id && isId(id.value) ? id.value : '',
    kind: kind ?? 'slide',
    target: kind ? targetOf(kind, named[kind]!.value) : '',
    ...(release && { release }),
    ...(hasRelease && named.was && { was: named.was.value }),
    ...(hasRelease && named.from && { from: placeOf(named.from.value) }),
    ...(hasRelease && named.to && { to: placeOf(named.to.value) }),
    title: (braces
      ? words.slice(0, braces.index).trimEnd() + words.slice(braces.index + braces[0].length)
      : words
    )
      .trim()
      .replace(/\\([\\{<])/g, '$1'),
    ...(ms !== undefined && { seconds: Math.round(ms / 1000) }),
    ...(known && { layout: known }),
    text: '',
    notes: '',
  };
}

/** Anything that cannot be part of an id would break the heading when it is written again. */
const placeOf = (written: string): string => written.toLowerCase().replace(/[^\w/-]/g, '-') || '-';

/** The value of `time=`. */
export const writeTime = (seconds: number): string =>
  seconds % 60 === 0 ? `${seconds / 60}m` : `${seconds}s`;

/** Accepts an address copied from the browser as well. */
export const targetOf = (kind: (typeof TARGETS)[number], written: string): string =>
  kind === 'page'
    ? written
    : kind === 'lab'
      ? written.slice(Math.max(0, written.indexOf('#/'))).replace(/["{}\s]/g, encodeURIComponent)
      : written.replace(/^.*#\/(lesson|practice|demos)\/|\?.*/g, '').toLowerCase();

/** `usualRelease` is the one in the front matter. */
export function writeItemHeading(item: LectureItem, usualRelease?: string): string {
  const { id, kind, target, release, was, from, to, title, seconds, layout } = item;
  const attributes = [
    id !== derivedId(item) && `#${id}`,
    kind !== 'slide' && `${kind}=${/^[\w./-]+$/.test(target) ? target : `"${target}"`}`,
    from && `from=${from}`,
    to && `to=${to}`,
    release !== undefined && release !== usualRelease && `release=${release}`,
    was && `was="${was}"`,
    layout && `layout=${layout}`,
    seconds !== undefined && `time=${writeTime(seconds)}`,
  ].filter(Boolean);
  return [
    '##',
    title.trim().replace(/[\\{]|<(?=!)/g, '\\$&'),
    attributes.length > 0 && `{${attributes.join(' ')}}`,
  ]
    .filter(Boolean)
    .join(' ');
}
