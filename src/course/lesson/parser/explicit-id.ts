/** Optional ids that an author writes as `{#some-id}` after a passage or an option, or as `#some-id` on a fence. */
import type { Nodes } from 'mdast';
import { isId } from '../../../engine/spelling.ts';
import type { Attribute } from './attributes.ts';
import type { Report } from '../problem.ts';
import { focusField } from './focus.ts';
import type { Passage } from '../rich-text.ts';

const TRAILING_ID = /(?<=^|\s)\{#([^\s{}]*)\}$/;

/** `{focus=logs}` at the end of a text. An id may stand inside the braces or follow them. */
const TRAILING_FOCUS =
  /(?<=^|\s)\{(?:(#[^\s{}]*) +)?focus=([^\s{}]*)(?: +(#[^\s{}]*))?\}(?=(?: *\{#[^\s{}]*\})?$)/;

const withoutFocus = (text: string): string =>
  text
    .replace(TRAILING_FOCUS, (_, before?: string, _focus?: string, after?: string) => {
      const id = before ?? after;
      return id === undefined ? '' : `{${id}}`;
    })
    .trimEnd();

/** The id as a field to spread into an object. An invalid id is reported and omitted. */
export function idField(id: Attribute | undefined, line: number, report: Report): { readonly id?: string } {
  if (!id) return {};
  if (isId(id.value)) return { id: id.value };
  report(line, id.column, `"${id.value}" is not a valid id`, 'use lowercase letters, digits and hyphens');
  return {};
}

/** Splits `{#some-id}` off the end of a text that starts at `column`. */
export function splitId(text: string, column = 1): { readonly text: string; readonly id?: Attribute } {
  const found = TRAILING_ID.exec(text);
  if (!found) return { text };
  return {
    text: text.slice(0, found.index).trimEnd(),
    id: { value: found[1]!, column: column + found.index + 1 },
  };
}

/** Removes a trailing `{#some-id}` and `{focus=logs}` from a paragraph or list, and returns them. */
export function takeId(
  node: Nodes,
  source: readonly string[],
  report: Report,
): Pick<Passage, 'id' | 'focus'> {
  if (node.type !== 'paragraph' && node.type !== 'list' && node.type !== 'listItem') return {};
  const last = node.children.at(-1);
  if (last?.type !== 'text') return last ? takeId(last, source, report) : {};
  const line = last.position?.end.line ?? 1;
  // Look at the source, where an escaped \{#id} can still be told apart.
  const written = (source[line - 1] ?? '').slice(0, (last.position?.end.column ?? 1) - 1).trimEnd();
  const focus = TRAILING_FOCUS.exec(written);
  if (focus) last.value = withoutFocus(last.value.trimEnd());
  const { id } = splitId(withoutFocus(written));
  if (id) last.value = splitId(last.value.trimEnd()).text;
  return {
    ...idField(id, line, report),
    ...(focus && focusField({ value: focus[2]!, column: focus.index + 2 }, line, report)),
  };
}
