/** Finds the glossary's jargon that a class would meet before its definition. A term in bold is being defined. */
import { readFileSync } from 'node:fs';
import { parse } from 'yaml';
import { type Inline, plain } from '../../src/course/lesson/lesson.ts';

interface Entry {
  readonly term: string;
  readonly in?: readonly string[];
  readonly also?: readonly string[];
  readonly forms?: readonly string[];
  readonly jargon?: true;
}

const jargon = Object.values(parse(readFileSync('lessons/glossary.yaml', 'utf8')) as Record<string, Entry[]>)
  .flat()
  .filter((entry) => entry.jargon);

const anyOf = (names: readonly string[], flags: string): RegExp =>
  new RegExp(
    `(?<![\\w-])(${names.map((name) => name.replace(/[()+]/g, '\\$&')).join('|')})s?(?![\\w-])`,
    flags,
  );

/** The words, with no formatting but the bold of definitions. */
export const withDefinitions = (text: readonly Inline[]): string =>
  text
    .map((piece) =>
      piece.kind === 'term' || piece.kind === 'strong' ? `**${plain([piece])}**` : plain([piece]),
    )
    .join('');

/** Each term that one of `texts` uses before it or an earlier one defines it, with the index of that text. */
export const earlyJargon = (
  texts: readonly string[],
  protocols: readonly (string | undefined)[],
): readonly (readonly [term: string, index: number])[] =>
  jargon
    .filter((entry) => entry.in?.some((id) => protocols.includes(id)) ?? true)
    .flatMap(({ term, also = [], forms = [] }) => {
      const used = texts.findIndex((text) => anyOf([term], /[A-Z]/.test(term) ? '' : 'i').test(text));
      const defined =
        texts
          .slice(0, used + 1)
          .join('\n')
          .match(/\*\*.+?\*\*/g)
          ?.join() ?? '';
      return used < 0 || anyOf([term, ...also, ...forms], 'i').test(defined) ? [] : [[term, used] as const];
    });
