/** Attributes: the `#id time=2m fig="…"` of a heading and the `pick=one` of a fence. */
import { didYouMean } from '../../../engine/spelling.ts';
import type { Report } from '../problem.ts';

/** An attribute's value and the column where the attribute begins. */
export interface Attribute {
  readonly value: string;
  readonly column: number;
}

/** What was found: the id (from `#id`) and the named values. */
export interface Attributes {
  readonly id: Attribute | undefined;
  readonly named: Readonly<Record<string, Attribute>>;
}

/** Parses attributes that start at `column`, reporting unknown and duplicate ones. */
export function readAttributes(
  text: string,
  line: number,
  column: number,
  known: readonly string[],
  report: Report,
): Attributes {
  let id: Attribute | undefined;
  const named: Record<string, Attribute> = {};
  // A value without quotes goes on after a space beside a comma, unless another attribute or the id follows.
  for (const found of text.matchAll(
    /#(\S+)|([^\s=]+)=(?:"([^"]*)"|[“”„«"‘'](.*?)[”“»"’'](?=\s*$|\s+(?:#|\w+=))|(\S*(?:(?:(?<=,)\s+|\s+(?=,))[^\s=#]+(?!\S))*))|\S+/g,
  )) {
    const at = column + found.index;
    const [whole, hash, name, quoted, curly, bare] = found;
    if (hash !== undefined) {
      if (id) report(line, at, `this has two ids, "${id.value}" and "${hash}"`, 'remove one');
      id = { value: hash, column: at };
    } else if (name === undefined) {
      report(line, at, `unexpected "${whole}"`, didYouMean(whole, known) ?? attributeHint(known));
    } else if (!known.includes(name)) {
      report(line, at, `unknown attribute "${name}"`, didYouMean(name, known) ?? attributeHint(known));
    } else if (Object.hasOwn(named, name)) {
      report(line, at, `"${name}" appears twice`, 'remove one');
    } else {
      named[name] = { value: quoted ?? curly?.trim() ?? bare ?? '', column: at };
    }
  }
  return { id, named };
}

/** The words of a list, between commas or spaces. An empty list has one empty word, so that it is reported like any unknown one. */
export const listIn = (value: string): readonly string[] => value.match(/[^\s,]+/g) ?? [''];

const attributeHint = (known: readonly string[]): string =>
  known.length === 0
    ? 'remove it; this block takes no attributes'
    : `use one of: ${known.map((name) => `${name}=…`).join('  ')}`;
