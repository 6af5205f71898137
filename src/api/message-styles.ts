/** Gives each message type of a user's protocol its own glyph and color. */
import type { Protocol } from '../engine/protocol.ts';
import { displayName, type Tone, type ViewModel } from '../engine/view-model.ts';
import { formatObject } from './format.ts';

const TONES: readonly Tone[] = ['accent', 'amber', 'violet', 'teal', 'olive', 'indigo', 'plain'];

/** The types that some rule names, in the order of the rules. */
const messageTypesOf = ({ kinds }: Pick<Protocol, 'kinds'>): readonly string[] => [
  ...new Set(
    Object.values(kinds).flatMap(({ rules }) =>
      Object.values(rules).flatMap(({ stimulus }) =>
        stimulus.on === 'message' ? stimulus.types : stimulus.on === 'enough' ? [stimulus.type] : [],
      ),
    ),
  ),
];

const wordsOf = (name: string): readonly string[] => name.split(/[\s_-]+|(?<=\p{Ll})(?=\p{Lu})/u);

/** Shortens each name to the shortest of its words that no other name has, if there is one. */
export const glyphsOf = (names: readonly string[]): readonly string[] =>
  names.map(
    (name, i) =>
      wordsOf(name)
        .filter((word) => word !== '' && names.every((other, j) => i === j || !wordsOf(other).includes(word)))
        .sort((a, b) => a.length - b.length)[0] ?? name,
  );

/** Improves the default display of messages. A type that no rule names keeps its whole name as its glyph. */
export function styledMessages(
  { kinds, viewModel }: Protocol,
  format: (value: object) => string = formatObject,
): ViewModel['messageDisplay'] {
  const types = messageTypesOf({ kinds });
  const glyphs = glyphsOf(types.map((type) => displayName(viewModel, type)));
  const textOf = (value: unknown): string =>
    (typeof value === 'object' && value ? format(value) : String(value)) || '—';
  return (message, world) => {
    const { type, ...fields } = message.body;
    const index = types.indexOf(type);
    return {
      ...viewModel.messageDisplay(message, world),
      glyph: glyphs[index] ?? displayName(viewModel, type),
      tone: index < 0 ? 'plain' : TONES[index % TONES.length]!,
      contents: Object.entries(fields)
        .filter(([, value]) => value !== undefined)
        .map(([name, value]) => `${name} ${textOf(value)}`)
        .join(', '),
    };
  };
}
