// @vitest-environment dom
/** The page that ends a lesson shows its task, the solution, and any missed question. */
import { expect, it } from 'vitest';
import { lessonsOnFile } from '../../../tools/course/lessons-on-file.ts';
import { all, click, eventually, show, text, texts, withCleanPage } from '../../../tools/testing/dom.ts';
import { openPage } from '../../../tools/testing/pages.tsx';
import { gradedQuestionsOf } from '../../course/lesson/questions.ts';
import { createLessonPlayer } from '../../playback/player/lesson-player.ts';
import { loadLesson } from '../course/load-lesson.ts';
import { MissedQuestion } from '../summary/MissedQuestion.tsx';

withCleanPage();

/** Its first figure runs another protocol. */
const QUICK = 'leaderless-together';

async function showSolution(id: string, page = 'end'): Promise<void> {
  await openPage(`#/${page}/${id}`);
  await eventually(() => expect(text()).toContain('Show me'));
  await click('Show me');
  while (text('.task-bar').includes('Next move')) await click('Next move');
}

for (const { id } of lessonsOnFile()) {
  const options = id === QUICK ? {} : { tags: 'slow' };

  it(`shows the solution of ${id}`, options, async () => {
    await showSolution(id);
    expect(all('.task-bar[data-state=solved]')).toHaveLength(1);
  });

  it(`shows the missed questions of ${id}`, options, async () => {
    const { lesson, protocol, beside } = (await loadLesson({ page: 'end', lesson: id }))!.loaded;
    const lessonPlayer = createLessonPlayer(lesson, protocol, beside);
    const questions = gradedQuestionsOf(lesson);
    await show(
      <>
        {questions.map((question) => (
          <MissedQuestion
            key={question.name}
            {...{ lessonPlayer, question }}
            picked={[question.prediction.options.findIndex(({ right }) => !right)]}
          />
        ))}
      </>,
    );
    expect(all('.missed')).toHaveLength(questions.length);
    lessonPlayer.close();
  });
}

it('draws the chain along which three traitors passed their order', async () => {
  await showSolution('three-conspirators', 'puzzles');
  expect(texts('.trail-label')).toEqual(['RETREAT:C:L1', 'RETREAT:C:L1:L2']);
});

it('draws no vote across a later cut', async () => {
  await showSolution('raft-one-leader');
  expect(all('.trail')).toHaveLength(2);
});

it('draws no message of a leader that has since been deposed', async () => {
  await showSolution('lose-a-majority', 'puzzles');
  expect(text('.figure-main')).toContain('deleted');
  expect(text('.figure-main')).not.toContain('AppendEntries 2–4');
});
