/** Presents, prints or assigns any lesson of the course. */
import { type ReactElement, useState } from 'react';
import { course } from 'virtual:course';
import { lessonsOf } from '../../../course/lesson/course/order.ts';
import { writeRoute } from '../../../playback/links/route.ts';
import { present } from '../../shell/presenting.ts';

export function LessonTools(): ReactElement {
  const [lesson, setLesson] = useState(lessonsOf(course)[0]!.id);
  const handout = (notes: boolean): string => writeRoute({ page: 'handout', lesson, notes, seen: false });
  return (
    <section className="teach-lesson">
      <h2>Present a lesson</h2>
      <p>
        Every lesson is also a set of slides for a projector and a clicker. Crash a node at any point to
        answer a “what if”, and press R to return.
      </p>
      <div className="flow">
        <select aria-label="Lesson" value={lesson} onChange={({ target }) => setLesson(target.value)}>
          {course.topics.map(({ id, title, lessons }) => (
            <optgroup key={id} label={title}>
              {lessons.map((card) => (
                <option key={card.id} value={card.id}>
                  {card.title}
                </option>
              ))}
            </optgroup>
          ))}
        </select>
        <a
          className="button button-primary"
          href={writeRoute({ page: 'lesson', lesson })}
          onClick={({ ctrlKey, metaKey, shiftKey }) => {
            if (!ctrlKey && !metaKey && !shiftKey) present(true, true);
          }}
        >
          Present
        </a>
        <a className="button button-default" href={handout(false)}>
          Handout
        </a>
        <a className="button button-default" href={handout(true)}>
          Handout with answers
        </a>
        <a className="button button-default" href={writeRoute({ page: 'assign', path: ['lesson', lesson] })}>
          Assign
        </a>
      </div>
    </section>
  );
}
