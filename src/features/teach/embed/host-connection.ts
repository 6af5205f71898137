/** Connects an embedded view to its host: runs commands, reports changes and forwards unhandled keys. */
import type { HostKind } from './address.ts';
import { syncFrames } from './frame-sync.ts';
import { embedFrame, setHostKind } from './frame.ts';
import { isWanted, keyMessage, turnMessage, pageTurnOf } from './keys.ts';
import {
  type MessageId,
  type HostCommand,
  type HostCommandError,
  readHostCommand,
  VERSION,
} from './host-commands.ts';
import type { EmbeddedState, EmbeddedView } from './embedded-view.ts';
import { beginSplice, type SaveBlocker } from './splice.ts';

/** The operations that the embedded page uses. */
export interface HostConnection {
  /** Moves by one stop. At either end, the host changes slide. */
  readonly turn: (turn: 'next' | 'prev') => void;
  /** Requests a frame size in CSS px. */
  readonly size: (width: number, height: number) => void;
  /** See `Splice.assumeNoRecord`. */
  readonly assumeNoRecord: () => void;
  readonly close: () => void;
}

const NO_STEP: HostCommandError = { code: 'step', message: 'There is no such step here.' };
const BAD_STATE: HostCommandError = {
  code: 'state',
  message:
    'This state is damaged, belongs to another lesson or lab, or was saved by a newer version of Parley.',
};

/** Whether the host is a slide deck. */
export const isDeck = (host: HostKind): boolean => host === 'reveal' || host === 'slidev';

