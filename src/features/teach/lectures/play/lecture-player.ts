/** Moves through a lecture: from stop to stop, from item to item, and into another lesson and back. */
import { createStore, type StoreApi } from 'zustand/vanilla';
import { messageOf } from '../../../../engine/words.ts';
import { isPoll } from '../../../../course/lesson/lesson.ts';
import {
  type LessonPlayer,
  type LessonState,
  type LessonSurroundings,
  pickKey,
} from '../../../../playback/player/lesson-player-types.ts';
import {
  restoreLessonState,
  type SavedLessonState,
  saveLessonState,
} from '../../../../playback/player/lesson-state.ts';
import type { SequencedPlayer, PlayerSequence } from '../../../../app/presentation/sequence.ts';
import { demoWithPartId } from '../content/demo-library.ts';
import { itemPlayer } from '../content/item-player.ts';
import { stepWithItemId } from '../content/lesson-library.ts';
import { isSlideAt, type LoadedItem } from '../content/load-items.ts';
import { loadDetour, type LoadedLecture } from '../content/load-lecture.ts';
import { numberedItemAt, numberedItems } from '../content/numbering.ts';
import { slideContentOf } from '../content/slide-content.ts';
import { isOffScript } from '../../../../playback/player/position.ts';
import { setAudience } from '../../../../app/stop/audience.ts';
import { hasMoves } from '../../../../app/workbench/task-input.ts';
import { LECTURE_PREFIX, wholeItemId } from '../../../../course/lesson/ids/id.ts';

/** A lesson that is visited to answer a question. Its items are numbered after the lecture's. */
interface Detour {
  readonly lesson: string;
  readonly items: readonly LoadedItem[];
  /** The item and stop to return to. */
  readonly index: number;
  readonly stop: number;
  readonly state: SavedLessonState | undefined;
}

export interface LecturePosition {
  readonly index: number;
  readonly current: LoadedItem;
  /** The item that follows the last stop. */
  readonly upcoming: LoadedItem | undefined;
  readonly lessonPlayer: SequencedPlayer;
  readonly detour: Detour | undefined;
  readonly warning: string | undefined;
}

type Prepare = (lessonPlayer: LessonPlayer) => void;

export interface LecturePlayer extends LoadedLecture, PlayerSequence {
  readonly store: StoreApi<LecturePosition>;
  /** Goes to the start of an item. */
  readonly go: (index: number) => void;
  /** Goes to `ITEM/STOP`, or to a detour from there: `ITEM/STOP/LESSON/STEP/STOP`. */
  readonly open: (path: readonly string[], prepare?: Prepare) => Promise<void>;
  readonly endDetour: () => void;
}

/** Back must not show a reader the answer to a question that they have skipped. */
function lastStopToShow({ playback: { stops }, store, lesson }: LessonPlayer): number {
  const { picks, audience } = store.getState();
  const skipped = stops.findIndex(({ step, asks }) => {
    const question = lesson.steps[step]!.blocks[asks ?? -1];
    return question?.kind === 'predict' && !isPoll(question) && !picks[pickKey({ step }, asks!)]?.length;
  });
  return skipped < 0 || audience === 'class' ? stops.length - 1 : skipped;
}

