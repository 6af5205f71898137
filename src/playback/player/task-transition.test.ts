/** What each intent does at each stage of a challenge, and what the reader is then told. The sample is the guide's own. */
import { readFileSync } from 'node:fs';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { fakeTime } from '../../../tools/testing/fake-time.ts';
import { addressOf, type LessonRoute, openLesson } from '../../stored/links/open-lesson.ts';
import { liveStopView } from '../../app/stop/live-stop-view.ts';
import { nextTaskLabel } from '../../app/stop/task/next-label.ts';
import { plainSentences, taskWords } from '../../app/stop/task/task-words.ts';
import { readMarks, writeMarks } from '../../features/teach/class/sent-marks.ts';
import type { Lesson } from '../../course/lesson/lesson.ts';
import { readLesson } from '../../course/lesson/read.ts';
import { movesIn } from '../../course/lesson/task/moves.ts';
import { findInFlight } from '../../engine/world.ts';
import { raft } from '../../protocols/raft/raft.ts';
import { readRoute } from '../links/route.ts';
import { createLessonPlayer, type LessonPlayer } from './lesson-player.ts';
import { restoreLessonState, saveLessonState } from './lesson-state.ts';
import { taskAt } from './task-positions.ts';

const SAMPLE = /^(## Can two[^]*?)\n````/m.exec(readFileSync('docs/write-lesson.md', 'utf8'))![1]!;

async function lessonOf(text: string) {
  const parsed = await readLesson(text);
  if (!parsed.ok) throw new Error(parsed.problems[0]!.message);
  return parsed.lesson;
}
const sample = await lessonOf(SAMPLE);

let time: ReturnType<typeof fakeTime>;
beforeEach(() => {
  time = fakeTime();
  vi.stubGlobal('matchMedia', () => ({ matches: false }));
});

/** `2` fires the timer of S2, and `21` delivers its message to S1. */
function press(own: LessonPlayer, keys: string): LessonPlayer {
  const { player } = own;
  const buttons: Record<string, () => unknown> = {
    next: () => own.next(),
    back: () => own.back(),
    undo: player.undo,
    play: () => own.toggle(),
    '[': () => player.stepMessage(-1),
    // A student has won with other moves than the author's.
    student: () => player.dispatch({ kind: 'show-attack', attack: after(WIN).player.position().tracks[0]! }),
    retry: () => player.dispatch({ kind: 'retry' }),
    reset() {
      const { challenge, at } = player.task()!;
      player.dispatch({ kind: 'continue-from', index: taskAt(challenge, at.stage).base });
    },
  };
  for (const key of keys.split(' ').filter(Boolean)) {
    const message = player.moment().world.inFlight.find(({ from, to }) => `${from[1]}${to[1]}` === key);
    if (buttons[key]) buttons[key]();
    else
      player.act(
        message
          ? { kind: 'deliver', message: message.id }
          : { kind: 'fire', node: `S${key}`, timer: 'election' },
      );
    player.finish();
  }
  return own;
}
const after = (keys: string, lesson: Lesson = sample) => press(createLessonPlayer(lesson, raft), keys);

/** The stage, whether the rule is on, and the first four moves on screen. */
function shown({ player }: LessonPlayer) {
  const taskState = player.task();
  if (!taskState) return 'lesson';
  const { challenge, at, run } = taskState;
  const { index, world } = player.moment();
  const moves = movesIn(taskAt(challenge, at.stage), run.branch, index).map(({ move, in: before }) => {
    const message = 'message' in move ? findInFlight(before, move.message) : undefined;
    return 'node' in move ? move.node[1] : message!.from[1]! + message!.to[1]!;
  });
  const paused = player.position().time === 'paused' ? ['paused'] : [];
  return [at.stage.name + (world.off.length === 0 ? '+rule' : ''), ...moves.slice(0, 4), ...paused].join(' ');
}

function told({ player }: LessonPlayer) {
  const { news, details } = taskWords(player.task()!, false);
  return plainSentences([...news, ...details]);
}

const WIN = '2 3 31 21';
const [REPLAY, OUTCOME] = [`replay+rule ${WIN}`, `outcome+rule ${WIN}`];
const SAME = '';
const INTENTS = ['next', 'back', '1', 'reset', 'play', '[', 'retry'];
// prettier-ignore
const TABLE = [
  // The keys so far, the position, and then the position after each intent.
  ['', 'attempt', ['solution 1', SAME, 'attempt 1', SAME, SAME, SAME, SAME]],
  ['2 3 31', 'attempt 2 3 31', [`solution ${WIN}`, 'attempt 2 3', 'attempt 2 3 31 1', 'attempt', SAME, SAME, SAME]],
  ['2 next', 'solution 2 3', ['solution 2 3 21', 'attempt 2', 'attempt 2 3 1', 'attempt', SAME, SAME, SAME]],
  [WIN, `attempt ${WIN}`, [REPLAY, 'attempt 2 3 31', SAME, 'attempt', SAME, SAME, SAME]],
  ['2 3 31 next', `solution ${WIN}`, [REPLAY, 'attempt 2 3 31', SAME, 'attempt', SAME, SAME, SAME]],
  ['2 3 31 next next', REPLAY, [OUTCOME, `solution ${WIN}`, SAME, SAME, OUTCOME, 'replay+rule 2 3 31 paused', 'retry+rule']],
  ['student', 'solution 2', ['solution 2 3', 'attempt', 'attempt 2 1', 'attempt', SAME, SAME, SAME]],
  ['1 student next next', 'solution 2 3 31', [`solution ${WIN}`, 'solution 2 3', 'attempt 2 3 31 1', 'attempt', SAME, SAME, SAME]],
  ['next next next next next student next next next next', REPLAY, [OUTCOME, `solution ${WIN}`, SAME, SAME, OUTCOME, 'replay+rule 2 3 31 paused', 'retry+rule']],
  [`${WIN} next [`, 'replay+rule 2 3 31 paused', [REPLAY, `attempt ${WIN}`, SAME, SAME, REPLAY, SAME, 'retry+rule']],
  [`${WIN} next next`, OUTCOME, ['lesson', REPLAY, SAME, SAME, SAME, `${OUTCOME} paused`, 'retry+rule']],
  [`${WIN} next next retry`, 'retry+rule', ['lesson', OUTCOME, 'retry+rule 1', SAME, SAME, SAME, SAME]],
  [`${WIN} next next retry 3`, 'retry+rule 3', ['lesson', 'retry+rule', 'retry+rule 3 1', 'retry+rule', SAME, SAME, SAME]],
] as const;

const COPIES: Record<string, (own: LessonPlayer) => LessonPlayer> = {
  'the same window': (own) => own,
  'a link': (own) =>
    openLesson(own.lesson, raft, undefined, readRoute(addressOf(own)) as LessonRoute).lessonPlayer,
  'another window'(own) {
    const other = createLessonPlayer(own.lesson, raft);
    restoreLessonState(other, saveLessonState(own));
    return other;
  },
};

describe.each(Object.entries(COPIES))('in %s', (_, copy) => {
  it.each(TABLE)('after "%s", at %s', (keys, position, expected) => {
    expect(shown(copy(after(keys)))).toBe(position);
    expect(INTENTS.map((intent) => shown(press(copy(after(keys)), intent)))).toEqual(
      expected.map((one) => one || position),
    );
  });

  it('Show me keeps the part of a dead end that can win, and Back brings back the rest', async () => {
    const own = copy(
      after(
        '2 21 next',
        await lessonOf(
          SAMPLE.replace('rule=', 'moves=4 rule=').replace(
            'Hint:',
            'Never: timeouts were 1 and leaders are 1 ; Too early.\nHint:',
          ),
        ),
      ),
    );
    expect([shown(own), told(own)]).toEqual([
      'solution 2 3',
      expect.stringContaining('Your last move is undone. Move 2 of 4'),
    ]);
    expect(shown(press(own, 'back'))).toBe('attempt 2 21');
  });
});

it.each(TABLE.filter(([, position]) => !position.endsWith('paused')))(
  'Back reverses Next after "%s"',
  (keys, position) => {
    expect(shown(after(`${keys} next back`))).toBe(position);
  },
);

it('plays the attack of the class only in place of the whole solution, and only at its own stop', () => {
  const attack = after(WIN).player.position().tracks[0]!;
  const offered = (keys: string, stopIndex = 0) => {
    const own = createLessonPlayer(sample, raft);
    own.store.setState({ classAttack: { stopIndex, attack } });
    return shown(press(own, keys));
  };
  expect([offered('next next next next'), offered('3 next'), offered('next', 1)]).toEqual([
    `solution ${WIN}`,
    'solution 3 1',
    'solution 1',
  ]);
});

it('has nothing to undo if the lesson opens at its challenge', () => {
  expect(after('').player.canUndo()).toBe(false);
});

it('pauses a replay where it is, in both windows, and plays on from there', () => {
  const own = after(WIN);
  const { player } = own;
  own.next();
  const start = player.moment().index;
  while (player.moment().index === start) time.pass(100);
  const { index } = player.moment();
  own.toggle();
  time.pass(60_000);
  expect(Object.values(COPIES).map((copy) => copy(own).player.moment().index)).toEqual([index, index, index]);
  player.stepMessage(1);
  own.toggle();
  expect([player.moment().index, player.position().time]).toEqual([index + 1, 'playing']);
  time.pass(60_000);
  expect([shown(own), told(own)]).toEqual([REPLAY, 'This time S1 refuses S2.']);
});

it('finishes the replay, and only then shows both runs, also to a phone', () => {
  const own = after(`${WIN} next`);
  own.next();
  expect(liveStopView(own).marks.argument).toBeUndefined();
  own.player.finish();
  const { marks } = liveStopView(own);
  const columns = (...cells: unknown[]) => cells.map((text) => ({ cell: text && { text } }));
  expect(own.player.moment().world.inFlight).toEqual([]);
  expect(marks.argument).toMatchObject({
    runs: [
      {
        title: 'Your attack, without the rule',
        isBroken: true,
        verdict: 'two leaders',
        columns: columns(undefined, 'leader', 'leader'),
      },
      { isBroken: false, verdict: 'one leader', columns: columns(undefined, undefined, 'leader') },
    ],
  });
  const sent: unknown = JSON.parse(JSON.stringify(writeMarks(marks, own.player.moment().index)));
  expect(readMarks(sent, own.player.run().branch).argument).toEqual(marks.argument);
});

it('marks the harm at the win, but not while the winning move is drawn', () => {
  const own = after('2 3 31');
  own.next();
  expect(liveStopView(own).marks.nodes).toEqual(new Set());
  own.player.finish();
  expect(liveStopView(own).marks).toMatchObject({ isHarm: true, nodes: new Set(['S2', 'S3']) });
});

it('says what blocked a further attempt, and leads to the argument', () => {
  const own = after(`${WIN} next next retry 1 2 13`);
  expect(told(own)).not.toContain('This time');
  expect(told(press(own, '23'))).toMatch(
    /^This time S3 refuses S2\. Without the rule, these moves would have won\./,
  );
  expect(nextTaskLabel(own.player.task()!, own.lesson)).toBe('See why the rule holds');
  expect(nextTaskLabel(own.player.task()!, { id: 'demo--raft-election' })).toBe('Continue');
});

it('names the sender and the receiver of a message that the rule prevents', async () => {
  const lesson = await lessonOf(SAMPLE.replace(':= Election Safety is violated', '$& and deliveries were 6'));
  expect(told(after(`${WIN} 31 21 next next`, lesson))).toContain('S2 never sends that AppendEntries to S1');
});

it('replays each message to its own receiver', () => {
  expect(shown(after('1 2 13 23 next'))).toBe('replay+rule 1 2 13 23');
});

it('allows exactly as many moves as the limit', async () => {
  const lesson = await lessonOf(SAMPLE.replace('rule=', 'moves=4 rule='));
  expect(shown(after('1 1 1 2 3 back', lesson))).toBe('attempt 1 1 1');
});

it('refuses a forbidden move with its reason, and one on another node or timer', async () => {
  const forbidding = after(
    '1 3 2',
    await lessonOf(SAMPLE.replace('Hint:', 'Forbid: timeouts were 3 ; Two are enough.\nHint:')),
  );
  expect([shown(forbidding), forbidding.player.store.getState().notice]).toEqual([
    'attempt 1 3',
    'Two are enough.',
  ]);
  expect(shown(after('1 2 3', await lessonOf(SAMPLE.replace(':election', ':S1+S3'))))).toBe('attempt 1 3');
  expect(after('1 12').player.accepts({ kind: 'fire', node: 'S1', timer: 'heartbeat' })).toBe(false);
});

it('ignores a second press on a message that was just delivered', () => {
  const own = after('2 3');
  const { id } = own.player.moment().world.inFlight.find(({ from, to }) => from === 'S3' && to === 'S1')!;
  for (let presses = 0; presses < 2; presses++) own.player.act({ kind: 'deliver', message: id });
  own.player.finish();
  expect(shown(own)).toBe('attempt 2 3 31');
  expect(own.player.store.getState().notice).toBeUndefined();
});
