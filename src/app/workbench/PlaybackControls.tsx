/** The playback bar: time controls and network-wide faults. */
import type { ReactElement, ReactNode } from 'react';
import { useStore } from 'zustand';
import { useShallow } from 'zustand/shallow';
import { due } from '../../engine/enabled.ts';
import { type Player, SPEEDS } from '../../player/player.ts';
import { Button, IconButton } from '../../ui/Button.tsx';
import { Notice } from './lazy-parts.ts';
import { TEXT_THROTTLE_MS, usePlayer } from './hooks.ts';
import { Select } from '../../ui/Select.tsx';
import './playback-controls.css';

export interface PlaybackControlsProps {
  readonly player: Player;
  readonly onPartition: () => void;
  readonly onToggle: () => void;
  /** In a lesson Home and End belong to its steps. */
  readonly kind: 'lab' | 'lesson';
  readonly aside: ReactNode;
  /** Manual mode: disables playing and stepping past the end. */
  readonly manual?: boolean | undefined;
}

/** Slower or faster by one notch. */
export function nextSpeed(speed: number, direction: 1 | -1): number {
  const at = SPEEDS.findIndex((known) => known === speed);
  return SPEEDS[Math.min(Math.max(at + direction, 0), SPEEDS.length - 1)] ?? 1;
}

/** The current time and event number. */
function Now({ player }: { readonly player: Player }): ReactElement {
  const { index, moment } = usePlayer(player, TEXT_THROTTLE_MS);
  return (
    <output className="transport-time" data-testid="time">
      {`${Math.round(moment.world.now).toLocaleString('en').replaceAll(',', ' ')} ms · event ${index}`}
    </output>
  );
}

/** The bar under the figure. */
export function PlaybackControls(props: PlaybackControlsProps): ReactElement {
  const { player, onPartition, onToggle, kind, aside, manual = false } = props;
  const { playing: isMoving, speed, runs, current, notice } = usePlayer(player, Infinity);
  const playing = isMoving && !manual;
  const { branch } = player.run();
  // Select only these flags, so that most moments cause no render.
  const { isStart, isEnd, isStuck, isParted } = useStore(
    player.store,
    useShallow(({ runs, current, index }) => {
      const { moments } = runs[current]!.branch;
      const isLast = index === moments.length - 1;
      return {
        isStart: index === 0,
        isEnd: isLast,
        isStuck: isLast && (manual || !due(moments[index]!.world)),
        isParted: moments[index]!.world.cuts.some((bits) => bits !== 0),
      };
    }),
  );
  const fork = branch.forked;
  return (
    <footer className="transport" aria-label="Time">
      <div className="transport-row abreast" role="toolbar" aria-label="Playback">
        <IconButton
          name="Go to start"
          className="transport-end"
          kbd={kind === 'lab' ? 'Home' : undefined}
          icon="to-start"
          onClick={() => player.toStart()}
          disabled={isStart}
        />
        <IconButton
          name="Back one message"
          kbd="["
          icon="message-back"
          onClick={() => player.stepMessage(-1)}
          disabled={isStart}
        />
        <IconButton
          name="Previous event"
          icon="step-back"
          onClick={() => player.stepEvent(-1)}
          disabled={isStart}
        />
        <Button
          variant="primary"
          className="transport-play"
          onClick={onToggle}
          disabled={manual || (isStuck && !playing)}
          icon={playing ? 'pause' : 'play'}
          aria-keyshortcuts="K"
        >
          {playing ? 'Pause' : 'Play'}
        </Button>
        <IconButton
          name="Next event"
          icon="step-forward"
          onClick={() => player.stepEvent(1)}
          disabled={isStuck}
        />
        <IconButton
          name="Forward one message"
          kbd="]"
          icon="message-forward"
          onClick={() => player.stepMessage(1)}
          disabled={isStuck}
        />
        <IconButton
          name="Go to end"
          className="transport-end"
          kbd={kind === 'lab' ? 'End' : undefined}
          icon="to-end"
          onClick={() => player.toEnd()}
          disabled={isEnd}
        />
        <label className="transport-speed">
          <span className="visually-hidden">Speed</span>
          <Select
            value={String(speed)}
            choices={SPEEDS.map((known) => ({ value: String(known), label: `${known}×` }))}
            onChoose={(chosen) => player.setSpeed(Number(chosen))}
          />
        </label>
        <Now player={player} />
        {runs.length > 1 && (
          <label className="transport-lines">
            <span className="visually-hidden">Branch</span>
            <Select
              value={String(current)}
              data-testid="lines"
              choices={runs.map(({ branch: { forked } }, i) => ({
                value: String(i),
                label: forked ? `What if ${i}, from event ${forked.index}` : 'Original run',
              }))}
              onChoose={(chosen) => {
                const to = Number(chosen);
                const shared = to < current ? fork?.index : runs[to]?.branch.forked?.index;
                player.goTo(to, shared);
              }}
            />
          </label>
        )}
        <span className="transport-gap" />
        {notice !== undefined && (
          <div data-testid="notice">
            <Notice tone="gold" onDismiss={() => player.dismissNotice()}>
              {notice}
            </Notice>
          </div>
        )}
        <Button variant="quiet" icon="scissors" onClick={onPartition} kbd="J">
          Partition
        </Button>
        {isParted && (
          <Button variant="quiet" icon="heal" onClick={() => player.act({ kind: 'heal' })}>
            Heal
          </Button>
        )}
        {aside}
      </div>
    </footer>
  );
}