/** `onOtherRevision` is called when another window shows a different version of the lecture. */
export function createLecturePlayer(
  loaded: LoadedLecture,
  onOtherRevision: (revision: string, path: readonly string[]) => void,
): LecturePlayer {
  const { lecture } = loaded;
  const items = [...loaded.items, loaded.closing];
  const store = createStore(() => ({}) as LecturePosition);
  /** Counts moves, so that a detour which loads slowly cannot undo a later one. */
  let moves = 0;

  function positionAt(index: number, detour?: Detour): LecturePosition {
    const all = [...items, ...(detour?.items ?? [])];
    const current = all[index]!;
    const about = { ...lecture, id: LECTURE_PREFIX + loaded.key };
    const lessonPlayer = Object.assign(itemPlayer(all, index, about, surroundingsOf(current)), {
      sequence: self,
    });
    return {
      index,
      current,
      lessonPlayer,
      detour,
      upcoming: all[index + 1] ?? (detour && all[detour.index]),
      warning: undefined,
    };
  }

  /** The new lesson player is prepared before it is published, so that other windows never see an intermediate state. */
  function show(index: number, detour: Detour | undefined, prepare?: Prepare): void {
    moves++;
    const before = store.getState();
    if (before.index === index && before.detour === detour) {
      before.lessonPlayer.go(0);
      prepare?.(before.lessonPlayer);
      return;
    }
    const position = positionAt(index, detour);
    const { picks, audience } = before.lessonPlayer.store.getState();
    const kept = Object.entries(picks).filter(
      ([key]) => detour === before.detour || Number.parseInt(key, 10) < items.length,
    );
    position.lessonPlayer.store.setState({ picks: Object.fromEntries(kept) });
    setAudience(position.lessonPlayer, audience);
    position.lessonPlayer.player.setSpeed(before.lessonPlayer.player.store.getState().speed);
    prepare?.(position.lessonPlayer);
    store.setState(position);
    before.lessonPlayer.close();
  }

  function turn(by: number, prepare?: Prepare): void {
    const { index, detour } = store.getState();
    if (detour ? detour.items[index + by - items.length] : items[index + by])
      show(index + by, detour, prepare);
    else self.endDetour();
  }

  const lessonState = (): LessonState => self.lessonPlayer().store.getState();
  const isAtStart = (): boolean =>
    !isOffScript(lessonState()) && lessonState().stopIndex === 0 && !hasMoves(self.lessonPlayer().player);
  /** A student sees a solution only by asking for it, because that ends the attempt. */
  const hidesSolution = (one: LoadedItem | undefined): boolean =>
    one?.item.kind === 'practice' && lessonState().audience !== 'class';

  function turnForward(): boolean {
    const { lessonPlayer, current } = store.getState();
    const { player, playback } = lessonPlayer;
    const open = lessonPlayer.openQuestion()?.prediction;
    // A reader has no results to see, so a poll without an explanation has nothing to reveal.
    const isBarePoll = open?.unscripted && isPoll(open) && open.why.length === 0;
    if (isBarePoll && lessonState().audience !== 'class' && !isOffScript(lessonState()))
      player.dispatch({ kind: 'next' });
    const { mode, stopIndex } = lessonState();
    const isAtEnd = stopIndex === playback.stops.length - 1 || (isAtStart() && hidesSolution(current));
    const isLabRunning = self.isRunningFreely();
    if (isAtEnd && (mode === 'resting' || isLabRunning)) turn(1, (next) => next.go(0, true));
    // The run may be what answers the question, so it goes on.
    else if (isLabRunning) player.open({ ...player.position(), stopIndex: stopIndex + 1 });
    else return false;
    return true;
  }

  function turnBack(): boolean {
    if (!isAtStart()) return false;
    if (hidesSolution(items[store.getState().index - 1])) turn(-1);
    else turn(-1, (previous) => previous.go(lastStopToShow(previous)));
    return true;
  }

  const surroundingsOf = ({ item }: LoadedItem): LessonSurroundings => ({
    isOpenEnded: item.kind === 'lab',
    turn: (direction) => (direction === 1 ? turnForward() : turnBack()),
    nextStep() {
      const { index } = store.getState();
      turn((numberedItemAt(items, index)?.end ?? index + 1) - index);
    },
    previousStep() {
      const { index } = store.getState();
      const from = isAtStart() ? index - 1 : index;
      turn((numberedItemAt(items, from)?.index ?? from) - index);
    },
    goToStep: self.go,
  });

  const self: LecturePlayer = {
    ...loaded,
    id: lecture.id,
    store,
    subscribe: store.subscribe,
    lessonPlayer: () => store.getState().lessonPlayer,
    isSlide: () => isSlideAt(store.getState().current, self.lessonPlayer().currentStop().stopNumber),
    slide: () => (self.isSlide() ? slideContentOf(store.getState().current) : undefined),
    plannedStep: () => store.getState().detour?.index ?? store.getState().index,
    go: (index) => items[index] && show(index, undefined),
    goToNumber: (number) => self.go(numberedItems(loaded.items)[number - 1]?.index ?? -1),
    // A lab run has no last event, so the clicker must be able to leave it, or to answer the question beside it.
    isRunningFreely() {
      const [{ item, questions }, { mode, audience }] = [store.getState().current, lessonState()];
      return (
        item.kind === 'lab' &&
        audience === 'class' &&
        (mode === 'running-on' || (mode === 'what-if' && questions.length > 0))
      );
    },
    path() {
      const { current, lessonPlayer, detour } = store.getState();
      const here = [...current.item.id.split('/'), String(lessonPlayer.currentStop().stopNumber)];
      return detour ? [items[detour.index]!.item.id, String(detour.stop), ...here] : here;
    },
    async open([id, stop = '0', lesson, step, detourStop = '0'], prepare) {
      const found = id === undefined ? 0 : items.findIndex(({ item }) => item.id === id);
      const index = Math.max(0, found);
      const whole =
        found < 0 && items.find(({ item, target }) => target.passage && item.id === wholeItemId(id!));
      if (whole) {
        await self.open([wholeItemId(id!)], prepare);
        store.setState({
          warning: `This ${whole.target.demo ? 'demonstration' : 'passage'} has changed, so it opened at its beginning.`,
        });
        return;
      }
      const formerDemo = found < 0 && (await demoWithPartId(id!));
      const former = formerDemo || (found < 0 && (await stepWithItemId(id!)));
      if (former) {
        await self.open([items[0]!.item.id, '0', ...former, stop], prepare);
        store.setState({
          warning: formerDemo
            ? 'This lecture no longer has that demonstration, so it opened as a detour.'
            : 'This lecture no longer has that step, so it opened in its lesson.',
        });
        return;
      }
      const at =
        (wanted: string): Prepare =>
        (lessonPlayer) => {
          if (found >= 0) lessonPlayer.go(Number(wanted));
          prepare?.(lessonPlayer);
        };
      const before = store.getState();
      if (lesson === undefined) show(index, undefined, at(stop));
      else {
        const move = ++moves;
        const state =
          before.index === index && before.lessonPlayer.currentStop().stopNumber === Number(stop)
            ? saveLessonState(before.lessonPlayer)
            : before.detour?.state;
        try {
          const detour =
            before.detour?.lesson === lesson
              ? before.detour
              : { lesson, index, stop: Number(stop), state, items: await loadDetour(lesson, lecture) };
          const offset = detour.items.findIndex(({ target }) => target.step.id === step);
          if (move === moves) show(items.length + Math.max(0, offset), detour, at(detourStop));
        } catch (error) {
          if (move === moves && self.plannedStep() !== index) show(index, undefined);
          store.setState({ warning: `The detour cannot be shown: ${messageOf(error)}.` });
        }
      }
      if (found < 0)
        store.setState({
          warning: `This lecture has no item “${id!.slice(0, 40)}”, so it opened at the beginning.`,
        });
    },
    follow(revision, path, prepare) {
      if (revision !== loaded.revision) onOtherRevision(revision, path);
      else if (path.slice(0, -1).join() !== self.path().slice(0, -1).join()) void self.open(path, prepare);
      else {
        moves++;
        prepare(self.lessonPlayer());
      }
    },
    endDetour() {
      const { detour } = store.getState();
      if (detour)
        show(detour.index, undefined, (lessonPlayer) =>
          detour.state ? restoreLessonState(lessonPlayer, detour.state) : lessonPlayer.go(detour.stop),
        );
    },
  };
  store.setState(positionAt(0));
  return self;
}
