// @vitest-environment dom
import { act } from '@testing-library/react';
import { expect, it, vi, onTestFinished } from 'vitest';
import { all, button, click, eventually, show, withCleanPage } from '../../../tools/testing/dom.ts';
import * as answers from '../course/answers.ts';
import { ReviewPage } from './ReviewPage.tsx';
import { lessons } from 'virtual:lessons';
import { readLesson } from '../../course/lesson/read.ts';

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

withCleanPage();

it('returns from a what-if to the move that answers a reviewed question', async () => {
  Object.assign(lessons, { move: { load: () => readLesson(source) } });
  onTestFinished(() => void Reflect.deleteProperty(lessons, 'move'));
  vi.spyOn(answers, 'mistakesIn').mockReturnValue(['move/down']);
  const kept = vi.spyOn(answers, 'keepAnswers');
  await show(<ReviewPage name="" />);
  await eventually(() => expect(kept).toHaveBeenCalled());
  const [lesson] = kept.mock.lastCall!;
  act(() => {
    lesson.next();
    lesson.player.act({ kind: 'fire', node: 'S1', timer: 'election' });
  });
  await click(button('End what-if'));
  expect(all('.your-move')).toHaveLength(1);
});
