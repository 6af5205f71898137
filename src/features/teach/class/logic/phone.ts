/** A student's client. It saves each vote and attack before sending it, and resends it until the server answers. */
import * as v from 'valibot';
import { createStore, type StoreApi } from 'zustand/vanilla';
import { newSession } from '../../../../playback/player/channels.ts';
import { readAs } from '../../../../playback/player/validation.ts';
import { connect, isTemporary, request, UNREACHABLE } from './connection.ts';
import {
  EMPTY_SCREEN,
  MAX_ATTACK_LENGTH,
  MAX_ATTACK_MOVES,
  phoneVote,
  type Poll,
  type RoomPicture,
  type ScreenUpdate,
  token,
} from './messages.ts';

const RETRY_MS = 1500;
const TOO_LONG = `It is too long. Reset the challenge, and win in at most ${MAX_ATTACK_MOVES} moves.`;

const savedSchema = v.object({
  /** Random, and different in every room. */
  phone: token,
  votes: v.record(
    v.string(),
    v.object({
      vote: phoneVote,
      /** `kept`: a change came too late, and the earlier vote counts. */
      status: v.picklist(['sending', 'counted', 'kept', 'refused']),
      reason: v.optional(v.string()),
    }),
  ),
  /** The first winning attack on each challenge, by its id. */
  attacks: v.optional(
    v.record(
      v.string(),
      v.object({
        moves: v.string(),
        status: v.picklist(['sending', 'received', 'refused']),
        reason: v.optional(v.string()),
      }),
    ),
    {},
  ),
});
type Saved = v.InferOutput<typeof savedSchema>;
export type SavedVote = Saved['votes'][string];
export type SavedAttack = Saved['attacks'][string];

export interface PhoneState extends ScreenUpdate, Saved {
  readonly isJoined: boolean;
  /** The last one that was fetched. */
  readonly picture?: RoomPicture | undefined;
  /** Why the phone has to wait before it can join. */
  readonly waiting?: string | undefined;
  /** Why the room cannot be joined. */
  readonly error?: string | undefined;
}

export interface Phone {
  readonly store: StoreApi<PhoneState>;
  vote(poll: Poll, choices: readonly number[]): void;
  /** Only the first attack on a challenge is sent, unless that was refused. */
  attack(challenge: string, moves: string): void;
  /** Replaces the connection, which may have died unnoticed while the phone slept. */
  reconnect(): void;
  close(): void;
}

/** One room's record. Tabs on the same phone share it. */
export interface PhoneStorage {
  read(): unknown;
  write(saved: Saved): void;
}

export const voteKey = ({ id, round }: Pick<Poll, 'id' | 'round'>): string => `${id}/${round}`;

