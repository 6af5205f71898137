/** Reads `lessons/TOPIC/demos.yaml`, and derives each demonstration's lesson. */
import { existsSync, readFileSync } from 'node:fs';
import * as v from 'valibot';
import { parse } from 'yaml';
import { join } from '../../src/node/files/paths.ts';
import { messageOf } from '../../src/engine/words.ts';
import { DEMO_PREFIX } from '../../src/course/lesson/ids/id.ts';
import type { Demo } from '../../src/course/lesson/course/demo.ts';
import { readTopics } from '../../src/course/lesson/course/topics.ts';
import { withDefaultPictures } from '../../src/course/lesson/default-pictures.ts';
import { identify } from '../../src/course/lesson/ids/assign-ids.ts';
import type { Inline, Lesson, Step } from '../../src/course/lesson/lesson.ts';
import { panels } from '../../src/course/lesson/picture.ts';
import type { Report } from '../../src/course/lesson/problem.ts';
import { stopOutlinesOf } from '../../src/course/lesson/stops.ts';
import { teachingSeconds } from '../../src/course/lesson/teaching-time.ts';
import { type Excerpt, excerptSteps, type StopChanges } from './excerpt.ts';
import { fence, parseStep, whatIfSchema, whatIfStep } from './what-if.ts';

const changesSchema = v.union([
  v.pipe(
    v.string(),
    v.transform((headline) => ({ headline, figure: undefined, focus: undefined })),
  ),
  v.strictObject({
    headline: v.optional(v.string()),
    figure: v.array(v.string()),
    focus: v.optional(v.string()),
  }),
]);

const demoSchema = v.strictObject({
  id: v.string(),
  title: v.string(),
  summary: v.string(),
  lesson: v.string(),
  setup: v.string(),
  stops: v.array(v.union([v.string(), v.record(v.string(), changesSchema)])),
  show: v.optional(v.array(v.picklist(panels))),
  weakened: v.optional(v.record(v.string(), v.string()), {}),
  question: v.string(),
  why: v.optional(v.string()),
  notes: v.optional(v.record(v.string(), v.string()), {}),
  cover: v.string(),
  names: v.string(),
  phrases: v.string(),
  'gives-away': v.optional(v.string()),
  'what-if': whatIfSchema,
});
type WrittenDemo = v.InferOutput<typeof demoSchema>;

const fail: Report = (_line, _column, message) => {
  throw new Error(message);
};

const inlineOf = (text: string): readonly Inline[] =>
  parseStep(`## Step\n\nText\n\n> [!headline] ${text}`).headlines![0]!;

const changesOf = ({ headline, figure, focus }: v.InferOutput<typeof changesSchema>): StopChanges => ({
  headline: headline === undefined ? undefined : inlineOf(headline),
  figure:
    figure &&
    parseStep(`## Step\n\nText\n\n${fence(focus ? `figure focus=${focus}` : 'figure', figure)}`).blocks.find(
      (block) => block.kind === 'figure',
    ),
});

/** In the order of the lesson. The setup is the headline of the first. */
function chosenStops({ stops, setup, notes }: WrittenDemo, { steps }: Lesson): Excerpt['stops'] {
  const all = steps.flatMap((step) => step.stops!.map((stop) => `${step.id}/${stop}`));
  // A challenge takes minutes, so a lesson that gains one must not lengthen its demonstrations unnoticed.
  const challenges = steps.flatMap((step, i) =>
    stopOutlinesOf(step, i).flatMap(({ stopNumber, challenge }) =>
      challenge === undefined ? [] : `${step.id}/${step.stops![stopNumber]!}`,
    ),
  );
  const chosen = new Map<string, StopChanges>();
  for (const entry of stops) {
    const [name, changes] = typeof entry === 'string' ? [entry] : Object.entries(entry)[0]!;
    const paths = all.filter(
      (path) => path === name || (path.startsWith(`${name}/`) && !challenges.includes(path)),
    );
    if (paths.length === 0) throw new Error(`the lesson has no "${name}"; use one of: ${all.join(' ')}`);
    for (const path of paths) chosen.set(path, changes ? changesOf(changes) : {});
  }
  for (const [path, text] of Object.entries(notes)) {
    if (!chosen.has(path)) throw new Error(`the note for "${path}" is not for one of its stops`);
    const note = parseStep(`## Step\n\nText\n\n> [!speaker] ${text}`).blocks.at(-1);
    chosen.set(path, { ...chosen.get(path), note });
  }
  return new Map(
    all
      .filter((path) => chosen.has(path))
      .map((path, i) => [
        path,
        { ...chosen.get(path), ...(i === 0 && { headline: inlineOf(setup), isSetup: true }) },
      ]),
  );
}

