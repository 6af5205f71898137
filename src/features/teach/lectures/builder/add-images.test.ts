import { expect, it } from 'vitest';
import { createStore } from 'zustand/vanilla';
import { emptyLecture, type Lecture, newItem } from '../../../../course/lecture/lecture.ts';
import { addImages } from './add-images.ts';
import type { LectureDraft } from './draft.ts';

const image = (name: string) =>
  new File(['<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 1 1"/>'], name);
async function added(text: string, ...files: readonly File[]) {
  const store = createStore<{ lecture: Lecture }>(() => ({
    lecture: {
      ...emptyLecture('week'),
      definitions: { old: 'x' },
      items: [{ ...newItem('slide'), id: 'a', text }],
    },
  }));
  const edit: LectureDraft['edit'] = (change) =>
    store.setState(({ lecture }) => ({ lecture: change(lecture) }));
  const errors = await addImages({ store, edit } as unknown as LectureDraft, 'a', 4, files);
  const { items, definitions } = store.getState().lecture;
  return { errors, text: items[0]!.text, labels: Object.keys(definitions) };
}
it('inserts images as a paragraph at the cursor, each under its own label', async () => {
  const {
    errors,
    text,
    labels: [old, first, second],
  } = await added('One. Two.', image('my_cat.svg'), new File(['text'], 'bad.png'), image('dog.svg'));
  expect([old, text]).toEqual(['old', `One.\n\n![my cat][${first}] ![dog][${second}]\n\nTwo.`]);
  expect(errors).toEqual([expect.stringMatching(/^bad\.png /)]);
});

it('attaches an image that the text already names', async () => {
  expect(await added('![a](in/Cat.svg)', image('cat.svg'))).toEqual({
    errors: [],
    text: '![a](in/Cat.svg)',
    labels: ['old', 'in/cat.svg'],
  });
});
