/** The reader's moves, and the runs of a figure, in a lesson player. */
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { lessonsOnFile } from '../../../tools/course/lessons-on-file.ts';
import { addressOf, type LessonRoute, openLesson } from '../../stored/links/open-lesson.ts';
import { liveStopView } from '../../app/stop/live-stop-view.ts';
import { narratedMoves } from '../../app/stop/narrated-moves.ts';
import { askWhy, closeAnswer } from '../../app/workbench/shown-explanation.ts';
import { type Lesson, plainProse } from '../../course/lesson/lesson.ts';
import { printedSteps } from '../../course/lesson/printed.ts';
import { checkLesson, readLesson } from '../../course/lesson/read.ts';
import { linksBetween } from '../../engine/action.ts';
import { fingerprintOf } from '../../engine/fingerprint.ts';
import { allProtocols } from '../../protocols/index.ts';
import { lastShared } from '../../simulator/timeline/timeline.ts';
import { readRoute } from '../links/route.ts';
import { numberedRun } from './figure-runs.ts';
import { createLessonPlayer, type LessonPlayer } from './lesson-player.ts';
import { restoreLessonState, saveLessonState } from './lesson-state.ts';
import { currentPosition, currentStopView, previewStop } from './stop-view.ts';
import { isOnScript } from '../../../tools/testing/players.ts';

const protocols = await allProtocols();

// No frames are delivered, so animations end only by being skipped.
beforeEach(() => {
  vi.stubGlobal('requestAnimationFrame', () => 0);
  vi.stubGlobal('cancelAnimationFrame', () => undefined);
});

const partsOf = (lesson: Lesson) =>
  [
    lesson,
    protocols[lesson.protocol]!,
    lesson.beside && { protocol: protocols[lesson.beside.protocol]! },
  ] as const;
const open = (lesson: Lesson) => createLessonPlayer(...partsOf(lesson));
const read = (
  body: string,
  front = '',
): Promise<{ lesson?: Lesson; problems?: readonly { message: string }[] }> =>
  readLesson(`---\nprotocol: raft\n${front}---\n\n## Step\n\n${body}\n`);
async function play(body: string, front = '') {
  const player = open((await read(body, front)).lesson!);
  player.replayStop();
  return player;
}
function mirrored(source: LessonPlayer) {
  const copy = open(source.lesson);
  restoreLessonState(copy, saveLessonState(source));
  return copy;
}

