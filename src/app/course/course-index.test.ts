import { course } from 'virtual:course';
import { lessons } from 'virtual:lessons';
import { expect, it } from 'vitest';
import { lessonsOf } from '../../course/lesson/course/order.ts';
import { mainSteps } from '../../course/lesson/lesson.ts';

it('the indexes, which are made without parsing the lessons, agree with the parsed ones', async () => {
  const cards = lessonsOf(course);
  expect(cards.map(({ id }) => id).sort()).toEqual(Object.keys(lessons).sort());
  for (const card of cards) {
    const { protocol, load } = lessons[card.id]!;
    const { lesson } = await load();
    const { id, title, level, minutes, objectives, steps } = lesson;
    expect(card).toMatchObject({
      id,
      title,
      level,
      minutes,
      objective: objectives[0],
      steps: mainSteps({ steps }).length,
    });
    expect(protocol).toBe(lesson.protocol);
  }
});
