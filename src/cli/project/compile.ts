/** Checks every lesson and protocol in a folder, and returns them as plain data. */
import { existsSync, readFileSync } from 'node:fs';
import * as v from 'valibot';
import { join, relative } from '../../node/files/paths.ts';
import { didYouMean } from '../../engine/spelling.ts';
import { messageOf } from '../../engine/words.ts';
import { currentLessonId } from '../../stored/ids/moved-lessons.ts';
import { decodeText } from '../../course/lesson/files/decode.ts';
import { isOwn } from '../../course/lesson/ids/id.ts';
import type { Lesson } from '../../course/lesson/lesson.ts';
import { type Problem, problemAt, problemLine } from '../../course/lesson/problem.ts';
import { checkLesson } from '../../course/lesson/read.ts';
import { protocolCalled } from '../../protocols/index.ts';
import { EXIT, InputError } from '../../node/command.ts';
import { openLesson } from '../lesson-file.ts';
import { outlineOf } from '../../stored/editions/step-outline.ts';
import { builtInLessonIds, builtInLessons } from '../package-files.ts';
import { type SiteAudience, emptyProject, type Project } from './project.ts';
import { FREE_LESSON_IDS, FREE_PROTOCOL_IDS } from '../../stored/ids/free-ids.ts';
import { loadProtocols } from './load-protocols.ts';
import { filesExceptDrafts, isLessonFile, isProtocolFile } from './sources.ts';
import { isArchiveName } from '../../course/lecture/archive.ts';
import { parseLecture } from '../../course/lecture/parse.ts';
import { writeLecture } from '../../course/lecture/write.ts';
import { checkLecture } from '../check-lecture.ts';
import { type LectureSource, lecturesAmong, withContentNames } from '../lecture-file.ts';
import { lectureForStudents, lessonForStudents } from './for-students.ts';
import { SETTINGS_FILE } from '../../node/files/folders.ts';
import { restoreLessonFile } from '../../stored/lessons/restore-lesson.ts';

const replacementWarning = (file: string, id: string): string =>
  `${file}  Parley also uses the id "${id}", so its links now lead to this file   hint: choose another id to keep both`;

const Settings = v.pipe(
  v.string(),
  v.parseJson(),
  v.partial(
    v.strictObject({
      title: v.string(),
      description: v.string(),
      referenceSolutions: v.boolean(),
      pdfNotes: v.boolean(),
      lessonNotes: v.boolean(),
    }),
  ),
);

function addSettings(project: Project, file: string): void {
  const read = decodeText(readFileSync(file), file);
  if (!read.ok) throw new InputError(read.why);
  if (read.warning !== undefined) project.warnings.push(read.warning);
  const result = v.safeParse(Settings, read.text.trim());
  if (!result.success)
    throw new InputError(
      `${file}  ${result.issues[0].message}   hint: write { "title": "…", "description": "…", "referenceSolutions": false, "pdfNotes": true, "lessonNotes": true }; each is optional`,
    );
  Object.assign(project, result.output);
}

async function addProtocols(project: Project, file: string): Promise<void> {
  for (const loaded of await loadProtocols(file)) {
    const { id, title, scenarios } = loaded.protocol;
    const card = { file, id, title, scenario: scenarios[0]!.id };
    if (FREE_PROTOCOL_IDS.includes(id)) project.warnings.push(replacementWarning(file, id));
    if ('exercise' in loaded) {
      project.protocols.push({ ...card, inputs: [file], exercise: loaded.exercise, source: loaded.source });
      if (!project.referenceSolutions)
        project.warnings.push(
          `${file}  this solution becomes part of the site; to leave it out, start its name with _`,
        );
      continue;
    }
    const { bundle, exportName, warnings, violations } = loaded;
    project.protocols.push({ ...card, code: bundle.code, inputs: bundle.inputs, exportName });
    // An unsafe protocol must still open, so that its counterexample can be watched.
    project.warnings.push(...warnings, ...violations);
  }
}

/** Conflicts with the built-in course and with the lessons before this one. */
function* placementProblems(
  { id, after = [] }: Lesson,
  markdown: string,
  project: Project,
): Generator<Problem> {
  const lineOf = (key: string): number =>
    markdown.split('\n').findIndex((line) => line.startsWith(`${key}:`)) + 1 || 1;
  const known = [...builtInLessonIds(), ...project.lessons.map((other) => other.id)];
  const namesake = project.lessons.find((other) => other.id === id);
  const isBuiltIn = builtInLessonIds().includes(currentLessonId(id)) && !FREE_LESSON_IDS.includes(id);
  if (namesake || isBuiltIn || isOwn(id)) {
    const owner =
      namesake?.file ?? (isOwn(id) ? 'the editor, like every id that starts with own-' : 'a built-in lesson');
    yield problemAt(
      lineOf('id'),
      1,
      `the id "${id}" is taken by ${owner}`,
      'set another id in the front matter',
    );
  }
  for (const missing of after.filter((other) => !known.includes(other)))
    yield problemAt(
      lineOf('after'),
      1,
      `there is no lesson "${missing}" before this one`,
      didYouMean(missing, known) ?? 'lessons are ordered by file name',
    );
}

