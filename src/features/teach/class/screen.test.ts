import * as v from 'valibot';
import { lessons } from 'virtual:lessons';
import { expect, it } from 'vitest';
import { runsBeside } from '../../../playback/player/figure-runs.ts';
import { CLASS_LIMITS } from './logic/limits.ts';
import { requestSchemas } from './logic/messages.ts';
import { readTrace } from './logic/trace.ts';
import { latest } from '../../../simulator/drivers/run.ts';
import { fingerprint } from '../../../engine/fingerprint.ts';
import { plain, textsIn } from '../../../course/lesson/lesson.ts';
import { usualPicture } from '../../../course/lesson/picture.ts';
import { createLessonPlayer } from '../../../playback/player/lesson-player.ts';
import { allProtocols, protocolCalled } from '../../../protocols/index.ts';
import { demosOnFile } from '../../../../tools/demos/demos-on-file.ts';
import { createPlayer } from '../../../playback/player/player.ts';
import type { Branch } from '../../../simulator/timeline/timeline.ts';
import { type Marks, NO_MARKS } from '../../../views/shared/subject/marks.ts';
import { runMarks } from '../../../views/shared/subject/run-marks.ts';
import { liveStopView } from '../../../app/stop/live-stop-view.ts';
import { besideMarks } from '../../../app/workbench/figure-view.ts';
import { currentPoll, screenOf } from './screen.ts';
import { receivedView } from './sent-figure.ts';
import { readMarks } from './sent-marks.ts';

const protocols = await allProtocols();

it.each(Object.keys(lessons))(
  'phones get every stop of %s, without notes or early answers',
  { tags: 'slow' },
  async (id) => {
    const { lesson } = await lessons[id]!.load();
    const lessonPlayer = createLessonPlayer(
      lesson,
      protocols[lesson.protocol]!,
      lesson.beside && { protocol: protocols[lesson.beside.protocol]! },
    );
    const polls = new Set<string>();
    for (const [stopIndex, { step, asks, answers }] of lessonPlayer.playback.stops.entries()) {
      lessonPlayer.go(stopIndex);
      const screen = screenOf(lessonPlayer, currentPoll(lessonPlayer, {}, { revealed: [] }, {})?.poll);
      v.parse(requestSchemas.publish.entries.screen, screen);
      expect(Buffer.byteLength(JSON.stringify(screen))).toBeLessThan(CLASS_LIMITS.messageBytes / 2);
      expect(screen.poll !== undefined && !screen.poll.closed).toBe(asks !== undefined);
      expect(screen.poll?.closed?.answer !== undefined).toBe(asks === undefined && answers.length > 0);
      if (asks !== undefined) polls.add(screen.poll!.id);
      const notes = lesson.steps[step]!.blocks.flatMap((block) =>
        block.kind === 'note' && block.note !== 'key' ? textsIn(block.prose).map(plain) : [],
      );
      expect(
        textsIn(screen.text)
          .map(plain)
          .filter((text) => notes.includes(text)),
      ).toEqual([]);
      const comparison = lessonPlayer.comparison();
      const moments = comparison
        ? runsBeside(comparison, 0).map(({ branch, to }) => branch.moments[to])
        : [lessonPlayer.player.moment(), lessonPlayer.beside?.moment()];
      for (const [i, { trace }] of screen.figures.entries()) {
        const [replayed, shown] = [latest(await readTrace(trace, protocolCalled)), moments[i]!].map(
          ({ index, world }) => [index, world.now, fingerprint(world)],
        );
        expect(replayed).toEqual(shown);
      }
    }
    expect(polls.size).toBe(lessonPlayer.playback.stops.filter(({ asks }) => asks !== undefined).length);
    lessonPlayer.player.close();
  },
);

/** What a picture points at, without the objects of one particular run. */
const pointedAt = ({ subject, argument, seen }: Marks) => [
  argument,
  seen,
  subject && {
    ...subject,
    messages: subject.messages.map(({ message, sent, label }) => [message.id, sent.index, label]),
    deletions: subject.deletions.map(({ before, ...rest }) => ({ ...rest, node: before.id })),
  },
];

it.each(demosOnFile())(
  'phones show the projector’s words and marks at every stop of $id',
  async ({ lesson }) => {
    const lessonPlayer = createLessonPlayer(
      lesson,
      protocols[lesson.protocol]!,
      lesson.beside && { protocol: protocols[lesson.beside.protocol]! },
    );
    for (const stopIndex of lessonPlayer.playback.stops.keys()) {
      lessonPlayer.go(stopIndex);
      const {
        headline,
        challenge,
        marks,
        focus = usualPicture(lessonPlayer.player.protocol.viewModel, lessonPlayer.player.moment().world),
      } = liveStopView(lessonPlayer, { isProjected: true });
      const { text, figures } = screenOf(lessonPlayer, undefined);
      expect(textsIn(text).map(plain)).toEqual([
        plain(headline!),
        ...(challenge ? [`Challenge: ${plain(challenge.text)}`, plain(challenge.more)] : []),
      ]);
      const comparison = lessonPlayer.comparison();
      const projected = comparison
        ? runsBeside(comparison, 0).map((run) => runMarks(run, false, focus === 'sequence'))
        : [marks, besideMarks(marks)].slice(0, figures.length);
      const received = [];
      for (const figure of figures) {
        const run = await readTrace(figure.trace, protocolCalled);
        received.push(receivedView(figure, createPlayer(run, latest(run).index)));
      }
      expect(received[0]!.player.protocol.viewModel.hidden).toEqual(
        lessonPlayer.player.protocol.viewModel.hidden,
      );
      expect(received.map((view) => view.focus)).toEqual(projected.map(() => focus));
      expect(
        received.map((view) => pointedAt(view.marks!)),
        `stop ${stopIndex}`,
      ).toEqual(projected.map(pointedAt));
    }
    lessonPlayer.player.close();
  },
);

it.each([undefined, 'text', { nodes: [], texts: [], subject: { at: 1e8 } }])(
  'draws the run alone if its marks are %j',
  (data) => {
    expect(readMarks(data, { moments: [] } as unknown as Branch)).toBe(NO_MARKS);
  },
);

it.each(['', '!', btoa('not deflated')])('rejects the trace %j', async (trace) => {
  await expect(readTrace(trace, protocolCalled)).rejects.toBeInstanceOf(Error);
});
