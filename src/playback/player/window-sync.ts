/** Synchronizes windows: each broadcasts its state on change and adopts the newer parts of any other. */
import { isNewer, readSyncMessage, type SyncedState, type SyncMessage } from './synced-state.ts';
import type { OpenChannel, Channel } from './channels.ts';

type Settings = Readonly<Record<string, unknown>>;

/** The name of the part that `changeKey` covers. */
const MAIN = '';
/** The revision of the state that the first window starts with. */
const OPENING = 1;

export interface WindowSyncOptions<State> {
  readonly session: string;
  /** This window's unique id. */
  readonly me: string;
  readonly transports: readonly OpenChannel[];
  /** Returns the local state. */
  readonly read: () => State;
  /** Applies a remote state. */
  readonly put: (state: State) => void;
  /** Validates a remote state. */
  readonly check: (state: unknown) => State | undefined;
  /** A key for change detection, which should ignore a running clock. */
  readonly changeKey: (state: State) => string;
  /**
   * Parts that `changeKey` leaves out. Each has its own revision, so that a key that is pressed in one window is not
   * undone by an animation that ends in the other at the same moment.
   */
  readonly settings?: {
    readonly of: (state: State) => Settings;
    readonly into: (state: State, settings: Settings) => State;
  };
  readonly onPointer: (at: readonly [x: number, y: number] | undefined) => void;
  /** Called for each hello or state message from another window. */
  readonly onOtherWindow: () => void;
  /** This window was opened from another, so the state that it starts with must not replace that one's. */
  readonly isSecond?: boolean | undefined;
  /** The state saved before a reload, if any. */
  readonly last?: SyncedState<State> | undefined;
  /** Saves the latest state for a reload. */
  readonly keep?: (latest: SyncedState<State>) => void;
}

export interface WindowSync {
  /** Broadcasts the local state if it has changed. */
  changed(): void;
  /** Broadcasts the pointer position. 30 calls per second are enough. */
  point(at: readonly [x: number, y: number] | undefined): void;
  /** Asks the other windows for their state. */
  hello(): void;
  close(): void;
}

/** Joins the windows of a session. */
export function syncWindows<State>(options: WindowSyncOptions<State>): WindowSync {
  const { me, read, put, check, changeKey, settings, keep } = options;
  const keysOf = (state: State): Readonly<Record<string, string>> => ({
    ...Object.fromEntries(
      Object.entries(settings?.of(state) ?? {}).map(([name, value]) => [name, JSON.stringify(value)]),
    ),
    [MAIN]: changeKey(state),
  });
  let latest: SyncedState<State> | undefined = options.last;
  let keys = latest ? keysOf(latest.state) : options.isSecond ? keysOf(read()) : {};
  let isPutting = false;
  const channels = options.transports.flatMap((open): readonly Channel[] => {
    const channel = open(options.session, onMessage);
    return channel ? [channel] : [];
  });
  const send = (message: SyncMessage<State>): void => {
    for (const channel of channels) channel.send(message);
  };

  function broadcast(): void {
    if (latest) send({ kind: 'state', ...latest, state: read() });
  }

  function onMessage(data: unknown): void {
    const message = readSyncMessage(data, check);
    if (!message || message.by === me) return;
    switch (message.kind) {
      case 'hello':
        broadcast();
        options.onOtherWindow();
        return;
      case 'pointer':
        options.onPointer(message.at);
        return;
      case 'state':
        options.onOtherWindow();
        merge(message);
    }
  }

  const revisionOf = (synced: SyncedState<State> | undefined, part: string): number =>
    synced?.parts?.[part] ?? synced?.rev ?? 0;

  function merge(theirs: SyncedState<State>): void {
    const isLater = isNewer(theirs, latest);
    const names = [MAIN, ...Object.keys(settings?.of(theirs.state) ?? {})];
    const taken = names.filter((part) => {
      const lead = revisionOf(theirs, part) - revisionOf(latest, part);
      return lead > 0 || (lead === 0 && isLater);
    });
    if (taken.length === 0 && !isLater) return;
    const own = read();
    const main = taken.includes(MAIN) ? theirs.state : own;
    const state =
      settings?.into(main, {
        ...settings.of(own),
        ...Object.fromEntries(
          Object.entries(settings.of(theirs.state)).filter(([name]) => taken.includes(name)),
        ),
      }) ?? main;
    const { rev, by } = isLater ? theirs : latest!;
    const parts = names.map(
      (part) => [part, Math.max(revisionOf(theirs, part), revisionOf(latest, part))] as const,
    );
    latest = { rev, by, state, parts: Object.fromEntries(parts) };
    isPutting = true;
    try {
      put(state);
    } finally {
      isPutting = false;
    }
    keys = keysOf(read());
    keep?.(latest);
  }

  const self: WindowSync = {
    changed() {
      if (isPutting) return;
      const state = read();
      const was = keys;
      keys = keysOf(state);
      const names = Object.keys(keys);
      if (names.every((part) => keys[part] === was[part])) return;
      // A second window counts on from the first one's opening state. With the same revision, their ids would decide.
      const rev = (latest?.rev ?? (options.isSecond ? OPENING : 0)) + 1;
      const parts = names.map(
        (part) => [part, keys[part] === was[part] ? revisionOf(latest, part) : rev] as const,
      );
      latest = { rev, by: me, state, parts: Object.fromEntries(parts) };
      keep?.(latest);
      broadcast();
    },
    point(at) {
      send({ kind: 'pointer', by: me, at });
    },
    hello() {
      send({ kind: 'hello', by: me });
    },
    close() {
      for (const channel of channels) channel.close();
    },
  };
  return self;
}