export function joinRoom(server: string, code: string, storage: PhoneStorage): Phone {
  const first = readAs(savedSchema, storage.read()) ?? { phone: newSession(), votes: {}, attacks: {} };
  storage.write(first);
  const { phone } = first;
  const store = createStore<PhoneState>(() => ({
    ...first,
    version: -1,
    screen: EMPTY_SCREEN,
    isJoined: false,
  }));
  const socket = connect(server);

  function saved(): Omit<Saved, 'phone'> {
    const { votes, attacks } = readAs(savedSchema, storage.read()) ?? store.getState();
    return { votes, attacks };
  }

  function write(change: Partial<Omit<Saved, 'phone'>>): void {
    const all = { ...saved(), ...change };
    storage.write({ phone, ...all });
    store.setState(all);
  }

  const save = (key: string, entry: SavedVote): void => write({ votes: { ...saved().votes, [key]: entry } });
  const saveAttack = (challenge: string, entry: SavedAttack): void =>
    write({ attacks: { ...saved().attacks, [challenge]: entry } });

  function show({ version, screen }: ScreenUpdate): void {
    if (version > store.getState().version) store.setState({ version, screen });
    void fetchPicture();
  }

  let isFetching = false;
  /** Runs beside the votes, so that a slow picture never holds one back. */
  async function fetchPicture(): Promise<void> {
    const wantedId = (): string | undefined => store.getState().screen.picture?.id;
    const { isJoined, picture } = store.getState();
    const id = wantedId();
    if (isFetching || !isJoined || id === undefined || id === picture?.id) return;
    isFetching = true;
    const reply = await request(socket, 'picture', { code, phone });
    isFetching = false;
    if (reply.ok) store.setState({ picture: reply.picture });
    if (wantedId() !== id) await fetchPicture();
  }

  /** Sends one outstanding request, and returns whether to continue at once. */
  async function sendNext(): Promise<boolean> {
    const { isJoined, error, votes } = store.getState();
    if (!socket.connected || error !== undefined) return false;
    if (!isJoined) {
      const reply = await request(socket, 'join', { code, phone });
      if (reply.ok) show(reply);
      else if (isTemporary(reply) || reply.error === 'locked' || reply.error === 'full') {
        store.setState({ waiting: reply.message });
        return false;
      }
      store.setState(
        reply.ok ? { isJoined: socket.connected, waiting: undefined } : { error: reply.message },
      );
      void fetchPicture();
      return true;
    }
    const pending = Object.entries(votes).find(([, { status }]) => status === 'sending');
    if (!pending) return sendAttack();
    const [key, { vote }] = pending;
    const reply = await request(socket, 'vote', { code, phone, vote });
    if (!reply.ok && isTemporary(reply)) return false;
    const newest = saved().votes[key];
    if (newest && newest.vote.seq > vote.seq) save(key, newest);
    else if (reply.ok)
      save(key, {
        vote: { ...vote, choices: reply.choices, seq: reply.seq },
        status: reply.seq < vote.seq ? 'kept' : 'counted',
      });
    else save(key, { vote, status: 'refused', reason: reply.message });
    return true;
  }

  async function sendAttack(): Promise<boolean> {
    const pending = Object.entries(store.getState().attacks).find(([, { status }]) => status === 'sending');
    if (!pending) return false;
    const [challenge, { moves }] = pending;
    const reply = await request(socket, 'attack', { code, phone, challenge, moves });
    if (!reply.ok && isTemporary(reply)) return false;
    saveAttack(
      challenge,
      reply.ok ? { moves, status: 'received' } : { moves, status: 'refused', reason: reply.message },
    );
    return true;
  }

  let isSending = false;
  async function flush(): Promise<void> {
    if (isSending) return;
    isSending = true;
    while (await sendNext());
    isSending = false;
  }

  const retry = setInterval(() => void Promise.all([flush(), fetchPicture()]), RETRY_MS);
  socket.on('screen', show);
  socket.on('ended', () => store.setState({ error: 'The lecturer has closed this room.' }));
  socket.on('connect', flush);
  socket.on('connect_error', () => store.setState({ waiting: UNREACHABLE.message }));
  socket.on('disconnect', () => store.setState({ isJoined: false }));
  return {
    store,
    vote(poll, choices) {
      const seq = (saved().votes[voteKey(poll)]?.vote.seq ?? 0) + 1;
      save(voteKey(poll), { vote: { poll: poll.id, round: poll.round, choices, seq }, status: 'sending' });
      void flush();
    },
    attack(challenge, moves) {
      const earlier = saved().attacks[challenge];
      if (earlier && (earlier.status !== 'refused' || earlier.moves === moves)) store.setState(saved());
      // An oversized message would close the connection, again after every reconnection.
      else if (moves.length > MAX_ATTACK_LENGTH || moves.split('~').length > MAX_ATTACK_MOVES)
        saveAttack(challenge, { moves: '', status: 'refused', reason: TOO_LONG });
      else saveAttack(challenge, { moves, status: 'sending' });
      void flush();
    },
    reconnect() {
      store.setState(saved());
      socket.disconnect().connect();
    },
    close() {
      clearInterval(retry);
      socket.disconnect();
    },
  };
}