async function addLesson(project: Project, file: string): Promise<void> {
  const lines = (problems: readonly Problem[]): readonly string[] =>
    problems.map((problem) => problemLine(file, problem));
  const opened = await openLesson(file);
  if (!opened.ok) throw new InputError(opened.why);
  if (opened.warning !== undefined) project.warnings.push(opened.warning);
  const parsed = await restoreLessonFile(opened.text);
  project.warnings.push(...lines([...parsed.notices, ...parsed.warnings]));
  if (!parsed.ok) throw new InputError(lines(parsed.problems).join('\n'));
  // A prerequisite may be a built-in lesson that has since been merged into another.
  const current = (id: string): string =>
    project.lessons.some((own) => own.id === id) ? id : currentLessonId(id);
  const after = parsed.lesson.after && [...new Set(parsed.lesson.after.map(current))];
  const lesson = { ...parsed.lesson, ...(after && { after }) };
  const conflicts = [...placementProblems(lesson, opened.text, project)];
  if (conflicts.length > 0) throw new InputError(lines(conflicts).join('\n'));
  if (FREE_LESSON_IDS.includes(lesson.id)) project.warnings.push(replacementWarning(file, lesson.id));
  const beside = lesson.beside && (await protocolCalled(lesson.beside.protocol));
  const { problems } = checkLesson(lesson, (await protocolCalled(lesson.protocol))!, beside);
  if (problems.length > 0)
    project.errors.push({ file, text: lines(problems).join('\n'), exitCode: EXIT.failed });
  else if (project.audience === 'author' || project.lessonNotes)
    project.lessons.push({ file, id: lesson.id, lesson, markdown: opened.text });
  else project.lessons.push({ file, id: lesson.id, ...(await lessonForStudents(lesson, opened.text)) });
}

async function addLecture(project: Project, { name: file, text, openDeck }: LectureSource): Promise<void> {
  const known = new Map([
    ...builtInLessons(),
    ...project.lessons.map(({ id, lesson }) => [id, () => outlineOf(lesson)] as const),
  ]);
  const checked = await checkLecture(text, known, openDeck);
  const { lecture, decks, problems, warnings, exitCode } = checked;
  project.warnings.push(...warnings.map((warning) => problemLine(file, warning)));
  if (problems.length > 0)
    project.errors.push({
      file,
      exitCode,
      text: problems.map((problem) => problemLine(file, problem)).join('\n'),
    });
  if (!lecture) return;
  const { id } = lecture;
  if (isOwn(id) || id === 'link' || project.lectures.some((other) => other.id === id))
    throw new InputError(
      problemLine(file, problemAt(1, 1, `the id "${id}" is taken`, 'set another id in the front matter')),
    );
  if (project.audience === 'author') {
    // Browsers keep a deck under its name, so the name must change with the content.
    const named = withContentNames(lecture, decks);
    const markdown = named === lecture ? text : writeLecture(named);
    project.lectures.push({ file, id, markdown, decks: [...decks.values()] });
  } else if (problems.length === 0)
    await lectureForStudents(lecture, checked, project.pdfNotes).then(
      (copy) => project.lectures.push({ file, id, markdown: copy.text, decks: copy.decks }),
      (error: unknown) =>
        project.errors.push({ file, text: `${file}  ${messageOf(error)}`, exitCode: EXIT.failed }),
    );
}

/** An archive is often a backup, or the one that a lecture was unpacked from, so it is not served. */
async function noteArchive(project: Project, file: string): Promise<void> {
  const found = (await lecturesAmong([file])).get(file);
  if (typeof found !== 'object') return;
  const ids = found.map(({ text }) => parseLecture(text).lecture?.id);
  if (ids.some((id) => !project.lectures.some((other) => other.id === id)))
    project.warnings.push(`${file}  this archive is not served   hint: unpack it to add its lecture`);
}

/** Registers the project's protocols, so it can run only once per process. `onFile` is called before each file. */
export async function compileProject(
  folder: string,
  onFile: (file: string) => void,
  audience?: SiteAudience,
): Promise<Project> {
  const project = emptyProject(audience);
  const files = filesExceptDrafts(folder);
  const texts = files.filter(isLessonFile).map((path) => relative('.', path));
  const lectures = await lecturesAmong(texts);
  const stages = [
    [addSettings, [join(folder, SETTINGS_FILE)].filter(existsSync)],
    [addProtocols, files.filter(isProtocolFile)],
    [addLesson, texts.filter((file) => !lectures.has(file))],
    [
      (to: Project, file: string) => addLecture(to, lectures.get(file)![0] as LectureSource),
      [...lectures.keys()],
    ],
    [noteArchive, files.filter(isArchiveName)],
  ] as const;
  for (const [add, paths] of stages)
    for (const file of paths.map((path) => relative('.', path))) {
      onFile(file);
      try {
        await add(project, file);
      } catch (error) {
        const text = error instanceof InputError ? error.message : `${file}  ${messageOf(error)}`;
        project.errors.push({ file, text, exitCode: EXIT.invalid });
      }
    }
  return project;
}
