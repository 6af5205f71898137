/** Draws reads and writes as intervals, with a dot at each linearization point. */
import type { CSSProperties, ReactElement, ReactNode } from 'react';
import type { OperationBar } from '../../engine/view-model.ts';
import './view.css';

interface HistoryChartProps {
  readonly bars: readonly OperationBar[];
  readonly clients: readonly string[];
  /** The time at which pending operations are cut off. */
  readonly until: number;
  readonly nameOf: (client: string) => ReactNode;
}

export function HistoryChart({ bars, clients, until, nameOf }: HistoryChartProps): ReactElement {
  // Only order matters, so each distinct time gets one grid line and every bar fits its label.
  const times = [...new Set(bars.flatMap(({ from, to = until, at = from }) => [from, at, to]))].sort(
    (a, b) => a - b,
  );
  const lineAt = (time: number): number => times.indexOf(time) + 1;
  return (
    <ul className="operations-rows" style={{ '--lines': times.length - 1 } as CSSProperties}>
      {clients.map((client) => (
        <li key={client}>
          {nameOf(client)}
          <ol>
            {bars
              .filter((bar) => bar.client === client)
              .map((bar) => (
                <Bar key={bar.from} bar={bar} until={until} lineAt={lineAt} />
              ))}
          </ol>
        </li>
      ))}
    </ul>
  );
}

interface BarProps {
  readonly bar: OperationBar;
  readonly until: number;
  readonly lineAt: (time: number) => number;
}

function Bar({ bar: { text, from, to, at, violates }, until, lineAt }: BarProps): ReactElement {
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
      {at !== undefined && <i style={{ gridColumn: lineAt(at) - lineAt(from) + 1 }} />}
    </li>
  );
}
