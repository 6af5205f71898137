/** The playback bar: time controls and network-wide faults. */
import { type ReactElement, type ReactNode, useId, useState } from 'react';
import { useStore } from 'zustand';
import { useShallow } from 'zustand/shallow';
import { upcoming } from '../../../simulator/drivers/run.ts';
import { type Player, SPEEDS } from '../../../playback/player/player.ts';
import { Button, IconButton } from '../../../views/ui/Button.tsx';
import { NetworkSliders, Notice } from './lazy-parts.ts';
import { TEXT_THROTTLE_MS, usePlayer } from './hooks.ts';
import { Select } from '../../../views/ui/Select.tsx';
import { UndoButtons } from './UndoButtons.tsx';
import { useHasHistory } from './undo.ts';
import './playback-controls.css';

export interface PlaybackControlsProps {
  readonly player: Player;
  readonly onPartition: () => void;
  readonly onToggle: () => void;
  readonly onNextKeyEvent?: (() => void) | undefined;
  /** In a lesson, Home and End belong to its steps, and Next is the only primary button. */
  readonly kind: 'lab' | 'lesson';
  /** Follows Play. */
  readonly modeSwitch?: ReactNode;
  /** Take the place of Step and the speed while the run is by hand. Play then ends that. */
  readonly moves?: ReactNode;
  /** Only the user's moves may extend the run, so Play is off. */
  readonly isGame?: boolean;
  /** Where there is room, the sliders for delay and loss need not wait for the further controls. */
  readonly showsSliders?: boolean;
  readonly aside?: ReactNode;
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
    <span translate="no" className="playback-time" data-testid="time">
      {`${Math.round(moment.world.now).toLocaleString('en').replaceAll(',', ' ')} ms · event ${index}`}
    </span>
  );
}

/** Switches between the original run and its what-ifs. */
function BranchMenu({ player }: { readonly player: Player }): ReactElement | null {
  const { runs, current } = usePlayer(player, Infinity);
  if (runs.length === 1) return null;
  return (
    <Select
      aria-label="Branch"
      value={String(current)}
      data-testid="lines"
      choices={runs.map(({ branch: { forked } }, i) => ({
        value: String(i),
        label: forked ? `What if ${i}, from event ${forked.index}` : 'Original run',
      }))}
      onChoose={(chosen) => {
        const to = Number(chosen);
        player.goTo(to, runs[to < current ? current : to]?.branch.forked?.index);
      }}
    />
  );
}

/** The bar under the figure. */
export function PlaybackControls(props: PlaybackControlsProps): ReactElement {
  const {
    player,
    onPartition,
    onToggle,
    onNextKeyEvent,
    kind,
    modeSwitch,
    moves,
    isGame,
    showsSliders,
    aside,
  } = props;
  const manual = useStore(player.store, ({ mode }) => mode === 'manual');
  const [isExpanded, setExpanded] = useState(false);
  const hasHistory = useHasHistory(player);
  const rest = useId();
  // Select only these values, so that most moments cause no render.
  const { playing, speed, notice, isStart, isEnd, isStuck, isParted } = useStore(
    player.store,
    useShallow((state) => {
      const { runs, current, index, workload } = state;
      const { moments } = runs[current]!.branch;
      const isLast = index === moments.length - 1;
      return {
        playing: state.playing && !manual,
        speed: state.speed,
        notice: state.notice,
        isStart: index === 0,
        isEnd: isLast,
        isStuck: isLast && (manual || !upcoming(runs[current]!, workload)),
        isParted:
          moments[index]!.world.cuts.some((bits) => bits !== 0) || 'slow' in moments[index]!.world.network,
      };
    }),
  );
  return (
    <footer className="playback" aria-label="Time">
      {notice !== undefined && (
        <div className="playback-notice" data-testid="notice">
          <Notice tone="gold" onDismiss={() => player.dismissNotice()}>
            {notice}
          </Notice>
        </div>
      )}
      <div className="playback-row hstack" role="toolbar" aria-label="Playback">
        <Button
          variant={kind === 'lab' ? 'primary' : 'default'}
          className="playback-play"
          onClick={onToggle}
          disabled={manual ? isGame || !moves : isStuck && !playing}
          icon={playing ? 'pause' : 'play'}
          aria-keyshortcuts="K"
        >
          {playing ? 'Pause' : 'Play'}
        </Button>
        {modeSwitch}
        {moves || (
          <>
            <Button className="playback-step" onClick={() => player.stepEvent(1)} disabled={isStuck}>
              Step
            </Button>
            <Select
              aria-label="Speed"
              className="playback-speed"
              value={String(speed)}
              choices={SPEEDS.map((known) => ({ value: String(known), label: `${known}×` }))}
              onChoose={(chosen) => player.setSpeed(Number(chosen))}
            />
          </>
        )}
        <IconButton
          name="More playback controls"
          icon="more"
          aria-expanded={isExpanded}
          aria-controls={rest}
          onClick={() => setExpanded(!isExpanded)}
        />
        <div id={rest} className="playback-rest" hidden={!isExpanded}>
          <IconButton
            name="Go to start"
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
          <IconButton
            name="Forward one message"
            kbd="]"
            icon="message-forward"
            onClick={() => player.stepMessage(1)}
            disabled={isStuck}
          />
          <IconButton
            name="Go to end"
            kbd={kind === 'lab' ? 'End' : undefined}
            icon="to-end"
            onClick={() => player.toEnd()}
            disabled={isEnd}
          />
          {onNextKeyEvent && (
            <Button variant="quiet" kbd="N" onClick={onNextKeyEvent} disabled={manual}>
              Next key event
            </Button>
          )}
          <Now player={player} />
          <BranchMenu player={player} />
          {isParted && (
            <Button variant="quiet" kbd="J" onClick={onPartition}>
              Partition
            </Button>
          )}
        </div>
        {(showsSliders || isExpanded) && (
          <div className="playback-network" role="group" aria-label="Network conditions">
            <NetworkSliders player={player} />
          </div>
        )}
        <span className="playback-gap" />
        {kind === 'lab' && hasHistory && <UndoButtons player={player} isCompact />}
        <Button
          aria-keyshortcuts={isParted ? undefined : 'J'}
          onClick={isParted ? () => player.act({ kind: 'heal' }) : onPartition}
        >
          {isParted ? 'Heal' : 'Partition'}
        </Button>
        {aside}
      </div>
    </footer>
  );
}
