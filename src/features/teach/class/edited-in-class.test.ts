/** An edit during a class leaves its votes, attacks and timer in place, also in a ready-made lecture, which goes on in a copy. */
import { beforeEach, expect, it, vi } from 'vitest';
import { editPassage, withEmptyBrowser } from '../../../../tools/testing/own-lectures.ts';
import type { Lecture } from '../../../course/lecture/lecture.ts';
import { parseLecture } from '../../../course/lecture/parse.ts';
import { releasedCourse } from '../../../stored/editions/editions.ts';
import { newSession } from '../../../playback/player/channels.ts';
import type { LessonPlayer } from '../../../playback/player/lesson-player.ts';
import { vote } from '../../../app/presentation/presentation-keys.ts';
import { addVotes, createPresentation } from '../../../app/presentation/presentation.ts';
import { prepareLecture } from '../lectures/content/load-lecture.ts';
import { createLecturePlayer, type LecturePlayer } from '../lectures/play/lecture-player.ts';
import { copyLecture } from '../lectures/storage/copy-lecture.ts';
import { findLecture } from '../lectures/storage/find-lecture.ts';
import { challengeId } from './attacks/sent-challenge.ts';
import { currentPoll } from './screen.ts';
import { ID_FORMAT, restoreRoom } from '../../../stored/class/restore-room.ts';

vi.stubGlobal('window', { matchMedia: () => ({ matches: false }) });
const { joinSession } = await import('../../../app/presentation/session.ts');

withEmptyBrowser();
beforeEach(() => {
  const stored = new Map<string, string>();
  vi.stubGlobal('sessionStorage', { getItem: stored.get.bind(stored), setItem: stored.set.bind(stored) });
  vi.stubGlobal('cancelAnimationFrame', () => undefined);
});

const READY_MADE = 'raft-lecture';
const asks = (lessonPlayer: LessonPlayer) => lessonPlayer.openQuestion() !== undefined;
const challenges = (lessonPlayer: LessonPlayer) => challengeId(lessonPlayer) !== undefined;
const reword = (text: string) => text.replaceAll(/^(```predict.*\n|```challenge.*\n)/gm, '$&Think. ');

async function playerAt(
  key: string,
  item: string,
  isThere: (lessonPlayer: LessonPlayer) => boolean,
  lecture?: Lecture,
) {
  const player = createLecturePlayer(
    await prepareLecture(key, lecture ?? (await findLecture(key))),
    () => undefined,
  );
  for (const [part, loaded] of player.items.entries()) {
    if (loaded.item.id.split('.')[0] !== item) continue;
    player.go(part);
    const lessonPlayer = player.lessonPlayer();
    for (const stop of lessonPlayer.playback.stops.keys()) {
      lessonPlayer.go(stop);
      if (isThere(lessonPlayer)) return player;
    }
  }
  throw new Error(`${item} has no such stop`);
}

async function editedCopy(item: string, change = reword) {
  const lecture = await findLecture(READY_MADE);
  const key = await copyLecture(lecture, lecture.id);
  await editPassage(key, item, (text) => `${change(text)}\n`);
  return key;
}

const pollIn = (player: LecturePlayer, idFormat = ID_FORMAT) =>
  currentPoll(player.lessonPlayer(), {}, { revealed: [], idFormat }, {})!.poll;

it('keeps the poll of a reworded question, and starts another for other options', async () => {
  const before = pollIn(await playerAt(READY_MADE, 'split-vote', asks));
  const after = pollIn(await playerAt(await editedCopy('split-vote'), 'split-vote', asks));
  expect(after.question).not.toEqual(before.question);
  expect(after.id).toBe(before.id);
  const shortened = await editedCopy('split-vote', (text) => text.replace(/^- \[ \] .*\n/m, ''));
  expect(pollIn(await playerAt(shortened, 'split-vote', asks)).id).not.toBe(before.id);
});

it('keeps the attacks on a challenge', async () => {
  const idIn = async (key: string) =>
    challengeId((await playerAt(key, 'log-repair', challenges)).lessonPlayer());
  expect(await idIn(await editedCopy('log-repair'))).toBe(await idIn(READY_MADE));
});

it('keeps the hands and the timer', async () => {
  const session = newSession();
  async function present(key: string) {
    const [played, presentation] = [await playerAt(key, 'split-vote', asks), createPresentation()];
    const lesson = played.lessonPlayer().lesson.id;
    const sync = joinSession({
      lesson,
      played,
      presentation,
      session,
      onLesson: vi.fn(),
      onOtherWindow: vi.fn(),
    });
    return { played, presentation, sync };
  }
  const first = await present(READY_MADE);
  vote(first.played.lessonPlayer(), first.presentation, (votes) => addVotes(votes, 1, 3));
  first.presentation.setState({ timer: { startedAt: null, spent: 5000 } });
  first.sync.close();
  const second = await present(await editedCopy('split-vote'));
  await vi.waitFor(() => {
    const { votes, timer } = second.presentation.getState();
    expect([Object.values(votes), timer.spent]).toEqual([
      Object.values(first.presentation.getState().votes),
      5000,
    ]);
  });
  second.sync.close();
});

it('keeps the ids in a room that 1.3.0 opened', async () => {
  const { lecture } = parseLecture((await releasedCourse('1.3.0')).lectures[READY_MADE]!);
  const [poll, challenge] = [
    await playerAt(READY_MADE, 'split-vote', asks, lecture),
    await playerAt(READY_MADE, 'log-repair', challenges, lecture),
  ];
  const idFormat = Number(restoreRoom({ opened: 1 }, 2).idFormat);
  expect([pollIn(poll, idFormat).id, challengeId(challenge.lessonPlayer(), 0, idFormat)]).toEqual([
    '1fv9fg773x2',
    '8a82ro1w8d',
  ]);
});
