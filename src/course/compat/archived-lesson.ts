/** Turns a released action script back into a lesson that can be played. Its only text is the list of actions. */
import type { ActionBlock } from '../lesson/ids/action-script.ts';
import { continuationOf } from '../lesson/playback/continuation.ts';
import { plainId } from '../lesson/ids/id.ts';
import type { Block, Inline, Lesson, Step } from '../lesson/lesson.ts';
import { playbackOf } from '../lesson/playback/recent-playbacks.ts';
import { findReleased } from './archives.ts';
import type { LessonSource } from './lesson-source.ts';
import { currentLessonId } from './moved-lessons.ts';
import { currentPanels } from './panels.ts';
import { currentStop } from './redirects.ts';
import type { ReleasedLesson, ReleasedStep } from './release.ts';
import { withDefaultPictures } from '../lesson/default-pictures.ts';

const text = (words: string): Inline => ({ kind: 'text', text: words });

/** `line` numbers the stops of the whole lesson, so that a failed action can be traced to its stop. */
function blockOf([kind, ...actions]: ActionBlock, line: number): Block {
  const lines = actions.map((action) => ({ line, column: 1, text: action }));
  return kind === 'do' ? { kind, line, lines } : { kind, line, lines, impossible: true };
}

function stepOf(lesson: string, step: ReleasedStep, number: number, firstLine: number): Step {
  const [toLesson, toStep] = currentStop(lesson, step.id);
  const introduction: readonly Inline[] = [
    text('The lesson has changed since this link was made. The figure replays the earlier version. '),
    {
      kind: 'link',
      href: `#/lesson/${toLesson}/${toStep}`,
      text: [text('Open the current lesson')],
    },
  ];
  const stops = step.stops.flatMap(({ actions }, stopNumber): Block[] => {
    const line = firstLine + stopNumber;
    const listed = actions
      .flatMap(([, ...lines]) => lines)
      .flatMap((action, i): Inline[] => [text(i === 0 ? 'Actions: ' : ', '), { kind: 'code', text: action }]);
    const paragraphs = [stopNumber === 0 ? introduction : [], listed].filter(({ length }) => length > 0);
    return [
      { kind: 'prose', line, prose: paragraphs.map((words) => ({ kind: 'paragraph', text: words })) },
      // An empty action block still makes a stop.
      ...(actions.length > 0 ? actions : [['do'] as const]).map((block) => blockOf(block, line)),
    ];
  });
  return {
    id: step.id,
    title: `Earlier version, step ${number}`,
    line: firstLine,
    show: currentPanels(step.show),
    ...(step.eyes && { viewpoint: step.eyes }),
    notice: [{ kind: 'paragraph', text: introduction }],
    blocks: [...step.setup.map((block) => blockOf(block, firstLine)), ...stops],
    stops: step.stops.map(({ id = '' }) => id),
  };
}

/** The id under which an archived script is addressed: `raft-log-repair.k3x9a`. Any `~` suffix of `id` is kept. */
export const archivedId = (id: string, { script }: ReleasedLesson): string =>
  id.replace(/^[^~]*/, `${plainId(id)}.${script}`);

async function rebuild(id: string, source: LessonSource): Promise<Lesson | undefined> {
  const released = await findReleased(plainId(id), (one) => archivedId(id, one) === id);
  const protocol = released && (await source.protocol(released.protocol));
  if (!released || !protocol) return undefined;
  let line = 2;
  const whole: Lesson = {
    ...released,
    id: archivedId(released.id, released),
    title: (await source.lesson(currentLessonId(released.id)))?.title ?? released.id,
    level: 'beginner',
    minutes: released.steps.length,
    objectives: [],
    teaches: [],
    lang: 'en',
    steps: released.steps.map((step, i) => {
      const firstLine = line;
      line += step.stops.length;
      return stepOf(released.id, step, i + 1, firstLine);
    }),
  };
  const second = released.beside && (await source.protocol(released.beside.protocol));
  let lesson = withDefaultPictures(whole);
  while (lesson.steps.length > 0) {
    const [problem] = playbackOf(lesson, protocol, second).problems;
    if (!problem) return continuationOf(id, lesson, protocol);
    const steps = lesson.steps
      .filter((step) => step.line < problem.line)
      .map((step) => ({ ...step, blocks: step.blocks.filter((block) => block.line < problem.line) }));
    lesson = { ...lesson, steps };
  }
  return undefined;
}

let last:
  | { readonly id: string; readonly source: LessonSource; readonly lesson: Lesson | undefined }
  | undefined;

/** The archived lesson that `id` names, cut off before the first stop that today's protocol cannot play. */
export async function archivedLesson(id: string, source: LessonSource): Promise<Lesson | undefined> {
  if (last?.id !== id || last.source !== source) last = { id, source, lesson: await rebuild(id, source) };
  return last.lesson;
}
