import { expect, it } from 'vitest';
import { sampleLesson } from '../../../tools/testing/sample-lesson.ts';
import { lessonDocuments } from './documents.ts';

const lessonWith = (body: string) =>
  sampleLesson(
    `---\nid: a\ntitle: A\nprotocol: raft\ncluster:\n  nodes: [S1, S2, S3]\n---\n\n## Step {#step}\n\n${body}\n`,
  );

it('credits a term to the first lesson that defines it, and a topic to its first lesson', () => {
  const documents = lessonDocuments([
    [lessonWith('A **Quorum**.'), 'Basics'],
    [lessonWith('A **quorum** in a **term**.'), 'Basics'],
    [lessonWith('Text.'), 'Raft'],
  ]);
  expect(documents.filter(({ item }) => item.kind === 'lesson').map(({ introduces }) => introduces)).toEqual([
    ['Quorum', 'Basics'],
    ['term'],
    ['Raft'],
  ]);
});

it('indexes a question and its explanation, but not its options', () => {
  const { body } = lessonDocuments([[sampleLesson(), 'Raft']]).find(({ item }) => item.step === 'survivors')!;
  expect(body).toBe('Which servers are up? Only S1 crashed. Nothing else has failed.');
});

it('indexes what the syllabus says of a step, with the step and with its lesson', () => {
  const documents = lessonDocuments([[lessonWith('Text.'), 'Raft']], (lesson, step) => [
    `${lesson.id}/${step.id}`,
  ]);
  expect(documents.map(({ outline }) => outline?.at(-1))).toEqual(['a/step', 'a/step']);
});

it('cuts a long excerpt between words', () => {
  const excerptOf = (text: string) => lessonDocuments([[lessonWith(text), 'Raft']])[1]!.item.excerpt;
  const start = 'word '.repeat(33);
  expect([excerptOf(`${start}fifth`), excerptOf(`${start}longer`)]).toEqual([`${start}fifth`, `${start}…`]);
});
