/** The format of `records/lectures`: each item with its times, and the headlines of the steps that it takes from lessons. */
import { plain } from '../../src/course/lesson/lesson.ts';
import type { LecturePlan, PlannedItem } from '../course/lecture-plans.ts';
import { clock } from './clock.ts';

const row = (planned: string, needed: string, text: string): string =>
  `${planned.padStart(7)} ${needed.padStart(7)}  ${text}`;

function itemLines({ item, problem, steps, seconds, neededSeconds }: PlannedItem): readonly string[] {
  const title = item.title || (problem ?? steps[0]!).title;
  const headlines = item.kind === 'step' ? (steps[0]!.headlines ?? []) : [];
  return [
    row(clock(seconds), clock(neededSeconds), `${`${item.kind} ${item.target}`.trim()}: ${title}`),
    ...headlines.filter(({ length }) => length > 0).map((headline) => row('', '', `  ${plain(headline)}`)),
  ];
}

export function lectureOutline({ lecture, statedMinutes, items }: LecturePlan): string {
  const total = (key: 'seconds' | 'neededSeconds'): string =>
    clock(items.reduce((sum, item) => sum + item[key], 0));
  return [
    `# ${lecture.title}`,
    '',
    row('planned', 'needed', 'item'),
    ...items.flatMap(itemLines),
    row(total('seconds'), total('neededSeconds'), `in all, of ${statedMinutes} minutes`),
    '',
  ].join('\n');
}