describe('an invited move', () => {
  const CRASH = 'S1 leads.\n=> elect S1\n=> your move: Crash the cluster’s #1.\n=> crash S1\n=> elect S2';
  const QUESTION = '```predict\nIs S1 down?\n- [x] Yes := S1 is down\n- [ ] No := S1 is up\n```';

  it('is not skipped, and keeps the author’s sentence', async () => {
    const lesson = await play(CRASH);
    lesson.next();
    expect(lesson.store.getState()).toMatchObject({
      mode: 'awaiting-move',
      invitation: { sentence: 'Crash the cluster’s #1.' },
    });
    expect(lesson.player.moment().world.nodes[0]!.up).toBe(true);
  });

  it('hides hints only if a question follows it', async () => {
    const [asking, telling] = [await play(`${CRASH}\n\n${QUESTION}`), await play(CRASH)];
    expect([asking, telling].map((one) => liveStopView(one).marks.hidesHints)).toEqual([true, false]);
  });

  it('changes neither the script nor an id', async () => {
    const [invited, told] = [await read(CRASH), await read(CRASH.replace(/=> your.*\n/, ''))];
    expect(invited.lesson!.script).toMatch(/\w/);
    expect(invited.lesson!.script).toBe(told.lesson!.script);
  });

  it.each(['⇒ Your move: “Crash it.”\n⇒ crash S1', '=> your move: Crash\nit. => crash S1'])(
    'is read from %j',
    async (lines) => {
      expect((await play(`S1 runs. ${lines}`)).store.getState().invitation?.sentence).toBe('Crash it.');
    },
  );

  it('is offered again after a what-if, which keeps the answer hidden', async () => {
    const lesson = await play(`Look.\n\n${QUESTION}\n=> your move\n=> crash S1`);
    lesson.next();
    lesson.player.act({ kind: 'crash', node: 'S2' });
    expect(currentStopView(lesson)).toMatchObject({ isWhatIf: true, question: { state: 'pending' } });
    expect(previewStop(lesson.lesson, lesson.playback.stops, 0, currentPosition(lesson))).toBe(0);
    lesson.endWhatIf();
    expect([isOnScript(lesson), lesson.store.getState().mode]).toEqual([true, 'awaiting-move']);
  });

  it('is still to come after a pause, also in a second window', async () => {
    const source = await play(`${CRASH}\n\nIt is gone.`);
    source.toggle();
    for (const lesson of [mirrored(source), source]) {
      expect([currentStopView(lesson).text.length, lesson.player.store.getState().playing]).toEqual([
        1,
        false,
      ]);
      lesson.next();
      expect(lesson.store.getState().mode).toBe('awaiting-move');
    }
  });

  it('outlasts a question about an earlier moment, but not a step past it', async () => {
    const lesson = await play(CRASH);
    lesson.next();
    askWhy(lesson.player, 'event.2');
    closeAnswer(lesson.player);
    expect(lesson.store.getState().mode).toBe('awaiting-move');
    lesson.player.stepEvent(1);
    expect(lesson.store.getState()).toMatchObject({ mode: 'animating', invitation: undefined });
  });

  it('is reached again from before its stop', async () => {
    const lesson = await play('S1 leads.\n=> elect S1\n\nNow.\n=> your move\n=> crash S1');
    lesson.go(1, true);
    lesson.player.stepEvent(-1);
    expect(mirrored(lesson).store.getState()).toEqual(lesson.store.getState());
    lesson.next();
    expect(lesson.player.moment().index).toBe(lesson.store.getState().invitation!.from);
  });

  it('takes no answer to the question that follows it', async () => {
    const lesson = await play(`${CRASH}\n\n${QUESTION}`);
    lesson.next();
    lesson.pick(0);
    lesson.player.act({ kind: 'crash', node: 'S3' });
    lesson.pick(0);
    expect(lesson.store.getState().picks).toEqual({});
  });

  it.each([
    [['S3', 'S4', 'S5'], ['S2', 'S1'], true],
    [['S1'], ['S2', 'S3', 'S4', 'S5'], false],
  ])('takes %j | %j for its partition: %s', async (left, right, isTaken) => {
    const lesson = await play('Five.\n=> your move\n=> partition S1 S2 | S3 S4 S5');
    lesson.player.act({ kind: 'cut', links: linksBetween(left, right) });
    expect(isOnScript(lesson)).toBe(isTaken);
  });

  it('holds back the second run too', async () => {
    const lesson = await play('Two.\n=> your move\n=> both: crash S1', 'beside:\n  protocol: raft\n');
    const areUp = () => [lesson.player, lesson.beside!].map((one) => one.moment().world.nodes[0]!.up);
    expect(areUp()).toEqual([true, true]);
    lesson.next();
    expect(areUp()).toEqual([false, false]);
  });

  it.each([
    [CRASH, ['S1 leads.', expect.stringMatching(/^S1 crashes/)]],
    [`${CRASH}\n\nIt is gone.`, ['S1 leads.', 'It is gone.']],
  ])('is narrated once in print (%#)', async (body, passages) => {
    const { lesson, playback, player } = await play(body);
    const parts = printedSteps(lesson, narratedMoves(lesson, playback.stops, player.run())).flat();
    expect(parts.flatMap((part) => (part.kind === 'prose' ? plainProse(part.prose) : []))).toEqual(passages);
  });

  it.each([
    ['Text.\n=> your move', 'has no action'],
    [`Text.\n=> your move: ${'x'.repeat(101)}\n=> crash S1`, 'the limit is 100'],
    ['Text.\n=> your move\n=> reset', 'cannot make this move'],
    ['=> your move\n=> crash S1\n\nText.', 'before the step opens'],
  ])('is refused in %j', async (body, message) => {
    const { lesson, problems } = await read(body);
    expect(
      (problems?.[0] ?? checkLesson(lesson!, protocols.raft!, undefined).problems[0])?.message,
    ).toContain(message);
  });
});

it('plays the runs of a figure, and puts a table of words beside them', async () => {
  const lesson = await play(
    'Two runs.\n=> stop\n\n```figure\nrun crash S1 "A"\nrun elect S1 "B"\n```\n\nCompare.\n=> stop\n\n```figure\n| a | b |\n| c | d |\n```',
  );
  expect([lesson.figureRun()?.title, lesson.player.store.getState().playing]).toEqual(['B', true]);
  lesson.next();
  lesson.next();
  expect(currentStopView(lesson)).toMatchObject({
    isMoving: false,
    figure: { form: 'runs' },
    table: { form: 'words' },
  });
  expect(currentStopView(lesson, { isPrinted: true })).toMatchObject({ focus: 'argument', table: undefined });
});

it('draws no quorum beside a question about a table, until it is answered', async () => {
  const lesson = await play(
    'S1 wins.\n=> elect S1\n\n```figure\n| a | b |\n| c | d |\n```\n\n```predict\nWhy?\n- [x] A\n- [ ] B\nWhy: A.\n```',
  );
  const isHiddenAt = (stop: number) => {
    lesson.go(stop);
    return liveStopView(lesson).marks.hidesQuorums;
  };
  expect([0, 1].map(isHiddenAt)).toEqual([true, false]);
});

