/** Partition lines, for use inside an SVG drawing. */
import type { ReactElement } from 'react';
import type { Tear } from './tear.ts';
import './partition.css';

export function Tears({ tears }: { readonly tears: readonly Tear[] }): ReactElement {
  return (
    <>
      {tears.map((tear) => (
        <g key={tear.key} className="tear">
          <path className="tear-fibre" d={tear.fibre} fillRule="evenodd" />
          <path className="tear-hole" d={tear.hole} fillRule="evenodd" />
        </g>
      ))}
    </>
  );
}
