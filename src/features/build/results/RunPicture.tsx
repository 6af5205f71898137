/** A failing run on the sequence diagram and the logs. Where only one of them fits, the reader chooses. */
import { type ReactElement, useMemo, useState } from 'react';
import type { Run } from '../../../simulator/drivers/run.ts';
import type { Player } from '../../../playback/player/player.ts';
import { clamp } from '../../../views/ui/clamp.ts';
import { Segmented } from '../../../views/ui/Segmented.tsx';
import { Figure } from '../../../app/workbench/Figure.tsx';
import { NETWORK_ALONE } from '../../../app/workbench/figure-view.ts';
import { useMarks } from '../../../views/shared/subject/marks.ts';

/** In px: what the pictures and the choice between them need besides rows, the heights of a row, and what the steps need. */
const MARGIN = { sequence: 52, logs: 63, choice: 52 };
const ROW = { least: 24, middle: 30, most: 36 };
const STEPS = 175;

/** A lifeline is this many times as high as a row of the logs. */
const LIFELINE = 1.35;

const PICTURES = [
  { value: 'sequence', label: 'Sequence' },
  { value: 'logs', label: 'Logs' },
] as const;

/** The rows of the table of logs, or 0 if no log ever has an entry. */
function logRowsOf({ protocol: { viewModel }, branch: { moments } }: Run): number {
  const hasEntries = moments.some(({ world }) => world.nodes.some((node) => viewModel.log(node)?.last));
  return hasEntries ? moments[0]!.world.nodes.length : 0;
}

/** `room` is the height that it shares with the steps. */
export function RunPicture({
  player,
  room,
}: {
  readonly player: Player;
  readonly room: number;
}): ReactElement {
  const [picture, setPicture] = useState<(typeof PICTURES)[number]['value']>('sequence');
  const logRows = useMemo(() => logRowsOf(player.run()), [player]);
  const lifelines = player.moment().world.nodes.length * LIFELINE;
  const rowWith = (rows: number): number =>
    (room - STEPS - MARGIN.sequence - (rows > 0 ? MARGIN.logs : MARGIN.choice)) / (lifelines + rows);
  const showsBoth = logRows > 0 && rowWith(logRows) >= ROW.least;
  const row = Math.floor(
    showsBoth ? Math.min(rowWith(logRows), ROW.middle) : clamp(rowWith(0), ROW.middle, ROW.most),
  );
  const logs = showsBoth ? logRows * row + MARGIN.logs : 0;
  const style = {
    height: lifelines * row + MARGIN.sequence + logs,
    '--log-row': `${row}px`,
    '--logs': `${logs}px`,
  };
  return (
    <div className="build-picture">
      {logRows > 0 && !showsBoth && (
        <Segmented label="Picture" value={picture} choices={PICTURES} onChoose={setPicture} />
      )}
      <div className="build-figure" style={style}>
        <Figure
          view={{
            player,
            marks: useMarks(),
            focus: showsBoth ? 'sequence' : picture,
            show: showsBoth ? ['logs'] : NETWORK_ALONE,
          }}
          name="The failing run"
          quiet
          locksLinks
        />
      </div>
    </div>
  );
}