/** Gives each step the time that it needs. The what-if, which comes last, also gets the rest of the last minute. */
function timed(steps: readonly Step[], minutes: number): readonly Step[] {
  const spare = 60 * minutes - teachingSeconds(steps);
  return steps.map((step) => ({ ...step, time: teachingSeconds([step]) + (step.whatIf ? spare : 0) }));
}

/** The lesson's labels for weakened protocols, with some of them reworded. */
function relabeled({ weakened }: Lesson, texts: WrittenDemo['weakened']): Pick<Lesson, 'weakened'> {
  const unknown = Object.keys(texts).find((key) => !weakened?.some(({ ids }) => ids.join(' ') === key));
  if (unknown !== undefined) throw new Error(`the lesson has no label for "${unknown}"`);
  return weakened
    ? { weakened: weakened.map(({ ids, text }) => ({ ids, text: texts[ids.join(' ')] ?? text })) }
    : {};
}

function demoOf(written: WrittenDemo, topic: string, lessons: readonly Lesson[]): Demo {
  const { id, title, summary, question } = written;
  const found = lessons.find((one) => one.id === written.lesson);
  if (!found) throw new Error(`there is no lesson "${written.lesson}"`);
  const { task: _task, after: _after, ...source } = found;
  const stops = chosenStops(written, source);
  const cover = [...stops.keys()].indexOf(written.cover);
  if (cover < 0) throw new Error(`the cover "${written.cover}" is not one of its stops`);
  const why = written.why === undefined ? undefined : inlineOf(written.why);
  const excerpt = excerptSteps(source, { stops, question, why }).map((step) => ({
    ...step,
    show: written.show ?? step.show,
  }));
  const whatIf = { ...whatIfStep(written['what-if']), hidden: excerpt.at(-1)!.hidden ?? [] };
  const minutes = Math.ceil(teachingSeconds([...excerpt, whatIf]) / 60);
  const steps = timed([...excerpt, whatIf], minutes).map((step) => ({ ...step, title }));
  const lesson = {
    ...source,
    ...relabeled(source, written.weakened),
    id: DEMO_PREFIX + id,
    title,
    minutes,
    objectives: [],
    teaches: [],
    steps,
  };
  return {
    id,
    topic,
    source: source.id,
    summary,
    cover: steps.flatMap(({ headlines }, step) => headlines!.map((_, stopNumber) => ({ step, stopNumber })))[
      cover
    ]!,
    names: written.names.split(/,\s*/),
    phrases: written.phrases.split(/,\s*/),
    ...(written['gives-away'] && { givesAway: written['gives-away'].split(/,\s*/) }),
    lesson: withDefaultPictures(identify(lesson, fail)),
  };
}

/** Throws with the place of the first error. */
export function parseDemos(text: string, topic: string, lessons: readonly Lesson[]): readonly Demo[] {
  const file = `lessons/${topic}/demos.yaml`;
  const parsed = v.safeParse(v.array(demoSchema), parse(text));
  if (!parsed.success) throw new Error(`${file}: ${v.summarize(parsed.issues)}`);
  return parsed.output.map((written) => {
    try {
      return demoOf(written, topic, lessons);
    } catch (cause) {
      throw new Error(`${file}, ${written.id}: ${messageOf(cause)}`, { cause });
    }
  });
}

/** In the order of the course. */
export const readDemos = (root: string, lessons: readonly Lesson[]): readonly Demo[] =>
  readTopics(readFileSync(join(root, 'topics.yaml'), 'utf8'), fail).flatMap(({ id }) => {
    const file = join(root, id, 'demos.yaml');
    return existsSync(file) ? parseDemos(readFileSync(file, 'utf8'), id, lessons) : [];
  });
