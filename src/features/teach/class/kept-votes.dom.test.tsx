// @vitest-environment dom
/** The votes of a class, from the projector to the CSV file. */
import { act, cleanup, render } from '@testing-library/react';
import { afterAll, afterEach, beforeEach, expect, it, vi } from 'vitest';
import { all, button, click, text, withCleanPage } from '../../../../tools/testing/dom.ts';
import { samplePlayer, STOPS } from '../../../../tools/testing/sample-lesson.ts';
import * as connection from './logic/connection.ts';
import type { PollResult, RequestOf } from './logic/messages.ts';
import { vote } from '../../../app/presentation/presentation-keys.ts';
import { addVotes, createPresentation } from '../../../app/presentation/presentation.ts';
import { keepSession } from '../../../app/presentation/session-id.ts';
import * as download from '../../../app/shell/download.ts';
import { ID_FORMAT } from '../../../stored/class/restore-room.ts';

vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval', 'Date'] });
const { ClassLayer } = await import('./ClassLayer.tsx');
const { PastVotes } = await import('./PastVotes.tsx');
const { restartPolls, roomStore, setRoom } = await import('./room.ts');
afterAll(() => void vi.useRealTimers());

const socket = { connected: true, on: () => socket, off: () => socket, disconnect: () => socket };
let published: RequestOf<'publish'>[];
/** What the server has counted, and whether its status reports the last of them. */
let server: { polls: PollResult[]; isOnScreen: boolean };

const wait = () => act(() => vi.advanceTimersByTimeAsync(1000));
const openRoom = (code = 'BCDFG') =>
  act(() =>
    setRoom({
      code,
      key: '0'.repeat(24),
      opened: Date.now(),
      showsCode: false,
      idFormat: ID_FORMAT,
      revealed: [],
    }),
  );

withCleanPage();
beforeEach(() => {
  [published, server] = [[], { polls: [], isOnScreen: true }];
  vi.spyOn(connection, 'connect').mockReturnValue(socket as never);
  vi.spyOn(connection, 'request').mockImplementation((_, name, data) => {
    if (name === 'publish') published.push(data as RequestOf<'publish'>);
    const tally = server.isOnScreen ? server.polls.at(-1) : undefined;
    return Promise.resolve({ ok: true, url: 'http://192.0.2.1/', polls: server.polls, tally } as never);
  });
  keepSession('a'.repeat(24));
});
afterEach(async () => {
  cleanup();
  setRoom(undefined);
  await wait();
});

function ask(stop: number = STOPS.asksOne) {
  const [lessonPlayer, presentation] = [samplePlayer(), createPresentation()];
  lessonPlayer.go(stop);
  render(<ClassLayer {...{ lessonPlayer, presentation }} isOriginal />);
  return {
    raise: (option: number, hands: number) =>
      act(() => vote(lessonPlayer, presentation, (votes) => addVotes(votes, option, hands))),
    clearHands: () => act(() => presentation.setState({ votes: {} })),
    correct: lessonPlayer.openQuestion()!.prediction.options.map(({ right }) => (right ? 'yes' : 'no')),
  };
}

/** The server's result for the poll on the screen, in which this many phones have chosen the first option. */
function counted(phones: number): PollResult {
  const { id, options } = published.at(-1)!.screen.poll!;
  const counts = [phones, 0].map((first) => options.map((_, i) => (i === 0 ? first : 0)));
  return { id, question: 'Cut short', options: options.map(() => '?'), voters: [phones, 0], counts };
}

/** The cells from Correct on, a week later and without the server. */
async function exportedNextWeek(): Promise<readonly string[]> {
  cleanup();
  vi.mocked(connection.request).mockResolvedValue(connection.UNREACHABLE);
  vi.setSystemTime(Date.now() + 7 * 24 * 3_600_000);
  await wait();
  expect(roomStore.getState().room).toBeUndefined();
  const save = vi.spyOn(download, 'save').mockReturnValue();
  render(<PastVotes heading="h2" />);
  await click(button('Export CSV'));
  await wait();
  const rows = (await save.mock.lastCall![0].text()).trim().split('\r\n').slice(1);
  return rows.map((row) => /"(yes|no|)",[\d,"]*$/.exec(row)![0].replaceAll('"', ''));
}

it('exports phones, hands and an answer that was never played, which no phone was sent', async () => {
  openRoom();
  const { raise, correct } = ask();
  await wait();
  server.polls = [counted(2)];
  raise(0, 1);
  raise(1, 2);
  await wait();
  expect(JSON.stringify(published)).not.toMatch(/correct|hands|counts/);
  expect(correct).toContain('yes');
  expect(await exportedNextWeek()).toEqual([
    `${correct[0]},3,0,5,0,1,0`,
    `${correct[1]},2,0,5,0,2,0`,
    `${correct[2]},0,0,5,0,0,0`,
  ]);
});

it('has the votes that arrived just before the lecturer moved on', async () => {
  openRoom();
  ask();
  await wait();
  server.polls = [counted(2)];
  await wait();
  server = { polls: [counted(3)], isOnScreen: false };
  await wait();
  expect((await exportedNextWeek())[0]).toMatch(/,3,0,3,0,0,0$/);
});

it('leaves out the hands of a rehearsal, and keeps those of a class that another follows in the same room', async () => {
  const { raise, clearHands } = ask();
  raise(0, 9);
  openRoom();
  clearHands();
  await wait();
  raise(1, 4);
  clearHands();
  act(restartPolls);
  raise(2, 1);
  const hands = (await exportedNextWeek()).map((row) => row.split(',').at(-2));
  expect(hands).toEqual(['0', '4', '0', '0', '0', '1']);
});

it('keeps the votes of a room that 1.3.0 opened, with the server’s wording', async () => {
  const counts = [[2], [0]];
  server.polls = [{ id: 'old', question: 'Who?', options: ['S1'], correct: [0], voters: [2, 0], counts }];
  server.isOnScreen = false;
  openRoom();
  await wait();
  expect(await exportedNextWeek()).toEqual(['yes,2,0,2,0,,']);
});

it('lists only rooms with votes, and deletes one after asking', async () => {
  const { raise } = ask();
  for (const code of ['BBBBB', 'CCCCC', 'DDDDD']) {
    openRoom(code);
    await wait();
    if (code !== 'CCCCC') raise(0, 1);
  }
  await exportedNextWeek();
  expect(vi.mocked(download.save).mock.lastCall![1]).toBe('parley-votes-DDDDD.csv');
  const classes = () => all('[aria-label=Class] option');
  await click(button('Delete…'));
  expect(classes()).toHaveLength(2);
  await click(button('Delete these votes'));
  expect([classes().length, text('.past-votes')]).toEqual([1, expect.stringContaining('1 question')]);
});
