// @vitest-environment dom
import { type ReactElement, useState } from 'react';
import { expect, it, vi } from 'vitest';
import {
  all,
  button,
  click,
  field,
  press,
  show,
  texts,
  withCleanPage,
} from '../../../../tools/testing/dom.ts';
import { causeSteps, markAt } from './listed-step.ts';
import { StepList } from './StepList.tsx';
import { useFolding } from './useFolding.tsx';

withCleanPage();

const STEPS = ['A', 'B', 'C', 'D', 'E'].map((says, i) => ({ at: i + 1, number: i + 1, says }));

function Run({ routine = '', follows = false }): ReactElement {
  const [current, setCurrent] = useState(2);
  const [steps, control] = useFolding(STEPS, current, ({ says }) => routine.includes(says));
  return (
    <main style={{ overflowY: 'auto' }}>
      <StepList label="Steps" onChoose={setCurrent} {...{ steps, current, follows }} />
      {control}
    </main>
  );
}

it('names a wrong step and its evidence in words, even at the same moment', async () => {
  const evidence = [
    { at: 4, says: 'S1 votes.' },
    { at: 9, says: 'S2 asks.' },
  ];
  const wrong = { at: 9, says: 'S1 votes again.', evidence };
  const onChoose = vi.fn();
  await show(<StepList label="Cause" steps={causeSteps(wrong)} current={4} onChoose={onChoose} />);
  expect(texts('button[aria-current=step]')).toEqual(['1 Evidence: S1 votes.']);
  await click('3 First wrong step: S1 votes again.');
  expect(onChoose.mock.calls).toEqual([[9]]);
  expect([4, 5, 9].map((at) => markAt(wrong, at))).toEqual(['evidence', undefined, 'wrong']);
});

it('has no buttons if the run cannot be shown', async () => {
  const steps = [{ at: 1, number: 0, says: 'A', details: 'More' }];
  await show(<StepList label="Steps" steps={steps} current={undefined} onChoose={undefined} />);
  expect(texts('li > *')).toEqual(['A', 'More']);
  expect(all('button, [aria-current]')).toEqual([]);
});

it('moves the current step and the focus by key, and leaves other keys to the page', async () => {
  await show(<Run routine="BD" />);
  button('2 B').focus();
  for (const [key, step, modifiers] of [
    ['ArrowDown', '3 C'],
    ['ArrowRight', '3 C'],
    ['Home', '3 C', { ctrlKey: true }],
    ['End', '5 E'],
    ['ArrowDown', '5 E'],
    ['ArrowUp', '3 C'],
    ['Home', '1 A'],
  ] as const) {
    await press(key, document.activeElement!, modifiers);
    expect(texts('[aria-current]')).toEqual([step]);
    expect(document.activeElement).toBe(button(step));
  }
});

it('moves by key through the lists of a group', async () => {
  const onChoose = vi.fn();
  await show(
    <div data-step-group>
      {STEPS.map((step) => (
        <StepList key={step.at} label={step.says} steps={[step]} current={1} onChoose={onChoose} />
      ))}
    </div>,
  );
  await press('ArrowDown', button('1 A'));
  expect(onChoose.mock.calls).toEqual([[2]]);
});

it('folds routine steps, except the current one', async () => {
  await show(<Run routine="BD" />);
  expect(texts('li')).toEqual(['1 A', '2 B', '3 C', '5 E']);
  await click(field('All events'), '4 D', field('All events'));
  expect(texts('li')).toEqual(['1 A', '3 C', '4 D', '5 E']);
  await show(<Run />);
  expect(all('input')).toEqual([]);
});

it.each([
  { follows: false, height: 30, routine: '', scrolled: 0 },
  { follows: true, height: 30, routine: 'E', scrolled: 10 },
  { follows: true, height: 20, routine: 'E', scrolled: 10 },
  { follows: true, height: 40, routine: 'E', scrolled: 0 },
  { follows: true, height: 40, routine: '', scrolled: 10 },
  { follows: true, height: 5, routine: '', scrolled: 20 },
])('scrolls to the current step and the neighbors that fit: %o', async ({ height, scrolled, ...props }) => {
  await show(<Run {...props} />);
  const panel = all('main')[0]!;
  panel.scrollTop = 0;
  panel.getBoundingClientRect = () => new DOMRect(0, 0, 100, height);
  for (const [i, item] of all('li').entries())
    item.getBoundingClientRect = () => new DOMRect(0, i * 10 - panel.scrollTop, 100, 10);
  await click('3 C');
  expect(panel.scrollTop).toBe(scrolled);
});
