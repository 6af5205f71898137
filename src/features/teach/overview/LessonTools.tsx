/** Presents, prints, assigns or copies any lesson of the course. */
import { type ReactElement, useState } from 'react';
import { course } from 'virtual:course';
import { lessonsOf } from '../../../course/lesson/course/order.ts';
import { writeRoute } from '../../../playback/links/route.ts';
import { handoutAddress } from '../../export/handout/variant.ts';
import { present } from '../../../app/shell/presenting.ts';

export function LessonTools(): ReactElement {
  const [lesson, setLesson] = useState(lessonsOf(course)[0]!.id);
  return (
    <div className="teach-lesson">
      <label>
        Or a whole lesson
        <select
          aria-label="Or a whole lesson"
          value={lesson}
          onChange={({ target }) => setLesson(target.value)}
        >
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
      </label>
      <a
        href={writeRoute({ page: 'lesson', lesson })}
        onClick={({ ctrlKey, metaKey, shiftKey }) => {
          if (!ctrlKey && !metaKey && !shiftKey) present(true, true);
        }}
      >
        Present
      </a>
      <a href={handoutAddress(lesson)}>Handout</a>
      <a href={writeRoute({ page: 'assign', path: ['lesson', lesson] })}>Assign</a>
      <a href={writeRoute({ page: 'write', own: lesson })}>Edit a copy</a>
    </div>
  );
}
