/** Up to three runs as small sequence diagrams with the same lifelines, perhaps with a slider that reruns them. */
import { type ReactElement, use, useMemo, useRef, useState } from 'react';
import type { NodeId } from '../../../../engine/world.ts';
import { still } from '../../../../simulator/timeline/playhead.ts';
import type { ComparedRun, RunComparison } from '../../../../simulator/timeline/subject.ts';
import { useMarks } from '../../../shared/subject/marks.ts';
import { AssumedSize, useSize } from '../../../shared/drawing/size.ts';
import { MAX_GAP } from './frame.ts';
import { activeNodes } from './lanes.ts';
import { excerptOf } from './stretch.ts';
import { timedPeriod } from './timers.ts';
import { SequenceView } from './View.tsx';
import './compared-runs.css';

/** In px: the least width of a run beside another, the least height of a lifeline, and that of a run's headings and outcome. */
const [NARROWEST, LANE, FRAME] = [200, 20, 60];

const ignore = (): void => undefined;

const lanesOf = ({ protocol: { facts, viewModel }, branch, from, subject }: ComparedRun): readonly NodeId[] =>
  activeNodes(
    branch.moments[0]!.world.setup.cluster.ids,
    excerptOf({ branch, facts, viewModel }, { from, to: subject.at }).present,
    subject,
    () => subject.messages.length === 0 || subject.observer !== undefined,
  );

const durationOf = ({ protocol, branch, subject }: ComparedRun): number =>
  subject.timers.length > 0 ? timedPeriod(protocol, branch, subject).duration : 0;

function RunDiagram({
  run,
  lanes,
  duration,
}: {
  readonly run: ComparedRun;
  readonly lanes: readonly NodeId[];
  readonly duration: number;
}): ReactElement {
  const { title, protocol, branch, from, subject, outcomes } = run;
  const { hidesHints = false } = useMarks();
  const shown = useMemo(() => {
    const [moment, span] = [branch.moments[subject.at]!, { from, to: subject.at }];
    const nodes = new Set(subject.nodes.map(({ node }) => node));
    const { ids } = moment.world.setup.cluster;
    return {
      moment,
      playhead: still(moment.world.now),
      excerpt: lanes.filter((id) => ids.includes(id)),
      marks: { nodes, step: span, stop: span, subject, hidesHints },
    };
  }, [branch, from, subject, lanes, hidesHints]);
  return (
    <div className="compared-run">
      <p className="compared-title">{title}</p>
      <SequenceView
        {...{ protocol, branch, duration }}
        {...shown}
        selection={undefined}
        onSelect={ignore}
        onAct={ignore}
      />
      <p className="compared-outcome" aria-live="polite">
        {!hidesHints && outcomes.join(', ')}
      </p>
    </div>
  );
}

export function ComparedRuns({
  comparison: { slider, runsAt },
}: {
  readonly comparison: RunComparison;
}): ReactElement {
  const { hidesHints, stop } = useMarks();
  const key = JSON.stringify([slider, stop, hidesHints]);
  const [chosen, setChosen] = useState<{ readonly key: string; readonly value: number }>();
  const value = chosen?.key === key ? chosen.value : slider?.values[0];
  const runs = runsAt(value);
  const lanes = useMemo(() => [...new Set(runs.flatMap(lanesOf))], [runs]);
  const duration = Math.max(...runs.map(durationOf));
  const root = useRef<HTMLDivElement>(null);
  const { width = 0, height = 0 } = useSize(root) ?? {};
  const isStacked = width / runs.length < NARROWEST && height / runs.length >= LANE * lanes.length + FRAME;
  const [columns, rows] = isStacked ? [1, runs.length] : [runs.length, 1];
  const assumed = use(AssumedSize) && {
    width: Math.floor(width / columns),
    height: Math.floor(height / rows) - (isStacked ? 0.4 : 1) * FRAME - (slider ? 0.6 * FRAME : 0),
  };
  const values = [...new Set(slider?.values)].sort((a, b) => a - b);
  const says = (slider?.label?.includes('{}') ? slider.label : `${slider?.label ?? ''} {}`).replace(
    '{}',
    String(value),
  );
  return (
    <div
      className="compared"
      style={{ gridTemplateRows: `minmax(0, ${MAX_GAP * lanes.length + 2 * FRAME}px)` }}
    >
      <div ref={root} className={isStacked ? 'compared-runs compared-stacked' : 'compared-runs'}>
        <AssumedSize value={assumed}>
          {runs.map((run, i) => (
            <RunDiagram key={i} run={run} lanes={lanes} duration={duration} />
          ))}
        </AssumedSize>
      </div>
      {slider && (
        <label className="compared-slider">
          <span>{says}</span>
          <input
            type="range"
            className="player-only"
            max={values.length - 1}
            value={values.indexOf(value!)}
            aria-valuetext={String(value)}
            disabled={hidesHints}
            onChange={({ target }) => setChosen({ key, value: values[target.valueAsNumber]! })}
          />
        </label>
      )}
    </div>
  );
}
