/** The heading of a step: `## Title {#id time=2m show=network,logs focus=logs fig="…"}`; all but the title may be left out. */
import type { Heading } from 'mdast';
import { didYouMean, isId } from '../../../engine/spelling.ts';
import { listIn, readAttributes } from './attributes.ts';
import { idFrom } from '../ids/id.ts';
import type { Block, Panel, Step } from '../lesson.ts';
import { parsePlannedTime } from './planned-time.ts';
import type { Report } from '../problem.ts';
import { panelSpellings } from './spellings.ts';
import { QUORUM_DIAGRAM } from '../quorum-diagram.ts';
import { focusField } from './focus.ts';

/** A step whose blocks are still being read. */
export interface OpenStep extends Omit<Step, 'blocks'> {
  /** The step is simulated but not shown. */
  readonly skip: boolean;
  readonly blocks: Block[];
}

/** Reads the heading of a step; `earlier` are the steps before it. */
export function readHeading(
  heading: Heading,
  source: readonly string[],
  earlier: readonly OpenStep[],
  report: Report,
): OpenStep {
  const line = heading.position?.start.line ?? 1;
  const written = (source[line - 1] ?? '').replaceAll('\u00a0', ' ').replace(/(?<=\})[\s\p{Cf}]+$/u, '');
  // Several simple passes, because a single pattern would backtrack heavily on whitespace.
  const words = written
    .trim()
    .replace(/^##?\s/, '')
    .trim()
    .replace(/#+$/, '')
    .trimEnd();
  const opened = words.endsWith('}') ? words.lastIndexOf('{') : -1;
  const attributes = opened < 0 ? '' : words.slice(opened + 1, -1);
  const title = (opened < 0 ? words : words.slice(0, opened)).trim();
  const column = written.indexOf('{') + 2;
  const { id, named } = readAttributes(
    attributes,
    line,
    column,
    ['time', 'show', 'focus', 'fig', 'viewpoint', 'introduce', 'beside', 'skip', 'cover'],
    report,
  );
  if (title === '') report(line, 1, 'a step needs a title', 'write it after ##');
  if (title.includes('{'))
    report(
      line,
      written.indexOf('{') + 1,
      'the braces in this heading are unbalanced or not at its end',
      'write it on one line: ## Title {#my-id time=2m}',
    );
  else if (id && !isId(id.value))
    report(line, id.column, `"${id.value}" is not a valid id`, 'use lowercase letters, digits and hyphens');
  const twin = id && earlier.find((step) => step.id === id.value);
  if (twin && id)
    report(
      line,
      id.column,
      `two steps have the id "${id.value}"`,
      `rename this one or the one in line ${twin.line}`,
    );
  const time = named.time && parsePlannedTime(named.time.value);
  if (named.time && time === undefined)
    report(line, named.time.column, `"${named.time.value}" is not a duration`, 'write time=90s or time=2m');
  for (const [said, example] of [
    [named.skip, 'skip=yes'],
    [named.beside, 'beside=no'],
    [named.cover, 'cover=yes'],
  ] as const)
    if (said && !/^(yes|no)$/.test(said.value))
      report(line, said.column, `"${said.value}" is neither yes nor no`, `write ${example}`);
  const cover = named.cover?.value === 'yes' ? named.cover : undefined;
  const otherCover = earlier.find(({ isCover }) => isCover);
  if (cover && otherCover)
    report(
      line,
      cover.column,
      'a lesson has only one cover',
      `remove cover=yes here or in line ${otherCover.line}`,
    );
  if (cover && named.skip?.value === 'yes')
    report(
      line,
      cover.column,
      'a skipped step cannot be the cover',
      'move cover=yes to a step that is shown',
    );
  const fig = named.fig?.value;
  return {
    id: id?.value ?? idOf(title, earlier),
    title,
    line,
    ...(time !== undefined && { time: time / 1000 }),
    show: readPanels(named.show, line, report),
    ...focusField(named.focus, line, report),
    ...(fig !== undefined && { fig }),
    ...(named.viewpoint && { viewpoint: named.viewpoint.value }),
    ...(named.introduce && { introduces: named.introduce.value.split(/\s*,\s*/) }),
    ...(named.beside?.value === 'no' && { hidesBeside: true }),
    ...(cover && { isCover: true }),
    skip: named.skip?.value === 'yes',
    blocks: [],
  };
}

/** Derives a unique id from the title. */
function idOf(title: string, earlier: readonly OpenStep[]): string {
  const made = idFrom(title) || 'step';
  const isFree = (id: string): boolean => earlier.every((step) => step.id !== id);
  let id = made;
  for (let n = earlier.length + 1; !isFree(id); n++) id = `${made}-${n}`;
  return id;
}

/** The panels that `show=` names. */
export function readPanels(
  said: { value: string; column: number } | undefined,
  line: number,
  report: Report,
): readonly Panel[] {
  return (said ? listIn(said.value) : []).flatMap((word) => {
    if (QUORUM_DIAGRAM.test(word)) return word as Panel;
    if (said && /^(weights|grid)\b/.test(word)) {
      report(
        line,
        said.column,
        `"${word}" is not a quorum system`,
        'write weights:3+1+1 (2 to 9 servers with 1 to 9 votes each) or grid:3x4 (2 to 10 rows and columns)',
      );
      return [];
    }
    const panel = panelSpellings.idOf(word);
    if (!panel && said)
      report(
        line,
        said.column,
        `unknown panel "${word}"`,
        didYouMean(word, panelSpellings.names) ?? `use one of: ${panelSpellings.names.join(' ')}`,
      );
    return panel ?? [];
  });
}
