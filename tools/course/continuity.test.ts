/** From one press to the next, a lesson keeps its picture, its messages and the marks that the reader has seen. */
import { course as plan } from 'virtual:course';
import { describe, expect, it } from 'vitest';
import { withLeftOut } from '../../src/app/workbench/left-out-messages.ts';
import { stopMarks } from '../../src/app/stop/stop-marks.ts';
import { corePath, lessonsOnPath } from '../../src/course/lesson/course/order.ts';
import { type Lesson, mainSteps, plain, plainProse, quotedIn } from '../../src/course/lesson/lesson.ts';
import { type LessonStop, stopOutlinesOf } from '../../src/course/lesson/stops.ts';
import { drawsLogs } from '../../src/engine/view-model-parts.ts';
import { logsDisplay } from '../../src/views/figures/network/logs/display.ts';
import { stopView } from '../../src/playback/player/stop-view.ts';
import { annotationsOf } from '../../src/views/shared/arrows/annotations.ts';
import { type FlightFigure, flightsOf } from '../../src/views/figures/network/flights.ts';
import type { Marks } from '../../src/views/shared/subject/marks.ts';
import { cellAt, readLogs } from '../../src/views/shared/value/entries.ts';
import { course, play } from '../release/test-support.ts';

const core = lessonsOnPath(corePath(plan)).map((id) => course.get(id)!);

/** Several runs at once, a table and a row of quorums are each a kind of their own. */
function kindsOf(lesson: Lesson) {
  const stops = mainSteps(lesson).flatMap((step, index) => stopOutlinesOf(step, index));
  return stops.map((_, index) => {
    const { focus = 'network', figure, step, challenge } = stopView(lesson, stops, { index });
    if (focus === 'argument')
      return figure?.lines.some(({ text }) => text.startsWith('|')) ? 'table' : 'quorums';
    const runs = figure?.form === 'runs' ? figure.lines.filter(({ text }) => /^run\s/.test(text)).length : 1;
    const isPair = lesson.beside && !step.hidesBeside && !challenge && figure?.form !== 'runs';
    return `${focus} ×${isPair ? 2 : Math.max(1, runs)}`;
  });
}

it('changes the kind of picture at few presses of the main path, which does not grow', () => {
  const kinds = core.map(kindsOf);
  const presses = kinds.flatMap((own) => own.slice(1).map((kind, i) => kind !== own[i]));
  expect(presses.length).toBeLessThanOrEqual(416);
  expect(presses.filter(Boolean).length).toBeLessThanOrEqual(55);
});

