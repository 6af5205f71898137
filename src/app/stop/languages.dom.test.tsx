// @vitest-environment dom
/** A lesson in another language is shown as its author wrote it. */
import { expect, it, onTestFinished } from 'vitest';
import { show, texts, withCleanPage } from '../../../tools/testing/dom.ts';
import { answerAt, sampleLesson, samplePlayer } from '../../../tools/testing/sample-lesson.ts';
import { fileStemFrom } from '../../course/lesson/ids/id.ts';
import { plain, plainProse } from '../../course/lesson/lesson.ts';
import { parseLesson } from '../../course/lesson/parser/parse.ts';
import { questionsOf } from '../../course/lesson/questions.ts';
import { textWidth } from '../../views/shared/drawing/text-width.ts';
import { nodesIn } from '../../views/shared/subject/marks.ts';
import { ArticleBlock } from '../../features/reference/article/ArticleBlock.tsx';
import { MissedQuestion } from '../summary/MissedQuestion.tsx';
import { liveStopView } from './live-stop-view.ts';
import { Question } from './Question.tsx';
import { StopAnnouncer } from './StopAnnouncer.tsx';

withCleanPage();

it.each([
  ['de', 'zwei von drei Stimmen genügen', ''],
  ['zh', '三票中有两票就够了。', ''],
  ['en', '三票中有两票就够了', ''],
  ['en', 'two votes suffice', '.'],
  ['en', 'it said “no.”', ''],
])('sets feedback apart from its label, with lang: %s and %j', async (lang, because, period) => {
  const lesson = sampleLesson(
    `---\nlang: ${lang}\n---\n\n## Q\n\n~~~predict\nS2?\n- [ ] 1\n  because ${because}\n- [x] 2\nWhy: 2.\n~~~`,
  );
  const lessonPlayer = samplePlayer(lesson);
  onTestFinished(() => lessonPlayer.player.close());
  answerAt(lessonPlayer, 0, '1');
  const asked = questionsOf(lesson)[0]!;
  await show(
    <>
      <Question
        question={liveStopView(lessonPlayer).revealed[0]!.question!}
        lessonPlayer={lessonPlayer}
        isNow
      />
      <ArticleBlock block={asked.prediction} lang={lang} />
      <MissedQuestion lessonPlayer={lessonPlayer} question={asked} picked={[0]} />
      <StopAnnouncer lessonPlayer={lessonPlayer} startsSilent />
    </>,
  );
  const remark = because + period;
  expect(texts('.option-because, .article-question .mute, .missed-because')).toEqual([
    `Why not: ${remark}`,
    `Why not: ${remark}`,
    `Why not: ${remark}`,
  ]);
  expect(texts(`p > b[lang=en] + [lang=${lang}]`)).toEqual([remark, remark, remark]);
  expect(texts('[data-testid=spoken] [lang=en]')).toEqual([
    'Not quite.',
    'Option 1 is incorrect:',
    'Answer:',
  ]);
});

it.each([
  ['需要**多数派（majority）**同意', '需要多数派（majority）同意'],
  ['これは~~「古い」~~ログ', 'これは「古い」ログ'],
  ['发送\n心跳', '发送心跳'],
  ['发送  \n心跳', '发送心跳'],
  ['**发送**\n*心跳*\n[[term|任期]]', '发送心跳任期'],
  ['崩溃。\nS2 当选', '崩溃。S2 当选'],
  ['发送\nAppendEntries', '发送 AppendEntries'],
  ['리더를\n선출', '리더를 선출'],
  ['„zwei“\n**Stimmen**', '„zwei“ Stimmen'],
])('reads %j alike in a paragraph, a question and its explanation', (written, shown) => {
  const lesson = sampleLesson(
    `## Q\n\n${written}\n\n~~~predict\n${written}\n- [ ] 1\n- [x] 2\nWhy：${written}\n~~~`,
  );
  const { question, why } = questionsOf(lesson)[0]!.prediction;
  const prose = lesson.steps[0]!.blocks.flatMap((block) => (block.kind === 'prose' ? block.prose : []));
  expect([plainProse(prose), plain(question), plain(why)]).toEqual([shown, shown, shown]);
});

it('finds node names in Chinese text, and leaves room for its characters', () => {
  expect(nodesIn('S2和S3构成多数派', ['S1', 'S2', 'S3'])).toEqual(['S2', 'S3']);
  expect(textWidth('多数派', 'sans', 10)).toBeCloseTo(30);
});

it('names a file after the whole title, and says that an id cannot hold it', () => {
  expect(['Raft 的选举？', 'Führungswahl'].map(fileStemFrom)).toEqual(['raft-的选举', 'fuhrungswahl']);
  expect(JSON.stringify(parseLesson('# Raft 的选举\n\n## 崩溃\n\n崩溃。'))).toContain(
    'only the Latin letters',
  );
});

it('keeps the ids that 1.0.0 gave to a question whose emphasis it could not read', () => {
  const lesson = sampleLesson(
    '## Q\n\n~~~predict\n**多数派（majority）**同意\n吗？\n- [ ] **能。**对\n- [x] 不~~（能）~~对\nWhy:对\n~~~',
  );
  const { id, options } = questionsOf(lesson)[0]!.prediction;
  expect([id, ...options.map((option) => option.id)]).toEqual(['2lk22', '56xm9', 'j2bg1']);
});
