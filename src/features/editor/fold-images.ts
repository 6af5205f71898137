/** Shows embedded image data in the editor as a short label. It can be moved or deleted as a unit, and no edit changes a part of it. */
import { SearchQuery, setSearchQuery } from '@codemirror/search';
import {
  EditorSelection,
  EditorState,
  type Extension,
  StateEffect,
  StateField,
  type Text,
  type Transaction,
} from '@codemirror/state';
import {
  Decoration,
  type DecorationSet,
  EditorView,
  type Panel,
  showPanel,
  WidgetType,
} from '@codemirror/view';

/** How many characters at either end of its data identify a piece of an image. */
const SAMPLE = 16;

/** Unlike the parser, this ignores what stands before the data, which so stays protected while the author edits that. */
const IMAGE_DATA = /data:[\w+./-]{1,40};base64,[A-Za-z\d+/]{16}[A-Za-z\d+/]*={0,2}/g;

interface Image {
  readonly from: number;
  readonly to: number;
  readonly url: string;
}

const known = new WeakMap<Text, readonly Image[]>();

function imagesIn(doc: Text): readonly Image[] {
  const images =
    known.get(doc) ??
    [...doc.toString().matchAll(IMAGE_DATA)].map(({ index: from, 0: url }) => ({
      from,
      to: from + url.length,
      url,
    }));
  known.set(doc, images);
  return images;
}

const imageAround = (doc: Text, at: number): Image | undefined =>
  imagesIn(doc).find(({ from, to }) => from < at && at < to);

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

const labels = StateField.define<DecorationSet>({
  create: ({ doc }) => labelsIn(doc),
  update: (old, { docChanged, newDoc }) => (docChanged ? labelsIn(newDoc) : old),
  provide: (field) => [
    EditorView.decorations.from(field),
    EditorView.atomicRanges.of((view) => view.state.field(field)),
  ],
});

const labelsIn = (doc: Text): DecorationSet =>
  Decoration.set(
    imagesIn(doc).map(({ from, to }) =>
      Decoration.replace({ widget: new ImageLabel(to - from) }).range(from, to),
    ),
  );

const isVisibleMatch = (_: string, { doc }: EditorState, from: number, to: number): boolean =>
  !imageAround(doc, from) && !imageAround(doc, to);

/** The search panel makes a new query for every keystroke, so each one gets the test anew. */
const searchSkipsImages = EditorState.transactionExtender.of(({ effects }) => {
  const query = effects.findLast((effect) => effect.is(setSearchQuery))?.value;
  return query ? { effects: setSearchQuery.of(new SearchQuery({ ...query, test: isVisibleMatch })) } : null;
});

/** A regular expression that matches a whole image can put a piece of it back, with `$1`. */
function hasPiece(text: string, { url }: Image, images: readonly Image[]): boolean {
  const rest = images.reduce((left, whole) => left.replaceAll(whole.url, ' '), text);
  const start = url.indexOf(',') + 1;
  return rest.includes(url.slice(start, start + SAMPLE)) || rest.includes(url.slice(-SAMPLE));
}

function damagesImage(edit: Transaction): boolean {
  const { doc } = edit.startState;
  const images = imagesIn(doc);
  let damages = false;
  edit.changes.iterChanges((from, to, _from, _to, inserted) => {
    const replaced = edit.isUserEvent('input.replace')
      ? images.filter((one) => from <= one.from && one.to <= to)
      : [];
    damages ||=
      !isVisibleMatch('', edit.startState, from, to) ||
      replaced.some((image) => hasPiece(inserted.toString(), image, images));
  }, true);
  return damages;
}

/** Where a letter has come to stand directly after an image, and would count as more of its data. */
function overgrownEnds(edit: Transaction): readonly number[] {
  const whole = [...imagesIn(edit.startState.doc)];
  if (!edit.isUserEvent('input.replace'))
    edit.changes.iterChanges((_a, _b, _c, _d, pasted) => whole.push(...imagesIn(pasted)));
  return imagesIn(edit.newDoc).flatMap(({ from, url }) => {
    const length = Math.max(0, ...whole.map((one) => (url.startsWith(one.url) ? one.url.length : 0)));
    return length > 0 && length < url.length ? from + length : [];
  });
}

const refuse = StateEffect.define();

function refusalPanel(): Panel {
  const textContent =
    'Nothing was changed, because that would damage an embedded image. Edit the text around it, or delete the whole image.';
  return {
    top: true,
    dom: Object.assign(document.createElement('div'), {
      className: 'cm-refusal',
      role: 'alert',
      textContent,
    }),
  };
}

const refusal = StateField.define<boolean>({
  create: () => false,
  update: (isShown, { effects, docChanged, selection }) =>
    effects.some((effect) => effect.is(refuse)) || (isShown && !docChanged && !selection),
  provide: (field) => showPanel.from(field, (isShown) => (isShown ? refusalPanel : null)),
});

const keepImagesWhole = EditorState.transactionFilter.of((edit) => {
  if (edit.docChanged) {
    if (damagesImage(edit)) return { effects: refuse.of(null) };
    const changes = overgrownEnds(edit).map((from) => ({ from, insert: ' ' }));
    return changes.length > 0 ? [edit, { changes, sequential: true }] : edit;
  }
  // The place of an error may be inside an image, where the cursor would be invisible.
  const { from, to, empty } = edit.newSelection.main;
  const [first, last] = [imageAround(edit.newDoc, from), imageAround(edit.newDoc, to)];
  if (!first && !last) return edit;
  const start = first?.from ?? from;
  return [edit, { selection: EditorSelection.single(start, empty ? start : (last?.to ?? to)) }];
});

export const foldImages: Extension = [labels, searchSkipsImages, keepImagesWhole, refusal];