describe.each([...course.values()])('$id', (lesson) => {
  const lessonPlayer = play(lesson);
  const { stops, branch } = lessonPlayer.playback;
  const { viewModel, facts } = lessonPlayer.protocol;
  const viewAt = (index: number, isMoving = false) => stopView(lesson, stops, { index, isMoving });
  const marksAt = (index: number, isMoving = false) =>
    withLeftOut(stopMarks(viewAt(index, isMoving), lessonPlayer, index), lessonPlayer);
  /** The presses that go on in the same picture of the lesson's own run. */
  const continued = [...stops.keys()]
    .slice(1)
    .filter(
      (index) =>
        [viewAt(index - 1), viewAt(index)].every(
          ({ focus, figure, challenge }) => focus !== 'argument' && figure?.form !== 'runs' && !challenge,
        ) && stops[index]!.from === stops[index - 1]!.to,
    );

  it('starts each animation with the messages on which the picture had rested', () => {
    const figure: FlightFigure = {
      ...{ viewModel, room: 100, allToAllRoom: 100 },
      centerOf: () => ({ x: 0, y: 0 }),
      linkOf: () => [
        { x: 0, y: 0 },
        { x: 300, y: 0 },
      ],
      lossOf: () => 0.5,
      labelsOf: ({ label }) => [{ text: label }],
    };
    const drawn = (marks: Marks, now: number) =>
      annotationsOf(marks, now, flightsOf(branch.moments[now]!.world, figure), figure)
        .tokens.filter(({ isIrrelevant }) => !isIrrelevant)
        .map(({ id }) => id);
    const starts = continued.map((index) => drawn(marksAt(index, true), stops[index]!.from));
    expect(starts).toEqual(continued.map((index) => drawn(marksAt(index - 1), stops[index]!.from)));
  });

  it('draws on a phone every entry that a stop’s text names', () => {
    const missing = stops.flatMap((stop, index) => {
      const { focus, figure, challenge, step, text, question } = viewAt(index);
      const moment = branch.moments[stop.to]!;
      if (focus !== 'logs' || figure?.form === 'runs' || challenge || !drawsLogs(viewModel, moment.world))
        return [];
      const asked = question?.state === 'open' ? [plain(question.prediction.question)] : [];
      const words = [...text.map(({ prose }) => plainProse(prose)), ...asked].join(' ');
      const { rows, reading, columns } = logsDisplay({
        ...{ moment, branch, facts, viewModel },
        marks: marksAt(index),
        size: { width: 390, height: 280 },
      });
      // A Byzantine server's row shows what it claims instead.
      const logs = [...reading.logs].flatMap(([id, log]) => (id in moment.world.byzantine ? [] : log));
      const isStored = (at: number): boolean => logs.some((log) => cellAt(log, at));
      const stored = logs.flatMap((log) =>
        Array.from({ length: log.last }, (_, i) => cellAt(log, i + 1)?.text),
      );
      const drawn = rows.flatMap(({ slots }) => slots.flatMap(({ cells }) => cells.map((cell) => cell.text)));
      const commands = text
        .flatMap(({ prose }) => quotedIn(prose))
        .filter((one) => stored.includes(one) && !drawn.includes(one));
      const indexes = [
        ...words.matchAll(/\b(?:entry|entries|index|slot|op-number) (\d+)(?: (?:and|to) (\d+))?/gi),
      ]
        .flatMap(([, first, second]) => [Number(first), Number(second ?? first)])
        .filter((at) => isStored(at) && !columns.some(({ first, last }) => first === at && last === at));
      return [...commands, ...indexes].map((one) => `${step.id}, stop ${stop.stopNumber}: ${one}`);
    });
    expect([...new Set(missing)]).toEqual([]);
  });

  it('takes no committed entry out of the picture for a question', () => {
    const committed = (index: number) => {
      const { decided, last } = readLogs(
        { moment: branch.moments[stops[index]!.to]!, branch, facts, viewModel },
        marksAt(index),
      );
      return Array.from({ length: last }, (_, i) => i + 1).filter((at) => decided?.at(at));
    };
    const isReset = ({ from, to }: LessonStop) =>
      branch.moments.slice(from + 1, to + 1).some(({ action }) => action?.kind === 'again');
    const asking = continued.filter((index) => stops[index]!.asks !== undefined && !isReset(stops[index]!));
    expect(
      asking.filter((index) => committed(index - 1).some((at) => !committed(index).includes(at))),
    ).toEqual([]);
  });
});

it('opens the first lesson on the ring, and changes to the logs once, for its first command', () => {
  const kinds = kindsOf(course.get('five-servers')!);
  expect(kinds.filter((kind, i) => kind !== kinds[i - 1])).toEqual(['network ×1', 'logs ×1']);
});

it('leaves the heartbeats of the crashed leader out of the first lesson, and keeps the commit during the next question', () => {
  const lessonPlayer = play(course.get('five-servers')!);
  const { lesson, playback, protocol } = lessonPlayer;
  const marksAt = (index: number) =>
    withLeftOut(stopMarks(stopView(lesson, playback.stops, { index }), lessonPlayer, index), lessonPlayer);
  const { inFlight } = playback.branch.moments[playback.stops[0]!.to]!.world;
  expect(inFlight.map((message) => marksAt(1).isLeftOut!(message))).toEqual([true, true, true, true]);
  const index = playback.stops.findIndex(({ step, asks }) => lesson.steps[step]!.id === 'promise' && asks);
  const source = {
    moment: playback.branch.moments[playback.stops[index]!.to]!,
    branch: playback.branch,
    ...protocol,
  };
  expect(readLogs(source, marksAt(index)).decided?.at(1)?.text).toBe('X=5');
  expect(readLogs(source, { ...marksAt(index), seen: undefined }).decided).toBeUndefined();
});