it('gives the whole figure to a table that asks for it', async () => {
  const lesson = await play('Suppose.\n\n```figure focus=table\n| a | b |\n| c | d |\n```');
  expect(currentStopView(lesson)).toMatchObject({ focus: 'argument', table: undefined });
});

it('counts the members of a set from the run', async () => {
  const lines = 'count S1 S4 S5 store X=1 "new"\nquorum S1 S2 S3 store X=1';
  const lesson = await play(
    `Go.\n=> partition S1 S2 S3 | S4 S5\n=> elect S1\n=> write X=1 to S1\n=> settle\n\n~~~figure\n${lines}\n~~~`,
  );
  expect(liveStopView(lesson).marks.subject!.quorums.map(({ label }) => label)).toEqual([
    'new: 1 of 3',
    '3 of 5',
  ]);
});

it('does not present a counted set as a quorum, even if all its members count', async () => {
  const lines = 'count S1 S2 store X=1\nquorum S1 S2 S3 store X=1';
  const lesson = await play(`Go.\n=> elect S1\n=> write X=1 to S1\n=> settle\n\n~~~figure\n${lines}\n~~~`);
  expect(liveStopView(lesson).marks.subject!.quorums.map(({ isPartial }) => isPartial)).toEqual([
    true,
    undefined,
  ]);
});

it('refuses a what-if whose figure has changed', async () => {
  const [before, after] = await Promise.all(
    ['S1', 'S2'].map((id) => play(`Look.\n=> stop\n\n~~~figure\nrun crash ${id}\n~~~`)),
  );
  before!.next();
  before!.player.act({ kind: 'crash', node: 'S3' });
  const { warning, lessonPlayer } = openLesson(
    ...partsOf(after!.lesson),
    readRoute(addressOf(before!)) as LessonRoute,
  );
  expect([warning, isOnScript(lessonPlayer)]).toEqual([expect.stringContaining('has changed'), true]);
});

it('opens the lesson’s own run for the branches of a link that names no other', async () => {
  const source = await play('Look.\n=> stop\n\n~~~figure\nrun crash S1\n~~~');
  const route = readRoute(`${addressOf(source)}&also=0.1!0.0.crash.S2`) as LessonRoute;
  expect(openLesson(...partsOf(source.lesson), route).lessonPlayer.figureRun()?.to).toBeUndefined();
});

const withSource = (pattern: RegExp) =>
  lessonsOnFile()
    .map((file) => file.read())
    .filter((lesson) => pattern.test(JSON.stringify(lesson.steps)));

it.each(withSource(/"invitation":/))(
  'the moves of $id lead where Next does, also in a second window',
  (lesson) => {
    const [byHand, byNext] = [open(lesson), open(lesson)];
    for (const [index, { invitations = [] }] of byHand.playback.stops.entries()) {
      for (const one of [byHand, byNext]) one.go(index, true);
      for (const invitation of invitations) {
        for (const one of [byHand, byNext]) one.player.finish();
        expect(mirrored(byHand).store.getState()).toMatchObject({ mode: 'awaiting-move', invitation });
        byHand.player.act(invitation.moves.at(-1)!);
        byNext.next();
        expect(byHand.player.moment().index).toBeGreaterThanOrEqual(invitation.to);
        expect(byHand.store.getState()).toEqual(byNext.store.getState());
        expect(isOnScript(byHand)).toBe(true);
      }
    }
  },
);

it.each(withSource(/"form":"runs"/))(
  'a crash in any run of a figure of $id survives a link and a saved state',
  (lesson) => {
    const source = open(lesson);
    const lengths = () =>
      [source.playback.branch, source.playback.beside?.branch].map((one) => one?.moments.length);
    const before = lengths();
    const seen = ({ player }: LessonPlayer) => [
      player.protocol.id,
      fingerprintOf(player.moment().world.nodes),
      lastShared(player.run().branch, player.store.getState().runs[0]!.branch),
    ];
    for (const index of source.playback.stops.keys()) {
      source.go(index);
      const comparison = source.comparison();
      if (!comparison) continue;
      for (let run = 0; numberedRun(comparison, run); run++) {
        source.showRun(run);
        expect(seen(mirrored(source))).toEqual(seen(source));
        source.player.act({
          kind: 'crash',
          node: source.player.moment().world.nodes.find(({ up }) => up)!.id,
        });
        expect(seen(source)[2]).toBe(numberedRun(comparison, run)!.to);
        const linked = openLesson(...partsOf(lesson), readRoute(addressOf(source)) as LessonRoute);
        expect([linked.warning, seen(linked.lessonPlayer), seen(mirrored(source))]).toEqual([
          undefined,
          seen(source),
          seen(source),
        ]);
        source.endWhatIf();
      }
    }
    expect(lengths()).toEqual(before);
  },
);
