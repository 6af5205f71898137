/** What the pictures of a stop keep of its events, by default and where the author points. */
import { describe, expect, it } from 'vitest';
import { figureLesson } from '../../../tools/testing/figure-lesson.ts';
import type { Lesson } from '../../course/lesson/lesson.ts';
import { playLesson } from '../../course/lesson/playback/playback.ts';
import { type StopPlace, stopView } from '../../playback/player/stop-view.ts';
import { raft } from '../../protocols/raft/raft.ts';
import type { RunComparison } from '../../simulator/timeline/subject.ts';
import { annotationsOf } from '../../views/shared/arrows/annotations.ts';
import { readLogs } from '../../views/shared/value/entries.ts';
import { networkFigure } from '../../views/figures/network/flight-shape.ts';
import { networkLayout } from '../../views/figures/network/layout.ts';
import { sequenceDisplay } from '../../views/figures/space-time/sequence/display.ts';
import { pictureMarks } from './stop-marks.ts';

function pictureAt(lesson: Lesson, position: StopPlace = { index: 0 }, viewpoint?: string) {
  const { stops, branch, problems } = playLesson(lesson, raft);
  expect(problems).toEqual([]);
  const [stop, view] = [stops[position.index]!, stopView(lesson, stops, position)];
  const marks = pictureMarks(view, stop, stops, [{ protocol: raft, branch }]);
  const { cluster } = branch.moments[0]!.world.setup;
  const figure = { ...networkFigure(raft.viewModel, networkLayout(800, 500, cluster), []), viewpoint };
  const { trails, notes } = annotationsOf(marks, position.isMoving ? stop.from : stop.to, [], figure);
  const words = [...trails.map(({ says }) => says), ...notes.map(({ text }) => text)];
  const source = { moment: branch.moments[stop.to]!, facts: raft.facts, viewModel: raft.viewModel };
  const rows = readLogs(source, marks).deletions.map(({ node, entries }) => ({
    node,
    deleted: entries.map(({ text }) => text),
  }));
  return { view, marks, words, rows };
}

const LOSS = ['write X=1 to S1', 'drop AppendEntries S1->S3', 'settle'];
const QUESTION =
  '~~~predict\nIs S1 up?\n- [x] Yes := S1 is up\n- [ ] No := S1 is down\nWhy: It runs.\n~~~\n\n';

describe('by default', () => {
  it('keeps what was delivered and what was lost', () => {
    expect(pictureAt(figureLesson(LOSS)).words.sort()).toEqual([
      'S1 to S2: AppendEntries X=1 (delivered)',
      'S1 to S3: AppendEntries X=1 (lost)',
      'S2 to S1: ✓ match 1 (delivered)',
    ]);
  });

  it('keeps no heartbeat', () => expect(pictureAt(figureLesson(['beat S1'])).words).toEqual([]));

  it('gives the reason for a refusal, except while a question is open', () => {
    const actions = [...LOSS, 'elect S3'];
    expect(pictureAt(figureLesson(actions)).words).toContain('S2 to S3: ✕ log is behind (delivered)');
    expect(pictureAt(figureLesson(actions, [], QUESTION)).words).toContain('S2 to S3: ✕ denied (delivered)');
  });

  it('keeps a deleted entry', () => {
    const actions = ['write X=1 to S1', 'drop all', 'elect S2', 'write Y=2 to S2', 'settle'];
    expect(pictureAt(figureLesson(actions)).rows).toMatchObject([{ node: 'S1', deleted: ['X=1'] }]);
  });

  it('keeps every entry that a server has deleted at once', () => {
    const writes = ['a', 'b', 'c', 'd'].map((command) => `write ${command} to S1`);
    const actions = [...writes, 'drop all', 'elect S2', 'write Y=2 to S2', 'settle'];
    expect(pictureAt(figureLesson(actions)).rows).toMatchObject([
      { node: 'S1', deleted: ['a', 'b', 'c', 'd'] },
    ]);
  });

  it('shows a node only what it knows', () => {
    expect(pictureAt(figureLesson(LOSS), undefined, 'S3').words).toEqual([]);
  });
});

describe('where the author points', () => {
  const lesson = figureLesson(
    LOSS,
    ['AppendEntries S1 -> S3 "X=1"', 'S3 "behind"', 'caption "One copy is lost."'],
    'More about that.\n=> stop\n\nLife goes on.\n=> crash S2',
  );

  it('shows only that, until something else happens', () => {
    const shown = ['S1 to S3: X=1 (lost)', 'behind', 'One copy is lost.'];
    const pictures = [0, 1, 2].map((index) => pictureAt(lesson, { index }));
    expect(pictures.map(({ words, view }) => [...words, view.caption])).toEqual([shown, shown, ['Step']]);
  });

  it('turns to the node at once, but labels it only when the label is true', () => {
    const { marks, words } = pictureAt(lesson, { index: 0, isMoving: true });
    expect([[...marks.nodes], words]).toEqual([['S3'], []]);
  });

  it('holds back the picture of an answer until it is given, also in a what-if that began before then', () => {
    const asking = figureLesson(LOSS, [], `${QUESTION}=> crash S2\n\n~~~figure\nany 2 of 3\n~~~`);
    const positions = [
      { index: 0 },
      { index: 1, isMoving: true },
      { index: 1, isWhatIf: true, isInterrupted: true },
      { index: 1 },
    ];
    expect(positions.map((at) => pictureAt(asking, at).view.focus)).toEqual([
      undefined,
      undefined,
      undefined,
      'argument',
    ]);
  });

  it('shows the run, and not the sizes that a question asks for, while its stop is replayed', () => {
    const asking = figureLesson(LOSS, ['any 2 of 3'], QUESTION);
    expect(pictureAt(asking, { index: 0, isMoving: true }).marks.argument).toBeUndefined();
  });

  it('draws a timer twice as long on a clock that runs at half speed', () => {
    const lines = [
      'slider 100 50',
      'run release timers then clock of S2 runs at {} percent then beat S1',
      'timer election of S2 S3',
    ];
    const { runsAt } = pictureAt(figureLesson(['stop'], lines)).marks.argument as RunComparison;
    const [usual, slow] = [100, 50].map((value) => {
      const { branch, subject } = runsAt(value)[0]!;
      const { bars } = sequenceDisplay({
        protocol: raft,
        branch,
        subject,
        index: subject.at,
        size: { width: 800, height: 400 },
      });
      return bars.map(({ since, until }) => until - since);
    });
    expect(slow![0]).toBeCloseTo(2 * usual![0]!);
    expect(slow![1]).toBeCloseTo(usual![1]!);
  });
});
