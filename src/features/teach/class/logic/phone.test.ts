import { expect, it, onTestFinished, vi } from 'vitest';
import {
  openTestRoom,
  sampleChallenge as challenge,
  samplePoll as poll,
} from '../../../../../tools/testing/class-clients.ts';
import { startClassServer } from '../../../../../tools/testing/class-server.ts';
import { request } from './connection.ts';
import { MAX_ATTACK_MOVES } from './messages.ts';
import { joinRoom, type Phone, type PhoneState, voteKey } from './phone.ts';

const until = (phone: Phone, state: Partial<Record<keyof PhoneState, unknown>>) =>
  vi.waitFor(() => expect(phone.store.getState()).toMatchObject(state), { timeout: 20_000, interval: 5 });
const untilVote = (phone: Phone, status: string, choices: number[]) =>
  until(phone, { votes: { [voteKey(poll)]: { status, vote: { choices } } } });

async function classroom() {
  const url = await startClassServer();
  const lecturer = await openTestRoom(url);
  onTestFinished(() => void lecturer.socket.close());
  await lecturer.show({ poll });
  let saved: unknown;
  /** Every tab belongs to the same phone. */
  function openTab(code = lecturer.control.code) {
    const phone = joinRoom(url, code, { read: () => saved, write: (value) => void (saved = value) });
    onTestFinished(() => phone.close());
    return phone;
  }
  return { ...lecturer, openTab, counts: async () => (await lecturer.tally())!.counts[0] };
}

it('follows the screen, and counts only the last of quick changes', async () => {
  const { openTab, show, counts } = await classroom();
  const phone = openTab();
  await until(phone, { isJoined: true, screen: { poll } });
  for (const choice of [0, 1, 2]) phone.vote(poll, [choice]);
  await untilVote(phone, 'counted', [2]);
  expect(await counts()).toEqual([0, 0, 1]);
  await show({ title: 'Next' });
  await until(phone, { screen: { title: 'Next' } });
});

it('sends a vote that a closed tab had saved, and changes it as the same voter', async () => {
  const { openTab, counts } = await classroom();
  const offline = openTab();
  offline.close();
  offline.vote(poll, [0]);
  await untilVote(openTab(), 'counted', [0]);
  const later = openTab();
  later.vote(poll, [1]);
  await untilVote(later, 'counted', [1]);
  expect(await counts()).toEqual([0, 1, 0]);
});

it('sends the first attack that a closed tab had saved, and keeps its votes', async () => {
  const { openTab, show, attacks } = await classroom();
  const offline = openTab();
  offline.vote(poll, [1]);
  await untilVote(offline, 'counted', [1]);
  await show({ challenge });
  offline.close();
  offline.attack('c1', 'crash.S1');
  const phone = openTab();
  phone.attack('c1', 'crash.S2');
  await until(phone, { attacks: { c1: { status: 'received' } } });
  await untilVote(phone, 'counted', [1]);
  expect(await attacks()).toEqual([{ moves: 'crash.S1', phones: 1 }]);
});

it('says that an attack is too long, and sends a shorter one', async () => {
  const { openTab, show, attacks } = await classroom();
  await show({ challenge });
  const phone = openTab();
  phone.attack('c1', `${'crash.S1~'.repeat(MAX_ATTACK_MOVES)}crash.S2`);
  await until(phone, { attacks: { c1: { status: 'refused' } } });
  expect(phone.store.getState().attacks.c1!.reason).toContain('too long');
  phone.attack('c1', 'crash.S2');
  await until(phone, { attacks: { c1: { status: 'received' } } });
  expect(await attacks()).toEqual([{ moves: 'crash.S2', phones: 1 }]);
});

it('keeps the id and the votes that 1.1.0 saved', () => {
  const votes = { 'q1/0': { vote: { poll: 'q1', round: 0, choices: [1], seq: 1 }, status: 'counted' } };
  const saved = { phone: 'a'.repeat(24), votes };
  return startClassServer().then((url) => {
    const phone = joinRoom(url, 'BCDFG', { read: () => saved, write: () => undefined });
    phone.close();
    expect(phone.store.getState()).toMatchObject({ ...saved, attacks: {} });
  });
});

it('joins again on a new connection', async () => {
  const phone = (await classroom()).openTab();
  await until(phone, { isJoined: true });
  phone.reconnect();
  expect(phone.store.getState().isJoined).toBe(false);
  phone.vote(poll, [1]);
  await untilVote(phone, 'counted', [1]);
});

it('shows the vote that counts when a change comes too late', async () => {
  const { openTab, show } = await classroom();
  const phone = openTab();
  phone.vote(poll, [0]);
  await untilVote(phone, 'counted', [0]);
  await show({ poll: { ...poll, closed: {} } });
  phone.vote(poll, [1]);
  await untilVote(phone, 'kept', [0]);
});

it('says that a first vote came too late', async () => {
  const { openTab, show } = await classroom();
  await show({ poll: { ...poll, closed: {} } });
  const phone = openTab();
  phone.vote(poll, [1]);
  await untilVote(phone, 'refused', [1]);
});

it('says that the room has closed, or does not exist', async () => {
  const { openTab, socket, control } = await classroom();
  const phone = openTab();
  await until(phone, { isJoined: true });
  await request(socket, 'end', control);
  await until(phone, { error: expect.stringContaining('closed this room') });
  await until(openTab(), { isJoined: false, error: expect.stringContaining('There is no room') });
});
