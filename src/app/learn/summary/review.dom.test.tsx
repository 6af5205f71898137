// @vitest-environment dom
import { act } from '@testing-library/react';
import { expect, it, vi } from 'vitest';
import { all, button, click, eventually, show, withCleanPage } from '../../../../tools/testing/dom.ts';
import * as answers from '../../parts/course/answers.ts';
import { ReviewPage } from './ReviewPage.tsx';

vi.mock('virtual:lessons', async (original) => {
  const { readLesson } = await import('../../../course/lesson/read.ts');
  const source = `---
id: move
protocol: raft
---

## Step

Look.

~~~predict #down
Is S1 down?
- [x] Yes := S1 is down
- [ ] No := S1 is up
~~~
=> your move
=> crash S1
`;
  return {
    ...(await original<object>()),
    lessons: { move: { load: () => readLesson(source, undefined, true) } },
  };
});

withCleanPage();

it('returns from a what-if to the move that answers a reviewed question', async () => {
  vi.spyOn(answers, 'missedBefore').mockReturnValue(['move/down']);
  const kept = vi.spyOn(answers, 'keepAnswers');
  await show(<ReviewPage />);
  await eventually(() => expect(kept).toHaveBeenCalled());
  const [lesson] = kept.mock.lastCall!;
  act(() => {
    lesson.next();
    lesson.player.act({ kind: 'fire', node: 'S1', timer: 'election' });
  });
  await click(button('End what-if'));
  expect(all('.your-move')).toHaveLength(1);
});
