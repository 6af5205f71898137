/** Shows that a lesson goes back in time: the run on screen plays backward for a moment, under one line that says so. */
import { type ReactElement, use, useEffect, useLayoutEffect, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { createPlayer } from '../../playback/player/player.ts';
import { type RewoundSpan, watchRewinds } from '../../playback/player/rewinds.ts';
import { emptySubject } from '../../simulator/timeline/subject.ts';
import { NO_MARKS } from '../../views/shared/subject/marks.ts';
import { prefersReducedMotion } from '../../views/ui/reduced-motion.ts';
import { argumentOf, type FigureView } from './figure-view.ts';
import { IsVideo } from './is-video.ts';

/** In ms. It ends within the pause with which a stop begins. */
const DURATION = 800;
/** More pictures than this would only flicker. */
const STAGES = 6;
/** These inputs end a rewind at once, so that they act on the present. */
const INPUTS = ['pointerdown', 'keydown'];

interface RewindProps {
  readonly view: FigureView;
  /** Has the figure draw something else in the place of these parts of the view. */
  readonly onShow: (past: Partial<FigureView> | undefined) => void;
}

/** Returns the function that ends it. `view` is the one in which the span was last seen. */
function playBackward(
  view: FigureView,
  { run, from, to, protocol }: RewoundSpan,
  show: RewindProps['onShow'],
): () => void {
  const { marks = NO_MARKS, focus, show: panels, runNote } = view;
  const player = createPlayer(run, from, { present: () => protocol, onAct: () => undefined });
  show({
    player,
    runNote,
    ...(focus !== 'argument' && { focus, ...(panels && { show: panels }) }),
    marks: {
      ...NO_MARKS,
      // The picture keeps its layout.
      origin: marks.origin ?? { branch: run.branch, index: from, marks: { ...marks, argument: undefined } },
      subject: { ...emptySubject(to), isNamed: true },
      hidesQuorums: true,
      hidesOtherProperties: true,
      isLeftOut: () => true,
    },
  });
  const listening = new AbortController();
  const end = (): void => {
    if (listening.signal.aborted) return;
    listening.abort();
    show(undefined);
  };
  for (const input of INPUTS)
    addEventListener(input, () => flushSync(end), { capture: true, signal: listening.signal });
  const start = performance.now();
  const onFrame = (): void => {
    const stage = Math.floor(((performance.now() - start) / DURATION) * (STAGES + 1));
    if (listening.signal.aborted || stage > STAGES) return end();
    const index = Math.floor(from + ((to - from) * stage) / STAGES);
    if (index !== player.moment().index) player.seekIndex(index);
    requestAnimationFrame(onFrame);
  };
  requestAnimationFrame(onFrame);
  return end;
}

export function Rewind({ view, onShow }: RewindProps): ReactElement | null {
  const { player } = view;
  /** Counts the rewinds, so that the line fades anew for each. It is 0 once the reader has moved on. */
  const [count, setCount] = useState(0);
  const [isPlaying, setPlaying] = useState(false);
  const shown = useRef(view);
  const end = useRef<() => void>(undefined);
  // A table or a row of quorums shows no run, so there is nothing to go back in.
  const isAside = (argumentOf(view)?.kind ?? 'runs') !== 'runs';
  useLayoutEffect(() => {
    shown.current = view;
    if (isAside) end.current?.();
  });
  const isVideo = use(IsVideo);
  useEffect(() => {
    // The player reports it before the page changes.
    const unwatch = watchRewinds(player, (span) => {
      end.current?.();
      setCount((before) => (span ? before + 1 : 0));
      if (!span || isVideo || prefersReducedMotion()) return;
      end.current = playBackward(shown.current, span, (past) => {
        onShow(past);
        setPlaying(past !== undefined);
      });
    });
    return () => {
      unwatch();
      end.current?.();
    };
  }, [player, onShow, isVideo]);
  return count > 0 && !isAside ? (
    <p key={count} className="figure-rewind" aria-busy={isPlaying || undefined}>
      <svg viewBox="0 0 18 10" aria-hidden="true">
        <path d="M9 0 0 5l9 5zm9 0L9 5l9 5z" />
      </svg>
      Back in time
    </p>
  ) : null;
}
