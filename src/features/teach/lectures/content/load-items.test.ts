import { expect, it } from 'vitest';
import { emptyLecture, type LectureItem, newItem } from '../../../../course/lecture/lecture.ts';
import { createItemLoader, isSlideAt, loadItem, titleOf, totalSeconds } from './load-items.ts';
import { shiftedStop } from './load-target.ts';
import { stopView } from '../../../../playback/player/stop-view.ts';
import { itemPlayer } from './item-player.ts';

const lecture = emptyLecture('week');
const slide = (more: Partial<LectureItem>) => ({ ...newItem('slide'), id: 'a', ...more });
const QUESTION = '~~~predict\nReally?\n- [x] Yes\n- [ ] No\n~~~\n';

it('gives each question a stop that asks it and one that answers it, after the text if there is any', async () => {
  const [bare, withText] = await Promise.all(
    [QUESTION, `Text.\n\n${QUESTION}\n${QUESTION.replace('Really', 'Sure')}`].map((text) =>
      loadItem(slide({ text }), lecture),
    ),
  );
  expect(bare!.target.playback().stops).toMatchObject([
    { asks: 0, blocks: [0, 1] },
    { answers: [0], after: 1 },
  ]);
  expect(withText!.target.playback().stops.map(({ asks }) => asks)).toEqual([
    undefined,
    0,
    undefined,
    1,
    undefined,
  ]);
  expect(bare!.target.lesson.identity).toBe('lecture:week');
  expect(bare!.target.step.blocks).toMatchObject([{ id: expect.stringMatching(/^a\./) as string }]);
  expect([titleOf(bare!), totalSeconds([bare!, withText!])]).toEqual(['Really?', 120 + 180]);
});

it('keeps notes out of the text, and prefers the item’s own title and time', async () => {
  const { step } = await loadItem(
    slide({ title: 'Mine', seconds: 5, text: 'Public.', notes: 'Private.' }),
    lecture,
  );
  expect(step).toMatchObject({ title: 'Mine', time: 5, blocks: [{ kind: 'prose' }, { note: 'speaker' }] });
});

it('turns an item that cannot be loaded into a slide that says why', async () => {
  const loaded = await loadItem(newItem('lab'), lecture, Promise.reject(new Error('it is gone')));
  expect([titleOf(loaded), loaded.error, isSlideAt(loaded, 1)]).toEqual([
    'Missing lab moment',
    'This item cannot be shown: it is gone',
    true,
  ]);
  const problem = { ...loaded, item: newItem('practice'), error: undefined };
  expect([isSlideAt(problem, 0), isSlideAt(problem, 1)]).toEqual([true, false]);
});

it('loads an item again only if it, the definitions or the lessons have changed', async () => {
  const load = createItemLoader();
  const first = { ...lecture, items: [slide({})] };
  let [before] = await load(first);
  const reloads: boolean[] = [];
  for (const version of [
    { ...first, title: 'New' },
    { ...first, definitions: {} },
    first,
    { ...first, lessons: {} },
  ]) {
    const [now] = await load(version);
    reloads.push(now !== before);
    before = now;
  }
  expect(reloads).toEqual([false, true, true, true]);
});

it('shifts every block number of a stop', () => {
  const stop = {
    step: 0,
    stopNumber: 0,
    from: 0,
    to: 0,
    blocks: [1, 2],
    after: 2,
    answers: [1],
    asks: 0,
  } as const;
  expect(shiftedStop(stop, 10)).toEqual({ ...stop, blocks: [11, 12], after: 12, answers: [11], asks: 10 });
});

it('keeps the panel of each step of a solution, although they are joined into one', async () => {
  const loaded = await loadItem({ ...newItem('practice'), target: 'pbft-new-view/7' }, lecture);
  const lessonPlayer = itemPlayer([loaded], 0, lecture);
  const { lesson, playback } = lessonPlayer;
  const panels = playback.stops.map((_, index) => stopView(lesson, playback.stops, { index }).show.at(-1));
  lessonPlayer.close();
  expect([...new Set(panels)]).toEqual(['messages', 'certificates']);
});
