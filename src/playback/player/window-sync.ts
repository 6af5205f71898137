/** Synchronizes windows: each broadcasts its state on change and adopts any newer one. */
import { isNewer, readSyncMessage, type SyncedState, type SyncMessage } from './synced-state.ts';
import type { OpenChannel, Channel } from './channels.ts';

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
  readonly onPointer: (at: readonly [x: number, y: number] | undefined) => void;
  /** Called for each hello or state message from another window. */
  readonly onOtherWindow: () => void;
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
  const { me, read, put, check, changeKey, keep } = options;
  let latest: SyncedState<State> | undefined = options.last;
  let signature = latest ? changeKey(latest.state) : undefined;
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
        if (isNewer(message, latest)) take(message);
    }
  }

  function take({ rev, by, state }: SyncedState<State>): void {
    latest = { rev, by, state };
    isPutting = true;
    try {
      put(state);
    } finally {
      isPutting = false;
    }
    signature = changeKey(read());
    keep?.(latest);
  }

  const self: WindowSync = {
    changed() {
      if (isPutting) return;
      const state = read();
      const now = changeKey(state);
      if (now === signature) return;
      signature = now;
      latest = { rev: (latest?.rev ?? 0) + 1, by: me, state };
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
