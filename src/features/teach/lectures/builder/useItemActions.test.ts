import { expect, it, vi } from 'vitest';
import { createStore } from 'zustand/vanilla';
import { renderHook } from '../../../../../tools/testing/render-hook.ts';
import {
  emptyLecture,
  type ItemKind,
  type Lecture,
  MAX_ITEMS,
  newItem,
} from '../../../../course/lecture/lecture.ts';
import type { LectureDraft } from './draft.ts';
import { useItemActions } from './useItemActions.ts';

const item = (id: string, kind: ItemKind = 'slide') => ({ ...newItem(kind), id });

function build(selected: string, items = [item('a'), item('b', 'step'), item('c')]) {
  vi.stubGlobal('window', new EventTarget());
  const store = createStore<{ lecture: Lecture }>(() => ({ lecture: { ...emptyLecture('test'), items } }));
  const edit: LectureDraft['edit'] = (change) =>
    store.setState({ lecture: change(store.getState().lecture) });
  const draft = { key: 'own-test', store, edit } as unknown as LectureDraft;
  const { result } = renderHook((id: string) => useItemActions(draft, id), selected);
  /** The ids in order, with the selected one in capitals. */
  const list = () =>
    store
      .getState()
      .lecture.items.map(({ id }) => (id === result().selected?.id ? id.toUpperCase() : id))
      .join('');
  return { actions: result, list };
}

it('adds after the selected item and selects the last new one, or adds after other items and stays', () => {
  const { actions, list } = build('a');
  actions().addAfter([
    ['b', item('z')],
    ['c', item('w')],
  ]);
  expect(list()).toBe('Abzcw');
  actions().add([item('x'), item('y')]);
  expect(list()).toBe('axYbzcw');
});

it('moves an item only within the lecture', () => {
  const { actions, list } = build('a');
  expect([2, 3, -1, 0].map((to) => (actions().move('a', to), list()))).toEqual(['bcA', 'bcA', 'bcA', 'Abc']);
});

it('selects the next item after a removal, or else the previous one', () => {
  const { actions, list } = build('b');
  expect([1, 2].map(() => (actions().remove(), list()))).toEqual(['aC', 'A']);
});

it('fills a lecture up to its limit, and no further', () => {
  const { actions, list } = build(
    '0',
    Array.from({ length: MAX_ITEMS - 1 }, (_, i) => item(String(i))),
  );
  for (const id of ['x', 'y']) actions().add([item(id)]);
  expect(list().replace(/\d/g, '')).toBe('X');
});