/** Serves the host until `close` is called. */
export function connectHost(
  embedded: EmbeddedView,
  onBlocked: (blocker: SaveBlocker | undefined) => void,
): HostConnection {
  const { box, session } = embedFrame();
  /** Whether the deck interrupted an animation. */
  let isStopped = false;
  let lastProgress = '';
  let lastStateKey = '';
  let lastSteps = embedded.steps;
  const copies = session === undefined ? undefined : syncFrames(embedded, session);
  const splice = embedFrame().host === 'splice' ? beginSplice(embedded, box, onBlocked) : undefined;
  if (embedFrame().isReportOnly) splice?.assumeNoRecord();
  /** Messages that arrived during a download; undefined at other times. */
  let deferred: unknown[] | undefined;

  const say = (type: string, id: MessageId, rest: Readonly<Record<string, unknown>>): void =>
    box.post({ parley: VERSION, type, ...(id !== undefined && { id }), ...rest });
  const sayState = (id?: MessageId): void => {
    const state = embedded.state();
    lastStateKey = embedded.changeKey(state);
    say('state', id, { state, score: embedded.score() });
  };
  const sayStep = (id?: MessageId): void => {
    const { place, title, steps } = embedded;
    if (steps !== lastSteps) say('steps', undefined, { place, title, steps });
    lastSteps = steps;
    const progress = embedded.progress();
    lastProgress = JSON.stringify(progress);
    say('step', id, { ...progress });
  };
  const refuse = (id: MessageId, refusal: HostCommandError): void => say('error', id, { ...refusal });

  function obey(order: HostCommand, id: MessageId): void {
    switch (order.type) {
      case 'next':
        embedded.next();
        break;
      case 'prev':
        embedded.back();
        break;
      case 'play':
        embedded.play();
        break;
      case 'pause':
        embedded.pause();
        break;
      case 'focus':
        window.focus();
        break;
      case 'goto': {
        const go = (): boolean => embedded.goTo(order.step, order.beat, order.at, order.stop);
        if (go()) break;
        if (embedded.loadStop)
          void afterLoading(embedded.loadStop(order.step ?? '', order.stop ?? order.beat), go, id, NO_STEP);
        else refuse(id, NO_STEP);
        return;
      }
      case 'setState': {
        const put = (state: EmbeddedState | undefined): boolean => {
          if (state) embedded.put(state);
          return state !== undefined;
        };
        if (put(embedded.read(order.state))) break;
        void afterLoading(embedded.migrate(order.state), put, id, BAD_STATE);
        return;
      }
      case 'getState':
        sayState(id);
        return;
    }
    sayStep(id);
  }

  /** Later messages wait for the download, in order to be answered in sequence. */
  async function afterLoading<T>(
    loading: Promise<T | undefined>,
    attempt: (loaded: T | undefined) => boolean,
    id: MessageId,
    refusal: HostCommandError,
  ): Promise<void> {
    const waiting: unknown[] = (deferred = []);
    const loaded = await loading.catch(() => undefined);
    deferred = undefined;
    if (!isOpen) return;
    if (attempt(loaded)) sayStep(id);
    else refuse(id, refusal);
    waiting.forEach(handleMessage);
  }

  function handleMessage(data: unknown): void {
    if (deferred) {
      deferred.push(data);
      return;
    }
    // reveal.js sends these to every frame of a slide.
    if (data === 'slide:start' || data === 'slide:stop') {
      setHostKind('reveal');
      onSlide(data === 'slide:start');
      return;
    }
    if (splice?.handleMessage(data)) return;
    const read = readHostCommand(data);
    if (read?.is === 'order') obey(read.order, read.id);
    else if (read) refuse(read.id, read.refusal);
  }

  function onSlide(isOurs: boolean): void {
    if (!isOurs) {
      isStopped = embedded.progress().playing;
      embedded.pause();
      return;
    }
    if (isStopped) embedded.play();
    isStopped = false;
    // Take focus so that the clicker's keys come here.
    window.focus();
  }

  function forwardTurn(turn: 'next' | 'prev'): void {
    box.post(turnMessage(embedFrame().host, turn));
    if (isDeck(embedFrame().host)) window.parent.focus();
  }

  function press(event: KeyboardEvent): void {
    const { defaultPrevented, altKey, ctrlKey, metaKey, repeat, isComposing } = event;
    if (defaultPrevented || altKey || ctrlKey || metaKey || repeat || isComposing || isWanted(event)) return;
    const turn = pageTurnOf(event);
    if (turn) forwardTurn(turn);
    else {
      const message = keyMessage(embedFrame().host, event);
      if (message === undefined) return;
      box.post(message);
    }
    // The deck handles the key, so the frame must not also scroll.
    if (isDeck(embedFrame().host)) event.preventDefault();
  }

  function changed(): void {
    copies?.changed();
    splice?.changed();
    const progress = JSON.stringify(embedded.progress());
    if (progress !== lastProgress || embedded.steps !== lastSteps) sayStep();
    if (!embedded.progress().playing && embedded.changeKey(embedded.state()) !== lastStateKey) sayState();
  }

  let isDue = false;
  let isOpen = true;
  /** One action changes several stores; batch them into one report. */
  function soon(): void {
    if (isDue) return;
    isDue = true;
    queueMicrotask(() => {
      isDue = false;
      if (isOpen) changed();
    });
  }

  const stops = [
    embedded.listen(soon, (answered) => say('answer', undefined, { ...answered, score: embedded.score() })),
    box.listen(handleMessage),
  ];
  window.addEventListener('keydown', press);
  say('ready', undefined, {
    version: VERSION,
    place: embedded.place,
    title: embedded.title,
    steps: embedded.steps,
  });
  changed();
  return {
    turn: (turn) => {
      if (!(turn === 'next' ? embedded.next() : embedded.back())) forwardTurn(turn);
    },
    size: (width, height) => {
      say('size', undefined, { width, height });
      splice?.size(width, height);
    },
    assumeNoRecord: () => splice?.assumeNoRecord(),
    close: () => {
      isOpen = false;
      window.removeEventListener('keydown', press);
      for (const stop of stops) stop();
      copies?.close();
      splice?.close();
    },
  };
}
