import { expect, it } from 'vitest';
import { lessonsOnFile } from '../course/lessons-on-file.ts';
import { changedLessons, mostSeenLessons, sampledLessons, slowUnitTests, unitInputs } from './affected.ts';
import { affectedBrowserTests } from './affected-browser-tests.ts';
import { changedStages } from './stages.ts';

const change = (...files: string[]) => ({ files, turn: 0 });
const fileOf = (id: string) => lessonsOnFile().find((lesson) => lesson.id === id)!.file;
const stagesAfter = (file: string) =>
  changedStages({ folder: '.', port: 1 }, change(file)).map(({ name }) => name);

it.each([
  [fileOf('raft-log-repair'), 'tools/course/main-path.test.ts'],
  [fileOf('raft-log-repair'), 'src/stored/tests/released-steps.test.ts'],
  ['src/protocols/raft/scenes/new.txt', 'src/protocols/scenes.test.ts'],
  ['src/views/ui/tokens.css', 'src/views/ui/tokens.test.ts'],
  ['.github/workflows/test.yml', 'tools/release/workflows.test.ts'],
])('a change to %s selects %s, which does not import it', (file, test) => {
  expect(unitInputs(change(file))).toContain(test);
});

it('runs only the stages that a change can affect', () => {
  expect(stagesAfter('LICENSE')).toEqual(['types', 'lint', 'format']);
  expect(stagesAfter(fileOf('raft-log-repair'))).toEqual(
    expect.arrayContaining(['lessons', 'records', 'affected tests', 'layout']),
  );
  expect(stagesAfter('src/views/figures/camp/view.css')).toContain('layout');
  expect(stagesAfter('src/node/command.ts')).not.toContain('layout');
});

it('lays out a lesson whose file or figures have changed', () => {
  const changes = change('records/figures/vr-primary.txt', fileOf('shuttle'), 'lessons/raft/deleted.md');
  expect(changedLessons(changes)).toEqual([fileOf('vr-primary'), fileOf('shuttle')]);
  expect(sampledLessons(changes, 6, 4)).toEqual(expect.arrayContaining([...changedLessons(changes)]));
});

it('lays out the most seen lessons in every turn, and each other one within twenty', () => {
  const turns = Array.from({ length: 20 }, (_, turn) => sampledLessons({ files: [], turn }, 6, 4));
  expect(mostSeenLessons()).toHaveLength(4);
  for (const lessons of turns) {
    expect(lessons).toEqual(expect.arrayContaining([...mostSeenLessons()]));
    expect(lessons.length).toBeLessThanOrEqual(8);
  }
  expect(new Set(turns.flat())).toEqual(new Set(lessonsOnFile().map(({ file }) => file)));
});

it('prefers a slow test that has changed', () => {
  const test = 'tools/course/check-lessons.test.ts';
  expect(slowUnitTests(change(test), 4)[0]).toBe(test);
});

it('finds browser tests by the labels and classes that they share with a file', () => {
  const filesFor = (file: string) => affectedBrowserTests(change(file)).map((place) => place.split(':')[0]);
  expect(filesFor('src/app/workbench/network-scales.ts')).toContain('e2e/lab-controls.spec.ts');
  expect(filesFor('src/app/summary/review-order.ts')).toEqual([]);
  expect(new Set(filesFor('e2e/glide.spec.ts'))).toEqual(new Set(['e2e/glide.spec.ts']));
});
