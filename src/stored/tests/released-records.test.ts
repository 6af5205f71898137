import { describe, expect, it } from 'vitest';
import { secondOption, type StorageFixture } from '../../../tools/release/browser-storage.ts';
import type { RecordFixture } from '../../../tools/release/fixtures.ts';
import { course, fixture, own, play, releases } from '../../../tools/release/test-support.ts';
import { embeddedLesson } from '../../features/teach/embed/embedded-lesson.ts';
import type { LessonRecord } from '../grades/lesson-record.ts';
import { readSavedSession } from '../../app/presentation/saved-session.ts';
import { textEnclosed } from '../../playback/links/embedded-source.ts';
import { questionsOf } from '../../course/lesson/questions.ts';
import { pickKey } from '../../playback/player/lesson-player.ts';
import { currentQuestion, currentStop } from '../ids/redirects.ts';
import { restoreVotes } from '../progress/restore-presentation.ts';

describe.each(releases)('saved by %s', (release) => {
  const storage = fixture<StorageFixture & { ownRecord: RecordFixture }>(release, 'storage');

  it('the LMS record of a shared lesson opens on another device', async () => {
    const { state, score, step } = storage.ownRecord;
    const view = embeddedLesson(play(own(storage.markdown)));
    view.put((view.read(state) ?? (await view.migrate(state)))!);
    expect([view.score() ?? 0, view.progress().step, view.state().firsts]).toEqual([
      score,
      step,
      (state as LessonRecord).firsts,
    ]);
    expect(view.read(JSON.parse(JSON.stringify(view.state())))).toEqual(view.state());
  });

  it('an exported HTML file gives back its lesson', () => {
    expect(textEnclosed(storage.exportedElement)).toBe(storage.markdown);
  });

  it('a presentation keeps its settings and vote counts', async () => {
    const { presenting } = storage;
    const saved = readSavedSession(
      (JSON.parse(presenting[`parley.hall.${presenting['parley.hall']!}`]!) as { state: unknown }).state,
    )!;
    expect(saved.hall).toMatchObject({ theme: 'night', blackout: 'none' });
    const lesson = course.get(currentStop('raft-log-repair', 'nap')[0])!;
    const question = questionsOf(lesson).find(({ name }) => name === currentQuestion('raft-log-repair/nap'))!;
    const votes = await restoreVotes(saved, lesson);
    expect(votes[pickKey(question, question.block)]!.rounds[0]).toEqual(
      question.prediction.options.map(({ id }) => (id === secondOption(release) ? 3 : 0)),
    );
  });
});
