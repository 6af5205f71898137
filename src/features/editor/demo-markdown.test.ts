import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { lessonsOnFile } from '../../../tools/course/lessons-on-file.ts';
import { demosOnFile } from '../../../tools/demos/demos-on-file.ts';
import type { Lesson } from '../../course/lesson/lesson.ts';
import { checkLesson, readLesson } from '../../course/lesson/read.ts';
import { stopView } from '../../playback/player/stop-view.ts';
import { protocolCalled } from '../../protocols/index.ts';
import { inlineMarkdown } from '../../course/lesson/files/inline-markdown.ts';
import { demoMarkdown } from './demo-markdown.ts';
import { stopLinesOf } from './stop-lines.ts';

const PLACES = ['line', 'column', 'endLine', 'article'];

/** What a class sees at each stop, without the places in the text. */
async function presented(lesson: Lesson): Promise<unknown> {
  const [protocol, beside] = await Promise.all(
    [lesson.protocol, lesson.beside?.protocol ?? ''].map(protocolCalled),
  );
  const { stops, problems } = checkLesson(lesson, protocol!, beside);
  const seen = stops.map(({ stopNumber, from, to, invitations, answers }, index) => {
    const view = stopView(lesson, stops, { index }, { isProjected: true });
    const { step, headline, figure, question, challenge, focus, show } = view;
    return {
      id: `${step.id}/${step.stops![stopNumber]!}`,
      step: [step.title, step.time, step.hidden ?? [], step.hidesBeside, step.viewpoint],
      run: [from, to, invitations?.length, answers.length],
      picture: [focus, show, figure],
      headline,
      question: question?.prediction,
      challenge: challenge && { ...challenge, id: undefined },
      notes: step.blocks.flatMap((block) => (block.kind === 'note' ? block.prose : [])),
    };
  });
  const { title, minutes, cluster, weakened, beside: second } = lesson;
  const all = { title, minutes, cluster, weakened, second, problems, seen };
  return JSON.parse(JSON.stringify(all, (key, value: unknown) => (PLACES.includes(key) ? undefined : value)));
}

it.each(demosOnFile())('the copy of $id is a lesson that presents the same', async (demo) => {
  const { file } = lessonsOnFile().find(({ id }) => id === demo.source)!;
  const text = demoMarkdown(demo, readFileSync(file, 'utf8'));
  const copy = await readLesson(text);
  expect([...(copy.ok ? [] : copy.problems), ...copy.notices]).toEqual([]);
  expect(copy.ok && (await presented(copy.lesson))).toEqual(await presented(demo.lesson));
  // The cursor starts at the only place where a stop's sentence is written.
  const lines = text.split('\n');
  const starts = copy.ok ? stopLinesOf(copy.lesson, text).map(({ words: [line] }) => lines[line - 1]!) : [];
  expect(starts.map((line) => line.replace(/ \{#.*\}$/, ''))).toEqual(
    demo.lesson.steps.flatMap(({ headlines }) => headlines!.map((words) => inlineMarkdown(words))),
  );
  expect(text).not.toMatch(/^> \[!headline\] ./m);
});
