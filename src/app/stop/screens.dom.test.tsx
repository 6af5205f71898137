// @vitest-environment dom
/** The screens agree about what a stop shows. */
import { expect, it, onTestFinished } from 'vitest';
import { show, texts, withCleanPage } from '../../../tools/testing/dom.ts';
import { SAMPLE_LESSON, sampleLesson, STOPS } from '../../../tools/testing/sample-lesson.ts';
import { createLessonPlayer, type LessonPlayer } from '../../playback/player/lesson-player.ts';
import { raft } from '../../protocols/raft/raft.ts';
import { screenOf } from '../../features/teach/class/screen.ts';
import { loadWithFigure } from '../course/loaded-lesson.ts';
import { createPresentation } from '../presentation/presentation.ts';
import { projectedPicture, showNextPicture } from '../presentation/projected-picture.ts';
import { picturesOf } from '../../features/reference/article/figure-pictures.ts';
import { Figure } from '../workbench/Figure.tsx';
import { askWhy } from '../workbench/shown-explanation.ts';
import { liveStopView } from './live-stop-view.ts';

withCleanPage();

function open(source: string, stop: number): LessonPlayer {
  const lesson = sampleLesson(source);
  const lessonPlayer = createLessonPlayer(lesson, raft, lesson.beside && { protocol: raft });
  onTestFinished(() => lessonPlayer.player.close());
  lessonPlayer.go(stop);
  return lessonPlayer;
}

it.each([
  ['protocol: raft, titles: [Safe, Unsafe]', '', ['Safe', 'Unsafe']],
  ['protocol: raft', '', ['Raft', 'Raft, weakened']],
  ['protocol: raft', '{beside=no}', []],
])(
  'titles the runs alike on the page, on phones and in the article: %s %s',
  async (beside, attributes, titles) => {
    await loadWithFigure('raft');
    const lessonPlayer = open(
      `---\nbeside: { ${beside} }\n---\n\n## Step ${attributes}\n\nText.\n=> beside: switch off SW-VOTE1\n`,
      0,
    );
    const { lesson, playback, player } = lessonPlayer;
    await show(<Figure view={liveStopView(lessonPlayer)} />);
    expect(texts('.figure-title')).toEqual(titles);
    expect(screenOf(lessonPlayer, undefined).figures.flatMap(({ title }) => title ?? [])).toEqual(titles);
    const { pictures } = picturesOf(
      { lesson, stops: playback.stops, runs: [player.run(), playback.beside!] },
      0,
      '',
    );
    expect(pictures.flatMap(({ title }) => title?.replace(/^(Left|Right): /, '') ?? [])).toEqual(titles);
  },
);

it('hides hints on the phones for as long as the projector does', () => {
  const lessonPlayer = open(SAMPLE_LESSON, STOPS.answersOne);
  const hidesHints = () => screenOf(lessonPlayer, undefined).figures[0]!.hidesHints;
  expect(hidesHints()).toBe(false);
  lessonPlayer.player.open({ ...lessonPlayer.player.position(), mode: 'animating' });
  expect(hidesHints()).toBe(true);
});

it('keeps the logs in a what-if and leaves them for an answer, on the phones too, and lets the presenter choose another picture', () => {
  const lessonPlayer = open(SAMPLE_LESSON.replace('#election', '#election focus=logs'), STOPS.settled);
  const presentation = createPresentation();
  const projected = () => projectedPicture(liveStopView(lessonPlayer), presentation.getState().picture);
  const sent = () => screenOf(lessonPlayer, undefined).figures[0]!.focus ?? 'network';
  expect([projected(), sent()]).toEqual(['logs', 'logs']);
  lessonPlayer.player.act({ kind: 'crash', node: 'S3' });
  expect([projected(), sent()]).toEqual(['logs', 'logs']);
  askWhy(lessonPlayer.player, 'role.S1');
  expect([projected(), sent()]).toEqual(['network', 'network']);
  showNextPicture(lessonPlayer, presentation);
  expect(projected()).toBe('sequence');
});
