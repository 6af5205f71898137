/** Plays a failing run on the sequence diagram and the logs, with a list of its steps. */
import { type ReactElement, useEffect, useMemo, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { latest, type Run } from '../../../simulator/drivers/run.ts';
import type { Failure } from '../logic/testing/failure.ts';
import { createPlayer } from '../../../playback/player/player.ts';
import { Button } from '../../../views/ui/Button.tsx';
import { MarksContext, NO_MARKS } from '../../../views/shared/subject/marks.ts';
import { useSize } from '../../../views/shared/drawing/size.ts';
import { useWatch } from '../../checker/useWatch.ts';
import { useShortcuts } from '../../../app/shell/keyboard.ts';
import { markAt } from '../../../app/workbench/steps/listed-step.ts';
import { useFolding } from '../../../app/workbench/steps/useFolding.tsx';
import { HandlerSteps } from './HandlerSteps.tsx';
import { KeySteps } from './KeySteps.tsx';
import { RunPicture } from './RunPicture.tsx';
import { stepsOf } from './steps.ts';

/** In a longer run, the list leaves out the early steps that changed nothing, or only built up a long log or a high term. */
const SHORT = 40;

/** A shortened run leaves most messages in flight for ever. They play no part in it, so they are not drawn. */
function withoutStrays({ protocol, branch }: Run, { isCut, focus }: Failure): Run {
  const used = new Set(branch.moments.map(({ message }) => message?.id));
  // In a run that goes on, the recent ones are still to arrive.
  const recent = isCut ? branch.moments[focus]!.world.now : Infinity;
  const moments = branch.moments.map((moment) => ({
    ...moment,
    world: {
      ...moment.world,
      inFlight: moment.world.inFlight.filter(({ id, sentAt }) => used.has(id) || sentAt >= recent),
    },
  }));
  return { protocol, branch: { ...branch, moments } };
}

const hasFocus = (): boolean => Boolean(document.activeElement?.closest('.build-run'));

interface Props {
  readonly run: Run;
  readonly failure: Failure;
  /** Reports the handler of each step that the reader goes to. */
  readonly onHandler: (handler: string | undefined, isFirst: boolean) => void;
}

export function FailingRun({ run, failure, onHandler }: Props): ReactElement {
  const last = latest(run).index;
  const focus = Math.min(Math.max(failure.focus, 1), last);
  // Acting on the figure would leave the run.
  const [player] = useState(() =>
    createPlayer(withoutStrays(run, failure), focus, { onAct: () => undefined }),
  );
  const index = useStore(player.store, (state) => state.index);
  const steps = useMemo(() => stepsOf(run), [run]);
  const body = useRef<HTMLDivElement>(null);
  const size = useSize(body);
  const { wrong } = failure;
  const [listed, foldingSwitch] = useFolding(
    steps,
    index,
    ({ at, isRoutine }) =>
      last > SHORT &&
      (isRoutine || (failure.isLarge === true && at < focus - SHORT)) &&
      (wrong ? !markAt(wrong, at) : at < focus),
  );
  const { isPlaying, ...playback } = useWatch(player);
  const hasMoved = useRef(false);
  useEffect(() => () => player.close(), [player]);
  useEffect(() => onHandler(steps[index - 1]?.handler, !hasMoved.current), [steps, index, onHandler]);

  const goTo = (next: number): void => {
    hasMoved.current = true;
    playback.stop();
    player.seekIndex(next);
  };
  const play = (): void => {
    hasMoved.current = true;
    playback.play(index === last ? (last <= SHORT ? 0 : Math.max(0, focus - SHORT / 4)) : index, last);
  };
  const marks = useMemo(
    () => ({
      ...NO_MARKS,
      ...(last <= SHORT && { step: { from: 0, to: last } }),
      stop: { from: Math.max(0, index - 1), to: index },
    }),
    [index, last],
  );
  const [before, after] = [listed.findLast(({ at }) => at < index), listed.find(({ at }) => at > index)];
  const back = (): void => before && goTo(before.at);
  const forward = (): void => after && goTo(after.at);
  useShortcuts([
    { keys: ['←'], when: hasFocus, repeats: true, run: back },
    { keys: ['→'], when: hasFocus, repeats: true, run: forward },
  ]);
  return (
    <div className="build-run">
      <KeySteps run={run} failure={failure} current={index} onChoose={goTo} />
      <div className="build-run-body" ref={body}>
        <MarksContext value={marks}>{size && <RunPicture player={player} room={size.height} />}</MarksContext>
        {size && <HandlerSteps steps={listed} wrong={wrong} current={index} onChoose={goTo} />}
      </div>
      <div className="build-bar">
        <Button icon={isPlaying ? 'pause' : 'play'} onClick={() => (isPlaying ? goTo(index) : play())}>
          {isPlaying ? 'Pause' : 'Play'}
        </Button>
        <Button aria-disabled={!before} onClick={back}>
          Back
        </Button>
        <Button aria-disabled={!after} onClick={forward}>
          Next step
        </Button>
        <span className="aside" role="status">
          {`Step ${index} of ${last}${failure.isCut ? ', and the run goes on' : ''}`}
          {!isPlaying && <span className="visually-hidden">{`. ${steps[index - 1]?.says ?? ''}`}</span>}
        </span>
        {foldingSwitch}
      </div>
    </div>
  );
}
