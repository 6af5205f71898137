import { describe, expect, it } from 'vitest';
import { isFromLesson } from '../../src/course/lecture/lecture.ts';
import { type Step, textsIn } from '../../src/course/lesson/lesson.ts';
import { phoneSeconds } from '../../src/course/lesson/teaching-time.ts';
import { earlyJargon, withDefinitions } from './jargon.ts';
import { lectureIds, lecturePlan, type PlannedItem } from './lecture-plans.ts';

const plans = await Promise.all(lectureIds.map(lecturePlan));

const projectedStep = ({ title, blocks, headlines = [] }: Step) => [
  title,
  ...headlines.map(withDefinitions),
  ...blocks
    .flatMap((block) => {
      if (block.kind === 'predict')
        return [block.question, ...block.options.map(({ text }) => text), block.why];
      return block.kind === 'prose' || (block.kind === 'note' && block.note === 'key')
        ? textsIn(block.prose)
        : [];
    })
    .map(withDefinitions),
];

/** What the item projects or has the lecturer say, with the terms that it defines in bold. */
const projected = ({ item, problem, steps }: PlannedItem): readonly string[] => [
  item.title,
  item.text,
  ...(problem ? [problem.statement, ...problem.parts.map(({ prompt }) => prompt)] : []),
  ...steps.flatMap(projectedStep),
];

describe.each(plans)('the ready-made lecture $lecture.id', ({ lecture, items, statedMinutes }) => {
  it('gives each item the time that it needs', () => {
    const rushed = items.filter(({ seconds, neededSeconds }) => seconds < neededSeconds);
    expect(rushed.map(({ item, neededSeconds }) => `${item.id} needs ${neededSeconds} s`)).toEqual([]);
  });

  it('fits its stated length, and leaves at most five minutes of it', () => {
    const minutes = items.reduce((sum, { seconds }) => sum + seconds, 0) / 60;
    expect(minutes).toBeLessThanOrEqual(statedMinutes);
    expect(minutes).toBeGreaterThanOrEqual(statedMinutes - 5);
  });

  it('fits with challenges on phones, once the items that its first note names are left out', () => {
    const advice = /With challenges on phones, leave out (.*)/.exec(lecture.items[0]!.notes)?.[1] ?? '';
    const named = [...advice.matchAll(/“(.*?)”/g)].map(([, title]) => title);
    const kept = items.filter(
      ({ item, problem, steps }) => !named.includes(item.title || (problem ?? steps[0]!).title),
    );
    const seconds = kept.flatMap((one) => [one.seconds, ...one.steps.map(phoneSeconds)]);
    expect(items.length - kept.length).toBe(named.length);
    expect(seconds.reduce((sum, one) => sum + one) / 60).toBeLessThanOrEqual(statedMinutes);
  });

  it('has speaker notes on every slide, lab moment and problem', () => {
    const silent = lecture.items.filter(({ notes, kind }) => !notes && !isFromLesson(kind));
    expect(silent.map(({ id }) => id)).toEqual([]);
  });

  it('defines each piece of the glossary’s jargon no later than the item that first uses it', () => {
    const texts = items.map((item) => projected(item).join('\n'));
    const taught = items.map(({ source }) => source?.protocol);
    expect(earlyJargon(texts, taught).map(([term, i]) => `${term} in ${items[i]!.item.id}`)).toEqual([]);
  });
});
