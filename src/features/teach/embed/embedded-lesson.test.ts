import { beforeEach, describe, expect, it, vi } from 'vitest';
import { fakeTime } from '../../../../tools/testing/fake-time.ts';
import {
  answerAt,
  SAMPLE_LESSON,
  sampleLesson,
  samplePlayer,
  STOPS,
} from '../../../../tools/testing/sample-lesson.ts';
import { embeddedLesson } from './embedded-lesson.ts';

beforeEach(() => void fakeTime());

function embed(text = SAMPLE_LESSON) {
  const player = samplePlayer(sampleLesson(text));
  const view = embeddedLesson(player);
  const onAnswer = vi.fn();
  view.listen(() => undefined, onAnswer);
  return { player, view, onAnswer, saved: (): unknown => JSON.parse(JSON.stringify(view.state())) };
}

it('moves within the lesson, and tells the host when it cannot', () => {
  const { view } = embed();
  expect([view.back(), view.goTo('missing', 0, 0), view.goTo('crash', 9, 0)]).toEqual([false, false, false]);
  expect(view.goTo('survivors', 0, 0)).toBe(true);
  expect(view.progress()).toMatchObject({
    step: 'survivors',
    number: 3,
    count: 3,
    first: false,
    last: false,
  });
  view.goTo('survivors', 1, 0);
  expect([view.next(), view.back()]).toEqual([false, true]);
});

describe('the grade', () => {
  it('counts only the first attempt, and reports it once with the places in the file', () => {
    const { player, view, onAnswer } = embed();
    answerAt(player, STOPS.asksOne, 'S3');
    answerAt(player, STOPS.asksOne, 'S2');
    expect(view.score()).toBe(0);
    answerAt(player, STOPS.asksMany, 'S2', 'S3');
    expect(view.score()).toBe(0.5);
    expect(onAnswer.mock.calls.flat()).toMatchObject([
      { step: 'crash', right: false, picked: [2] },
      { step: 'survivors', right: true, picked: [1, 2] },
    ]);
  });

  it.each([[[]], [['S2']], [['S1', 'S2', 'S3']]])(
    'gives nothing for %j where S2 and S3 are correct',
    (labels) => {
      const { player, view, onAnswer } = embed();
      answerAt(player, STOPS.asksMany, ...labels);
      expect([view.score(), onAnswer.mock.calls.length]).toEqual([0, 1]);
    },
  );

  it('does not exist without questions', () => {
    expect(embed('## Only text\n\nNothing is asked.').view.score()).toBeUndefined();
  });

  it('is restored with the position, without a new attempt', () => {
    const before = embed();
    answerAt(before.player, STOPS.asksOne, 'S2');
    const { view, player, onAnswer } = embed();
    view.put(view.read(before.saved())!);
    expect([view.score(), player.store.getState().stopIndex]).toEqual([0.5, STOPS.answersOne]);
    expect(onAnswer).not.toHaveBeenCalled();
  });

  it('prefers a saved verdict to one that was given while it loaded', () => {
    const before = embed();
    answerAt(before.player, STOPS.asksOne, 'S1');
    const { view, player } = embed();
    answerAt(player, STOPS.asksOne, 'S2');
    answerAt(player, STOPS.asksMany, 'S2', 'S3');
    view.put(view.merge(view.read(before.saved())!));
    expect(view.score()).toBe(0.5);
  });

  it('does not fall when the lesson gains a question', async () => {
    const before = embed();
    answerAt(before.player, STOPS.asksOne, 'S2');
    const { view } = embed(`${SAMPLE_LESSON}\n## More\n\n~~~predict\nMore?\n- [x] Yes\n- [ ] No\n~~~\n`);
    expect(view.read(before.saved())).toBeUndefined();
    view.put((await view.migrate(before.saved()))!);
    expect(view.score()).toBe(0.5);
    expect(view.progress().step).toBe('crash');
  });

  it('is not taken from another lesson', async () => {
    const other = embed(SAMPLE_LESSON.replace('id: sample', 'id: other')).saved();
    const { view } = embed();
    expect([view.read(other), await view.migrate(other)]).toEqual([undefined, undefined]);
  });
});

it('refuses a state beyond the end of the lesson', () => {
  const { view, player } = embed();
  const state = view.state();
  const at = (change: object) => view.read({ ...state, stage: { ...(state.stage as object), ...change } });
  const { length } = player.playback.branch.moments;
  expect(at({ cue: STOPS.last, index: length - 1 })).toBeDefined();
  expect([at({ cue: STOPS.last + 1 }), at({ index: length })]).toEqual([undefined, undefined]);
});
