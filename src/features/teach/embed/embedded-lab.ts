/** Adapts the lab to the embed API. Its state is its URL. */
import { createStore } from 'zustand/vanilla';
import { MOST_MOMENTS } from '../../../simulator/drivers/replay.ts';
import type { Player } from '../../../playback/player/player.ts';
import { readRoute } from '../../../playback/links/route.ts';
import { type EmbeddedProgress, type EmbeddedState, type EmbeddedView, isStateOf } from './embedded-view.ts';

/** The page calls `written` whenever it updates the URL. */
export interface EmbeddedLab extends EmbeddedView {
  readonly written: (hash: string) => void;
}

/** `open` navigates to another URL of this lab. */
export function embeddedLab(
  player: Player,
  scenario: { readonly id: string; readonly title: string },
  open: (hash: string) => void,
): EmbeddedLab {
  const place = `lab/${player.protocol.id}/${scenario.id}`;
  const address = createStore<{ readonly hash: string }>(() => ({ hash: window.location.hash }));
  // Opening an older link rewrites it. A host that sends that link again on `ready` must not reopen it forever.
  const requested = window.location.hash;
  let opened: string | undefined;
  const state = (): EmbeddedState => ({ v: 1, place, hash: address.getState().hash });
  const progress = (): EmbeddedProgress => {
    const { index, playing } = player.store.getState();
    const count = player.run().branch.moments.length;
    // A lab can always advance, so `last` is never true.
    return {
      step: undefined,
      beat: 0,
      title: scenario.title,
      number: index + 1,
      count,
      first: index === 0,
      last: false,
      playing,
    };
  };
  return {
    place,
    title: scenario.title,
    steps: [],
    written: (hash) => {
      opened ??= hash;
      address.setState({ hash });
    },
    progress,
    next: () => {
      player.stepMessage(1);
      return true;
    },
    back: () => {
      if (player.store.getState().index === 0) return false;
      player.stepEvent(-1);
      return true;
    },
    goTo: (_, __, at) => {
      if (at >= player.run().branch.moments.length) return false;
      player.seekIndex(at);
      return true;
    },
    play: () => player.play(),
    pause: () => player.stop(),
    state,
    merge: state,
    migrate: () => Promise.resolve(undefined),
    read: (data) => {
      if (!isStateOf(place, data) || typeof data.hash !== 'string') return undefined;
      const route = readRoute(data.hash);
      const isHere =
        route.page === 'lab' &&
        route.protocol === player.protocol.id &&
        route.scenario === scenario.id &&
        (route.at ?? 0) <= MOST_MOMENTS;
      return isHere ? { v: 1, place, hash: `#${data.hash.replace(/^#/, '')}` } : undefined;
    },
    put: ({ hash }) => {
      if (
        typeof hash === 'string' &&
        (hash === requested ? (opened ?? hash) : hash) !== address.getState().hash
      )
        open(hash);
    },
    changeKey: ({ hash }) => String(hash),
    score: () => undefined,
    listen: (onChange) => {
      const stops = [address.subscribe(onChange), player.store.subscribe(onChange)];
      return () => {
        for (const stop of stops) stop();
      };
    },
  };
}
