/** The end of a run as a ballot board. Lengths are in px. */
import type { ReactElement } from 'react';
import { clamp } from '../../ui/clamp.ts';
import { STILL_MARGINS, StillBoard } from '../../shared/ballots/StillBoard.tsx';
import type { Size } from '../../shared/drawing/size.ts';
import { NodeToken } from '../../shared/node/NodeToken.tsx';
import { blankToken } from '../../shared/node/token.ts';
import type { RunEnding } from '../../shared/subject/both-runs.ts';

/** A title and a verdict take this much with room to spare, and on a phone. */
const [WORDS, TIGHT_WORDS] = [84, 66];
const HIGHEST_ROW = 72;

interface Props {
  readonly run: RunEnding;
  readonly size: Size;
  readonly firstEpoch: number | undefined;
}

export function EndingBoard({ run, size, firstEpoch }: Props): ReactElement {
  const { title, isBroken, verdict } = run;
  const ledger = run.ledger!;
  const isTight = size.width < 300;
  const room = size.height - STILL_MARGINS - (isTight ? TIGHT_WORDS : WORDS);
  const rowHeight = clamp(Math.floor(room / ledger.columns.length), 18, HIGHEST_ROW);
  const box = { width: 34, height: Math.min(34, rowHeight - 1), fontSize: 13, indent: 0 };
  return (
    <div
      className="ending ending-board"
      role="img"
      aria-label={`${title}: ${verdict}. ${ledger.says}`}
      data-broken={isBroken || undefined}
      data-tight={isTight || undefined}
    >
      <p className="ending-title">{title}</p>
      <StillBoard
        {...{ ledger, rowHeight, firstEpoch }}
        width={size.width - (isTight ? 0 : 16)}
        word={ledger.rows[0]?.epoch.word ?? 'ballot'}
        nameOf={(id) => <NodeToken token={blankToken(id)} box={box} />}
      />
      <p className="ending-verdict">{`${isBroken ? '✕' : '✓'} ${verdict}`}</p>
    </div>
  );
}
