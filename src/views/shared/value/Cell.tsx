/** Draws a value. Its marks are those of the Logs view. */
import type { ComponentProps, ReactElement } from 'react';
import { hueStyle } from '../drawing/epoch.ts';
import type { CellShape } from './cell-shape.ts';
import './cell.css';

export function Cell({
  cell,
  ...props
}: ComponentProps<'span'> & { readonly cell: CellShape }): ReactElement {
  const { text, corner, hue, fontSize, width, height } = cell;
  return (
    <span
      translate="no"
      className="value-cell"
      style={{ ...hueStyle(hue), fontSize, width, height }}
      {...props}
    >
      {corner && <i>{corner}</i>}
      <b>{text}</b>
    </span>
  );
}
