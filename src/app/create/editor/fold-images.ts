/** Shows embedded image data in the editor as a short label that is selected and deleted as a unit. */
import { type Extension, StateField, type Text } from '@codemirror/state';
import { Decoration, type DecorationSet, EditorView, WidgetType } from '@codemirror/view';
import { DATA_URL } from '../../../course/lesson/files/image-data.ts';

class ImageLabel extends WidgetType {
  readonly #characters: number;

  constructor(characters: number) {
    super();
    this.#characters = characters;
  }

  override toDOM(): HTMLElement {
    const textContent = `embedded image, ${Math.ceil((this.#characters * 0.75) / 1000)} kB`;
    return Object.assign(document.createElement('span'), { className: 'cm-image-data', textContent });
  }
}

const labelsIn = (doc: Text): DecorationSet =>
  Decoration.set(
    [...doc.toString().matchAll(DATA_URL)].map(({ index, 0: { length } }) =>
      Decoration.replace({ widget: new ImageLabel(length) }).range(index, index + length),
    ),
  );

/** The editor extension. */
export const foldImages: Extension = StateField.define<DecorationSet>({
  create: ({ doc }) => labelsIn(doc),
  update: (labels, change) => (change.docChanged ? labelsIn(change.newDoc) : labels),
  provide: (field) => [
    EditorView.decorations.from(field),
    EditorView.atomicRanges.of((view) => view.state.field(field)),
  ],
});
