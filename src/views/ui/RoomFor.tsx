/** Reserves the height of content that will appear later, so that its neighbors need not move then. */
import { type ReactElement, type ReactNode, useLayoutEffect, useRef, useState } from 'react';

interface RoomForProps {
  readonly className: string;
  readonly children: ReactNode;
}

/** A child may measure its width in one render, and draw itself in the next. */
const RENDERS = 2;

/**
 * An empty box as high as the highest of its children. They are laid out and removed before the browser paints, so
 * they give nothing away. A new `key` measures them again.
 */
export function RoomFor({ className, children }: RoomForProps): ReactElement | null {
  const root = useRef<HTMLDivElement>(null);
  const [{ renders, height }, setState] = useState({ renders: 0, height: 0 });
  useLayoutEffect(() => {
    if (renders > RENDERS) return;
    const drawn = renders === RENDERS ? root.current!.querySelectorAll<HTMLElement>(':scope > *') : [];
    setState({ renders: renders + 1, height: Math.max(0, ...[...drawn].map((one) => one.offsetHeight)) });
  }, [renders]);
  // A static page runs no effects, and would keep the children.
  if (renders === 0) return null;
  return (
    <div ref={root} className={className} style={{ height }} inert>
      {renders <= RENDERS && children}
    </div>
  );
}
