/** The ready-made lectures, with the time that each item is given and the time that it needs. */
import { readdirSync, readFileSync } from 'node:fs';
import { DEFAULT_SECONDS, type Lecture, type LectureItem } from '../../src/course/lecture/lecture.ts';
import { parseLecture } from '../../src/course/lecture/parse.ts';
import { findProblem } from '../../src/course/lecture/targets.ts';
import { budgets } from '../../src/course/lesson/budgets.ts';
import type { Lesson, Step } from '../../src/course/lesson/lesson.ts';
import { teachingSeconds } from '../../src/course/lesson/teaching-time.ts';
import { problemKinds } from '../../src/course/lesson/course/problem-kinds.ts';
import { type GeneratedProblem, generateProblem } from '../../src/features/practice/logic/generate.ts';
import { protocolCalled } from '../../src/protocols/index.ts';
import { demosOnFile } from '../demos/demos-on-file.ts';
import { lessonsOnFile } from './lessons-on-file.ts';

export interface PlannedItem {
  readonly item: LectureItem;
  /** The lesson or demonstration that it is taken from. */
  readonly source?: Lesson;
  readonly problem?: GeneratedProblem;
  readonly steps: readonly Step[];
  /** What the presenter's timer allows. */
  readonly seconds: number;
  readonly neededSeconds: number;
}

export interface LecturePlan {
  readonly lecture: Lecture;
  /** The length that its title or description promises. */
  readonly statedMinutes: number;
  readonly items: readonly PlannedItem[];
}

/** A slide, a lab moment or the statement of a problem is one stop. */
const ONE_STOP: Step = { id: 'slide', title: '', line: 0, show: [], blocks: [] };

const demos = demosOnFile();

async function contentOf({
  kind,
  target,
}: LectureItem): Promise<Omit<PlannedItem, 'item' | 'neededSeconds'>> {
  if (kind === 'demo') {
    const source = demos.find(({ id }) => id === target)?.lesson;
    if (!source) throw new Error(`there is no demonstration "${target}"`);
    return { source, steps: source.steps, seconds: 60 * source.minutes };
  }
  if (kind === 'step') {
    const [lesson, step] = target.split('/');
    const source = lessonsOnFile()
      .find(({ id }) => id === lesson)
      ?.read();
    const index = source?.steps.findIndex(({ id }) => id === step) ?? -1;
    if (!source || index < 0) throw new Error(`there is no step "${target}"`);
    return { source, steps: [source.steps[index]!], seconds: Math.round(budgets(source)[index]!) };
  }
  if (kind !== 'practice') return { steps: [ONE_STOP], seconds: DEFAULT_SECONDS[kind] };
  const wanted = findProblem(target);
  const protocol = (await protocolCalled(problemKinds[wanted.kind].protocol))!;
  const problem = generateProblem(wanted.kind, wanted.seed, protocol);
  return { problem, steps: [ONE_STOP, ...problem.solution.steps], seconds: DEFAULT_SECONDS.practice };
}

export const lectureIds: readonly string[] = readdirSync('lectures').flatMap(
  (name) => /^(.+)\.md$/.exec(name)?.[1] ?? [],
);

export async function lecturePlan(id: string): Promise<LecturePlan> {
  const lecture = parseLecture(readFileSync(`lectures/${id}.md`, 'utf8')).lecture!;
  const items = lecture.items.map(async (item): Promise<PlannedItem> => {
    const content = await contentOf(item);
    return {
      ...content,
      item,
      seconds: item.seconds ?? content.seconds,
      neededSeconds: teachingSeconds(content.steps),
    };
  });
  return {
    lecture,
    statedMinutes: Number(/(\d+) minutes/.exec(`${lecture.title} ${lecture.description}`)?.[1]),
    items: await Promise.all(items),
  };
}
