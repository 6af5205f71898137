/** Explains the marks that the logs show. */
import type { ReactElement } from 'react';
import { type LogsScene, MARK_LABELS } from './scene.ts';

export function Legend({
  scene,
  onLater,
}: {
  readonly scene: LogsScene;
  readonly onLater: () => void;
}): ReactElement {
  const kinds = new Set(scene.rows.flatMap((row) => row.pointers.map((pointer) => pointer.kind)));
  const conflict = scene.rows.some((row) =>
    row.cells.some((cell) => typeof cell === 'object' && cell.conflict),
  );
  const marks = conflict ? (['conflict', ...scene.marks] as const) : scene.marks;
  const by = scene.pointing.join(', ');
  const glyphs: Readonly<Record<string, string>> = {
    known: 'cell-tick',
    repliedTo: 'cell-replied',
    checkpoint: 'cell cell-snapshot',
  };
  return (
    <p className="logs-legend detail">
      {kinds.has('commit') && (
        <span>
          <i className="pointer pointer-commit" aria-hidden="true" /> {scene.commitName}
        </span>
      )}
      {kinds.has('next') && (
        <span>
          <i className="pointer" aria-hidden="true" /> {`nextIndex at ${by}`}
        </span>
      )}
      {kinds.has('match') && (
        <span>
          <i className="pointer pointer-match" aria-hidden="true" /> matchIndex
        </span>
      )}
      {marks.map((mark) => (
        <span key={mark}>
          <i className={glyphs[mark] ?? `cell cell-${mark}`} aria-hidden="true">
            {mark === 'known' ? '✓' : ''}
          </i>{' '}
          {MARK_LABELS[mark]}
        </span>
      ))}
      {scene.later > 0 && (
        <button type="button" className="logs-scroll" onClick={onLater}>
          {scene.later} later ›
        </button>
      )}
    </p>
  );
}
