import { expect, it } from 'vitest';
import { lessonsOnFile } from '../../../../tools/course/lessons-on-file.ts';
import { sampleLesson } from '../../../../tools/testing/sample-lesson.ts';
import type { Lesson } from '../../../lesson/lesson.ts';
import { playLesson } from '../../../lesson/playback/playback.ts';
import { allProtocols } from '../../../protocols/index.ts';
import { blocksOf, captionOf, framesOf, passagesOf } from './passages.ts';

const protocols = await allProtocols();

it('the article of a short lesson is complete', () => expectComplete(sampleLesson()));

it.each(lessonsOnFile())('the article of $id is complete', { tags: 'slow' }, ({ read }) =>
  expectComplete(read()),
);

/** It has all its text, and shows each question’s own moment without the author’s caption. */
function expectComplete(lesson: Lesson) {
  const { stops } = playLesson(lesson, protocols[lesson.protocol]!, protocols[lesson.beside?.protocol ?? '']);
  for (const [i, step] of lesson.steps.entries()) {
    const { blocks, fig } = step;
    const passages = passagesOf(
      lesson.steps[i]!,
      stops.filter((stop) => stop.step === i),
    );
    expect(passages.flat().flatMap((stop) => blocks.slice(...stop.blocks))).toEqual(blocks);
    const captions = [fig, ...blocks.map((block) => block.kind === 'figure' && block.caption)];
    if (fig) expect(captions).toContain(captionOf(step, passages.at(-1)!, true, true));
    for (const passage of passages)
      expect(captionOf(step, passage, passage === passages.at(-1), false)).toMatch(/\w/);
    for (const passage of passages) {
      const text = passage.flatMap((stop) => blocksOf(step, stop, passage));
      expect(text.filter((block) => blocks.includes(block))).toEqual(
        passage.flatMap((stop) => blocks.slice(...stop.blocks)),
      );
      // No figure stands without words.
      expect(
        text.some(({ kind }) => kind === 'prose' || kind === 'predict' || kind === 'note'),
        step.id,
      ).toBe(true);
    }
    for (const passage of passages)
      for (const { to } of passage.filter(({ asks }) => asks !== undefined)) {
        expect(framesOf(lesson.steps[i]!, passage).at(-1)!.to).toBe(to);
        expect(captions).not.toContain(captionOf(step, passage, passage === passages.at(-1), false));
      }
  }
}
