import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { lessonsOnFile } from '../../../tools/course/lessons-on-file.ts';
import { SAMPLE_LESSON, samplePlayer, STOPS } from '../../../tools/testing/sample-lesson.ts';
import { plain } from '../../course/lesson/lesson.ts';
import { readLesson } from '../../course/lesson/read.ts';
import { stopAtLine, stopCalled, stopLinesOf, withHeadlinesReplaced } from './stop-lines.ts';

const sample = stopLinesOf(samplePlayer().lesson, SAMPLE_LESSON);

it.each([
  ['title: Sample', STOPS.start],
  ['S1 wins term 1.', STOPS.elected],
  ['=> elect S1', STOPS.elected],
  ['## Crash {#crash}', STOPS.asksOne],
  ['=> elect S2', STOPS.answersOne],
])('the line %j belongs to stop %i', (text, stop) => {
  expect(stopAtLine(sample, SAMPLE_LESSON.split('\n').indexOf(text) + 1)).toBe(stop);
});

it('finds a stop by its ids, or the start of its step', () => {
  const { step, stop } = sample[STOPS.answersOne]!;
  expect(stopCalled(sample, step, stop)).toBe(sample[STOPS.answersOne]);
  expect(stopCalled(sample, step, 'gone')).toBe(sample[STOPS.asksOne]);
  expect(stopCalled(sample, 'gone', stop)).toBeUndefined();
});

const letters = (text: string): string => text.replace(/\[\[[^\]|]*\||[^\p{L}\d]/gu, '');

it('finds the headline of every stop of the course, in a line that leads back to that stop', () => {
  for (const { id, file, read } of lessonsOnFile()) {
    const [lesson, text] = [read(), readFileSync(file, 'utf8')];
    const [stops, lines] = [stopLinesOf(lesson, text), text.split('\n')];
    expect(
      stops.map(({ words: [line] }) => stopAtLine(stops, line)),
      id,
    ).toEqual(stops.map((_, i) => i));
    const headlines = lesson.steps.flatMap((step) => step.stops!.map((_, i) => step.headlines?.[i] ?? []));
    expect(
      stops.map(({ words: [line, column] }) =>
        column > 1 ? letters(lines[line - 1]!.slice(column - 1)) : '',
      ),
      id,
    ).toEqual(headlines.map((headline) => letters(plain(headline))));
  }
});

it.each(['raft-figure-8', 'paxos-four-phases', 'generals-camp'])(
  'replaces every headline of %s, and keeps its stops',
  async (id) => {
    const { file, read } = lessonsOnFile().find((one) => one.id === id)!;
    const places = stopLinesOf(read(), readFileSync(file, 'utf8')).map(({ step, stop }) => `${step}/${stop}`);
    const sentences = new Map(places.map((place, i) => [place, `Sentence ${i}.`]));
    const { text, replaced } = withHeadlinesReplaced(read(), readFileSync(file, 'utf8'), sentences);
    const copy = await readLesson(text);
    const steps = copy.ok ? copy.lesson.steps : [];
    expect(replaced.toReversed()).toEqual(places);
    expect(steps.flatMap((step) => step.stops!.map((stop) => `${step.id}/${stop}`))).toEqual(places);
    expect(steps.flatMap(({ headlines }) => headlines!.map(plain))).toEqual([...sentences.values()]);
  },
);
