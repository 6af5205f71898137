/** A caption sums up its step, and so can give away the answer to the step's question. */
import { readdirSync, readFileSync } from 'node:fs';
import { createElement, Fragment } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { lessons } from 'virtual:lessons';
import { expect, it } from 'vitest';
import { parseLecture } from '../../../../course/lecture/parse.ts';
import { isPoll, type Step } from '../../../../course/lesson/lesson.ts';
import { prepareLecture } from '../content/load-lecture.ts';
import { lectureParts } from './handout-parts.tsx';
import type { Drawing } from '../../../parts/share/handout/figures.ts';
import { itemParts } from './item-parts.tsx';
import type { HandoutPart } from '../../../parts/share/handout/part.tsx';

type Print = (drawings: readonly Drawing[], notes: boolean) => readonly HandoutPart[];

const markupOf = (parts: readonly Pick<HandoutPart, 'node'>[]): string =>
  renderToStaticMarkup(createElement(Fragment, {}, ...parts.map(({ node }) => node)));

function expectCaptionsWithAnswers(steps: readonly Step[], print: Print): void {
  const drawings = steps.map((_, i) => ({ narration: `Event ${i} happens.` }) as Drawing);
  const students = print(drawings, false);
  const key = markupOf(students.filter((part) => part.key.startsWith('answer')));
  const [handout, lecturers] = [markupOf(students), markupOf(print(drawings, true))];
  const asks = steps.map(({ blocks }) => blocks.some((block) => block.kind === 'predict' && !isPoll(block)));
  for (const [i, { fig }] of steps.entries()) {
    const { narration } = drawings[i]!;
    expect([handout.includes(narration), lecturers.includes(narration)], narration).toEqual([
      !asks[i] && !asks[i - 1],
      true,
    ]);
    if (fig === undefined) continue;
    const caption = markupOf([{ node: `Fig. ${i + 1}. ${fig}<` }]).replace(/&lt;$/, '<');
    const counts = [handout, key, lecturers].map((text) => text.split(caption).length - 1);
    expect(counts, caption).toEqual([1, Number(asks[i]), 1]);
  }
}

it.each(Object.keys(lessons))(
  'the students’ handout of a lecture with the steps of %s has questions’ captions only in the answers',
  async (id) => {
    const { lesson } = await lessons[id]!.load();
    expectCaptionsWithAnswers(lesson.steps, (drawings, notes) => itemParts(lesson, '', drawings, notes));
  },
);

it.each(readdirSync('lectures').filter((name) => name.endsWith('.md')))(
  'and so has that of %s',
  { tags: 'slow' },
  async (file) => {
    const loaded = await prepareLecture(
      file,
      parseLecture(readFileSync(`lectures/${file}`, 'utf8')).lecture!,
    );
    const steps = loaded.items.map(({ step }) => step);
    expectCaptionsWithAnswers(steps, (drawings, notes) =>
      lectureParts(
        loaded,
        drawings.map((drawing) => ({ drawing })),
        notes,
      ),
    );
  },
);
