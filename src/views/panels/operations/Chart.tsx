/** Draws reads and writes as intervals, with a dot at each linearization point. */
import type { CSSProperties, ReactElement, ReactNode } from 'react';
import type { OperationBar } from '../../../engine/view-model.ts';
import { timingOf } from '../../shared/labels/operation-words.ts';
import './view.css';

interface HistoryChartProps {
  readonly bars: readonly OperationBar[];
  readonly clients: readonly string[];
  /** The time at which pending operations are cut off. */
  readonly until: number;
  readonly nameOf: (client: string) => ReactNode;
  /** Words to put above the client's last operation. */
  readonly labelOf?: (client: string) => string | undefined;
}

export function HistoryChart({ bars, clients, until, nameOf, labelOf }: HistoryChartProps): ReactElement {
  // Only order matters, so each distinct time gets one grid line and every bar fits its label.
  const times = [...new Set(bars.flatMap(({ from, to = until, at = from }) => [from, at, to]))].sort(
    (a, b) => a - b,
  );
  const lineAt = (time: number): number => times.indexOf(time) + 1;
  const labelAbove = (client: string): ReactNode => {
    const [label, last] = [labelOf?.(client), bars.findLast((bar) => bar.client === client)];
    if (!label || !last) return undefined;
    const [start, end] = [lineAt(last.from), lineAt(last.to ?? until)];
    // It is flush with one end of the bar, and extends toward the side with more room. Column 1 holds the names.
    const style: CSSProperties =
      start + end > times.length + 1
        ? { gridColumn: `2 / ${end + 1}`, textAlign: 'end' }
        : { gridColumn: `${start + 1} / -1` };
    return (
      <p className="operations-label" style={style}>
        <mark>{label}</mark>
      </p>
    );
  };
  return (
    <ul className="operations-rows" style={{ '--lines': times.length - 1 } as CSSProperties}>
      {clients.map((client) => (
        <li key={client}>
          {nameOf(client)}
          <ol>
            {bars
              .filter((bar) => bar.client === client)
              .map((bar) => (
                <Bar key={bar.from} bar={bar} timing={timingOf(bar, bars)} until={until} lineAt={lineAt} />
              ))}
          </ol>
          {labelAbove(client)}
        </li>
      ))}
    </ul>
  );
}

interface BarProps {
  readonly bar: OperationBar;
  /** What its place shows, in words. */
  readonly timing: string;
  readonly until: number;
  readonly lineAt: (time: number) => number;
}

function Bar({ bar: { text, from, to, at, violates }, timing, until, lineAt }: BarProps): ReactElement {
  // Where room is short, the verb shrinks to its first letter.
  const [, start, ending, rest] = /^((?:\w: )?.)(\S*)(.*)/.exec(text)!;
  const names = ['operation'];
  if (to === undefined) names.push('operation-open');
  if (violates) names.push('operation-violates');
  return (
    <li style={{ gridColumn: `${lineAt(from)} / ${lineAt(to ?? until)}` }}>
      <span className={names.join(' ')}>
        {start}
        <span className="operation-verb">{ending}</span>
        {rest}
      </span>
      <span className="visually-hidden">{` ${timing}`}</span>
      {at !== undefined && <i style={{ gridColumn: lineAt(at) - lineAt(from) + 1 }} />}
    </li>
  );
}
