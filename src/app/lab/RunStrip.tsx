/** A slim timeline of the run: who led when, where the user acted, and a slider that seeks. */
import type { ReactElement } from 'react';
import type { Player } from '../../playback/player/player.ts';
import { hueOf, hueStyle } from '../../views/shared/drawing/epoch.ts';
import { useKeyEvents } from '../explanation/useKeyEvents.ts';
import { usePlayer } from '../workbench/hooks.ts';
import { leadershipAt } from './leadership.ts';
import './run-strip.css';
import { isAdvance } from '../../simulator/timeline/key-events.ts';

/** The events that the strip has room for at first. The room doubles whenever the run outgrows it. */
const FIRST_SPAN = 50;

/** Only the latest marks are drawn, because more could not be told apart. */
const MOST_MARKS = 60;

export function RunStrip({
  player,
  start,
}: {
  readonly player: Player;
  readonly start: number;
}): ReactElement {
  const { protocol } = player;
  const events = useKeyEvents(player, start);
  // It moves with the picture, because a later update would cost a frame of its own.
  const { runs, current, index, moment, playing } = usePlayer(player);
  const { moments } = runs[current]!.branch;
  const end = moments.length - 1;
  const span = FIRST_SPAN * 2 ** Math.max(0, Math.ceil(Math.log2(end / FIRST_SPAN)));
  const percent = (events: number): string => `${(100 * events) / span}%`;
  const notable = events.filter((event) => !isAdvance(event));
  const bands = [Math.min(start, end), ...notable.map((turn) => turn.index)]
    .map((from) => ({ from, ...leadershipAt(protocol, moments[from]!) }))
    .filter(({ label }, i, all) => i === 0 || label !== all[i - 1]!.label)
    .slice(-MOST_MARKS);
  return (
    <div className="run-strip">
      <div
        className="run-strip-track"
        style={{ backgroundSize: `${percent(end)} 2px, 100% 2px` }}
        aria-hidden="true"
      >
        {bands.map(
          ({ from, epoch, label }, i) =>
            label !== undefined && (
              <span
                key={from}
                style={{
                  ...hueStyle(epoch === undefined ? hueOf(1) : hueOf(epoch, protocol.viewModel.firstEpoch)),
                  left: percent(from),
                  width: percent((bands[i + 1]?.from ?? end) - from),
                }}
              >
                <b>{label}</b>
                <small>{epoch}</small>
              </span>
            ),
        )}
        {notable
          .filter(({ kind }) => kind === 'user action' || kind === 'violated')
          .slice(-MOST_MARKS)
          .map(({ index: at, kind }) => (
            <i
              key={at}
              data-kind={kind === 'violated' ? 'broken' : moments[at]!.action?.kind}
              style={{ left: percent(at) }}
            />
          ))}
      </div>
      <input
        type="range"
        aria-label="Time"
        // A screen reader would read every value of a slider that moves by itself.
        aria-valuenow={playing ? 0 : undefined}
        aria-valuetext={playing ? 'Playing' : `${Math.round(moment.world.now)} ms, event ${index} of ${end}`}
        min={0}
        max={span}
        value={index}
        onChange={(event) => player.seekIndex(event.target.valueAsNumber)}
        onPointerDown={() => player.pause()}
      />
    </div>
  );
}
