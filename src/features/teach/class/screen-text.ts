/** Reduces lesson text to what a room may carry: no links, images or nesting. */
import * as v from 'valibot';
import { type Inline, type Prose, textsIn } from '../../../course/lesson/lesson.ts';
import { type ClassScreen, screenPassages, type ScreenText } from './logic/messages.ts';

/** In bytes of JSON. It leaves room in a message for a poll and two figures. */
const MAX_PROSE_BYTES = 12_000;
const TOO_LONG = 'This text is too long to show here. Read it on the projector.';

export const screenText = (text: readonly Inline[]): ScreenText =>
  text
    .flatMap(({ kind, text: inner }): ScreenText => {
      if (typeof inner !== 'string') return screenText(inner);
      const shortened = inner.slice(0, 1000);
      return [
        kind === 'math'
          ? { kind, text: shortened, display: false }
          : { kind: kind === 'code' ? kind : 'text', text: shortened },
      ];
    })
    .slice(0, 200);

const passagesOf = (prose: Prose): ClassScreen['text'] =>
  prose.flatMap((passage): ClassScreen['text'] => {
    switch (passage.kind) {
      case 'paragraph':
        return [{ kind: 'paragraph', text: screenText(passage.text) }];
      case 'quote':
        return passagesOf(passage.prose);
      case 'code':
        return [{ kind: 'code', code: passage.code }];
      case 'table':
        return [
          { kind: 'table', align: passage.align, rows: passage.rows.map((row) => row.map(screenText)) },
        ];
      case 'list': {
        const { ordered, start = 1, nested } = passage;
        const items = passage.items.map((item, i): ScreenText => [
          ...screenText(item),
          ...textsIn(nested?.[i] ?? []).flatMap((line): ScreenText => [
            { kind: 'break', text: ' ' },
            ...screenText(line),
          ]),
        ]);
        return [{ kind: 'list', ordered, start, items }];
      }
    }
  });

/** Text that the server would refuse is replaced, so that the question and the figure still arrive. */
export function screenProse(prose: Prose): ClassScreen['text'] {
  const passages = passagesOf(prose);
  return new Blob([JSON.stringify(passages)]).size <= MAX_PROSE_BYTES && v.is(screenPassages, passages)
    ? passages
    : [{ kind: 'paragraph', text: [{ kind: 'text', text: TOO_LONG }] }];
}
