/** Adds a project to the prebuilt site, as modules that src/app/project loads. */
import type { CourseTopic } from '../../course/lesson/course/catalog.ts';
import { NO_REFERENCES_META } from '../../playback/links/site-settings.ts';
import { revisionOf, SERVICE_WORKER, withPrecached } from './precache.ts';
import { builtInLessonIds, exerciseClient, type Files } from '../package-files.ts';
import type { Project } from '../project/project.ts';
import { mainSteps } from '../../course/lesson/lesson.ts';

const json = JSON.stringify;

/** The site's page with tags added to its head. */
export const pageWith = (site: Files, tags: string): string =>
  String(site.get('index.html')).replace('</head>', `  ${tags}\n  </head>`);

export function topicOf({ title, description, lessons }: Project): CourseTopic {
  const topic = 'project';
  const builtIn = builtInLessonIds();
  const cards = lessons.map(({ lesson }, index) => {
    const { id, level, minutes, objectives, steps } = lesson;
    const earlier = lessons.slice(0, index).map((other) => other.id);
    // While serving, the last working version of a lesson can outlive its prerequisite.
    const after =
      lesson.after?.filter((other) => [...builtIn, ...earlier].includes(other)) ?? earlier.slice(-1);
    return {
      id,
      title: lesson.title,
      topic,
      level,
      minutes,
      objective: objectives[0] ?? '',
      after,
      steps: mainSteps({ steps }).length,
    };
  });
  return { id: topic, title, description, objective: '', lessons: cards };
}

export function siteWith(prebuilt: Files, project: Project): Files {
  const added = new Map<string, string>();
  /** Named by content, like every file in assets/, so that it can be cached forever. */
  const addModule = (code: string): string => {
    const name = `project-${revisionOf(code)}.js`;
    added.set(`assets/${name}`, code);
    return name;
  };
  const importOf = (code: string): string => `import("./${addModule(code)}")`;

  const protocols = project.protocols.map((protocol) => {
    const { id, title, scenario } = protocol;
    if ('exercise' in protocol) {
      const client = importOf(exerciseClient());
      const file = importOf(`export const source = ${json(protocol.source)};`);
      return `{ ...${json({ id, title, scenario })}, create: async () => (await ${client}).protocolOf(${json(protocol.exercise)}, (await ${file}).source) }`;
    }
    const { code, exportName } = protocol;
    const module = importOf(`export function run(module, parleyApi) {\n${code}\nreturn module.exports;\n}`);
    return `{ ...${json({ id, title, scenario })}, create: async (api) => (await ${module}).run({}, api)[${json(exportName)}] }`;
  });
  const lessons = project.lessons.map(({ id, lesson, markdown }) => {
    const load = importOf(`export const lesson = ${json(lesson)};`);
    const source = importOf(`export const markdown = ${json(markdown)};`);
    return `{ ...${json({ id, protocol: lesson.protocol })}, load: () => ${load}, source: () => ${source} }`;
  });
  const lectures = project.lectures.map(({ id, markdown }) => {
    const source = importOf(`export const markdown = ${json(markdown)};`);
    return `{ id: ${json(id)}, source: () => ${source} }`;
  });
  // They are not precached: every visitor would download the slides of every lecture.
  const deckFiles = new Map<string, Buffer>();
  const decks = project.lectures.flatMap((lecture) =>
    lecture.decks.map(({ name, bytes }) => {
      deckFiles.set(`decks/${name}`, Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length));
      return { name, url: `./decks/${name}` };
    }),
  );
  const index = addModule(
    `export const topic = ${json(topicOf(project))};\nexport const protocols = [${protocols.join()}];\nexport const lessons = [${lessons.join()}];\nexport const lectures = [${lectures.join()}];\nexport const decks = ${json(decks)};\n`,
  );
  const settings = project.referenceSolutions ? '' : `<meta name="${NO_REFERENCES_META}" content="">`;
  added.set(
    'index.html',
    pageWith(prebuilt, `${settings}<link id="parley-project" rel="modulepreload" href="./assets/${index}">`),
  );
  return new Map<string, string | Buffer>([
    ...prebuilt,
    ...added,
    ...deckFiles,
    [SERVICE_WORKER, withPrecached(String(prebuilt.get(SERVICE_WORKER)), added)],
  ]);
}
