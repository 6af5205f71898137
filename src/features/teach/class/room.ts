/** The lecturer's room. It is kept in localStorage, which both presentation windows share and a reload keeps. */
import * as v from 'valibot';
import { createStore } from 'zustand/vanilla';
import { readAs } from '../../../playback/player/validation.ts';
import { roomCode, token } from './logic/messages.ts';
import { separateServer } from '../../../app/shell/class-server.ts';
import { recall, remember } from '../../../app/shell/local-storage.ts';
import { isTable } from '../../../app/shell/stored-table.ts';
import { currentSession } from '../../../app/presentation/session-id.ts';
import { restoreRoom } from '../../../stored/class/restore-room.ts';

const roomSchema = v.object({
  code: roomCode,
  key: token,
  /** Sites of one origin share their storage, and a key must not reach another site's server. */
  server: v.optional(v.string()),
  /** In ms since 1970. */
  opened: v.number(),
  /** The `ID_FORMAT` with which it was opened. */
  idFormat: v.number(),
  showsCode: v.boolean(),
  /** What the server last reported. It is kept, so that a reload does not interrupt the phones' challenge. */
  takesAttacks: v.optional(v.boolean()),
  /** The rounds whose results are shown, by `voteKey`. */
  revealed: v.array(v.string()),
  /** How often a presentation has started over. Each time, the questions get new polls. */
  restarts: v.optional(v.number()),
  /** The value of `restarts` that each tab's polls have, by session. */
  sessions: v.optional(v.record(v.string(), v.number())),
  /** A vote on the next fault. It applies only at the stop `at`. */
  fault: v.optional(
    v.object({
      id: v.string(),
      at: v.string(),
      action: v.picklist(['crash', 'isolate']),
      nodes: v.pipe(v.array(v.string()), v.readonly()),
    }),
  ),
});
export type HostedRoom = v.InferOutput<typeof roomSchema>;
export type FaultVote = NonNullable<HostedRoom['fault']>;

function stored(): HostedRoom | undefined {
  const saved = recall('class', isTable);
  const restored = saved && restoreRoom(saved, Date.now());
  const room = readAs(roomSchema, restored);
  if (!room || room.server !== separateServer()) return undefined;
  if (restored !== saved) remember('class', restored);
  return room;
}

export const roomStore = createStore(() => ({ room: stored() }));

addEventListener('storage', ({ key }) => key === 'parley.class' && roomStore.setState({ room: stored() }));

export function setRoom(room: HostedRoom | undefined): void {
  remember('class', room);
  roomStore.setState({ room });
}

export function updateRoom(change: Partial<HostedRoom>): void {
  const room = stored();
  if (room) setRoom({ ...room, ...change });
}

/** The value of `restarts` that this tab's polls have. */
export const ownRestarts = ({ sessions, restarts = 0 }: HostedRoom): number =>
  sessions?.[currentSession() ?? ''] ?? restarts;

const withOwn = ({ sessions }: HostedRoom, restarts: number): HostedRoom['sessions'] => ({
  ...sessions,
  [currentSession() ?? '']: restarts,
});

/** From now on, this tab keeps its votes and closed rounds when another tab starts over. */
export function keepPolls(): void {
  const room = stored();
  if (room) updateRoom({ sessions: withOwn(room, ownRestarts(room)) });
}

/** The earlier votes stay on the server, for the export. */
export function restartPolls(): void {
  const room = stored();
  const restarts = (room?.restarts ?? 0) + 1;
  if (room) updateRoom({ restarts, sessions: withOwn(room, restarts), fault: undefined });
}

export function setRevealed(key: string, isRevealed: boolean): void {
  const others = stored()?.revealed.filter((other) => other !== key) ?? [];
  updateRoom({ revealed: isRevealed ? [...others, key] : others, showsCode: false });
}
