/** The aligned logs as a table, in which a screen reader moves by server and by index. */
import type { ReactElement } from 'react';
import type { SpokenLog } from './logs.ts';

export function LogTable({
  logs,
  position,
}: {
  readonly logs: readonly SpokenLog[];
  readonly position: string;
}): ReactElement | null {
  const indexes = [...new Set(logs.flatMap(({ entries }) => entries.map(({ index }) => index)))].sort(
    (a, b) => a - b,
  );
  if (indexes.length === 0) return null;
  return (
    <table>
      <caption>Logs</caption>
      <thead>
        <tr>
          <th scope="col">Server</th>
          {indexes.map((index) => (
            <th key={index} scope="col">{`${position} ${index}`}</th>
          ))}
        </tr>
      </thead>
      <tbody>
        {logs.map(({ id, start, from, entries }) => (
          <tr key={id}>
            <th scope="row" translate="no">
              {id}
            </th>
            {indexes.map((index) => {
              const entry = entries.find((one) => one.index === index);
              const isBefore = start !== '' && index < from;
              return (
                <td key={index}>
                  {entry ? [entry.value, entry.marks].filter(Boolean).join(', ') : isBefore ? start : 'none'}
                </td>
              );
            })}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
