/** A QR code, dark on light in both themes so that phones can scan it. */
import { type ReactElement, useMemo } from 'react';
import { encode } from 'uqr';

/** The most bytes that still scan across a lecture room (61 modules per side). */
export const LONGEST_CODE = 250;

/** The quiet zone in modules, as the standard requires. */
const QUIET = 4;

/** The code's modules as one path, and how many there are on a side, edge included. */
export function qrPathOf(text: string): { readonly path: string; readonly side: number } {
  const { data, size } = encode(text, { ecc: 'M', border: QUIET });
  const path = data
    .flatMap((row, y) => row.map((isDark, x) => (isDark ? `M${x},${y}h1v1h-1z` : '')))
    .join('');
  return { path, side: size };
}

/** The code of a link no longer than `LONGEST_CODE`. */
export function QrCode({ text, name }: { readonly text: string; readonly name: string }): ReactElement {
  const { path, side } = useMemo(() => qrPathOf(text), [text]);
  return (
    <svg
      className="qr"
      viewBox={`0 0 ${side} ${side}`}
      role="img"
      aria-label={name}
      shapeRendering="crispEdges"
    >
      <rect width={side} height={side} fill="#fff" />
      <path d={path} fill="#000" />
    </svg>
  );
}
