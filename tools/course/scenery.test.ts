import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { lessonProtocol } from '../../src/course/lesson/playback/lesson-protocol.ts';
import { playLesson } from '../../src/course/lesson/playback/playback.ts';
import { readFrontMatter } from '../../src/course/lesson/parser/frontmatter.ts';
import { readTrace, writeTrace } from '../../src/features/teach/class/logic/trace.ts';
import { consensus } from '../../src/protocols/consensus/consensus.ts';
import { protocolCalled } from '../../src/protocols/index.ts';
import { sampleLesson } from '../testing/sample-lesson.ts';

const source = readFileSync('lessons/foundations/two-generals.md', 'utf8');

it('a lesson’s scenery reaches phones, and changes neither its script nor the protocol', async () => {
  const lesson = sampleLesson(source);
  const run = { protocol: lessonProtocol(consensus, lesson), branch: playLesson(lesson, consensus).branch };
  const { protocol } = await readTrace(writeTrace(run, 3), protocolCalled);
  expect([protocol.lessonScenery, consensus.lessonScenery]).toEqual(['valley', undefined]);
  expect(lessonProtocol(run.protocol, lesson)).toBe(run.protocol);
  expect(sampleLesson(source.replace('scenery: valley\n', '')).script).toBe(lesson.script);
});

it.each([
  ['scenery: valley', /exactly two nodes/],
  ['scenery: beach', /beach/],
])('reports %s', (text, problem) => {
  const messages: string[] = [];
  readFrontMatter(text, 2, {}, (_line, _column, message) => messages.push(message));
  expect(messages).toEqual([expect.stringMatching(problem)]);
});
