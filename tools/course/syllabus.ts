/** `npm run syllabus`: which items of the syllabus have a lesson, topic by topic, and which have none. */
import { readFileSync } from 'node:fs';
import { filesBelow, join } from '../../src/node/files/paths.ts';
import { parseLesson } from '../../src/course/lesson/parser/parse.ts';
import { lessonText } from '../../src/cli/lesson-file.ts';
import { syllabus } from './syllabus-items.ts';
import { readTopics } from '../../src/course/lesson/course/topics.ts';

const complain = (file: string) => (line: number, column: number, message: string) => {
  console.error(`${file}:${line}:${column}  ${message}`);
  process.exitCode = 2;
};

const topics = readTopics(readFileSync('lessons/topics.yaml', 'utf8'), complain('lessons/topics.yaml'));
const lessonsOf = new Map<string, string[]>();
for (const name of filesBelow('lessons')) {
  if (!name.endsWith('.md') || name.endsWith('README.md')) continue;
  const file = join('lessons', name);
  const parsed = parseLesson(lessonText(file), { teaches: syllabus.map(({ id }) => id) });
  if (!parsed.ok)
    parsed.problems.forEach(({ line, column, message }) => complain(file)(line, column, message));
  else
    for (const id of parsed.lesson.teaches)
      lessonsOf.set(id, [...(lessonsOf.get(id) ?? []), parsed.lesson.id]);
}

let taught = 0;
for (const { id, title } of topics) {
  const items = syllabus.filter(({ topic }) => topic === id);
  const covered = items.filter((item) => lessonsOf.has(item.id)).length;
  taught += covered;
  console.log(`\n${title}: ${covered} of ${items.length}`);
  for (const item of items) {
    const lessons = lessonsOf.get(item.id);
    console.log(
      `  ${lessons ? '✓' : '·'} ${item.id.padEnd(7)}${item.text}${lessons ? `  [${lessons.join(', ')}]  ${item.step}` : ''}`,
    );
  }
}
const lost = syllabus.filter(({ topic }) => !topics.some(({ id }) => id === topic));
for (const { id, topic } of lost)
  complain('lessons/syllabus.txt')(1, 1, `${id} belongs to the topic "${topic}", which does not exist`);
console.log(`\n${taught} of ${syllabus.length} items have a lesson, ${syllabus.length - taught} have none`);
