/** What stands below each column: how many acceptors accepted its value, and whether that chose it. Lengths are in px. */
import type { Ledger, LedgerRow } from '../../../engine/view-model.ts';
import { clamp } from '../../ui/clamp.ts';
import { textWidth } from '../drawing/text-width.ts';
import type { ColumnShape } from './column-shape.ts';
import { votersOf } from './columns.ts';

export interface FootShape {
  readonly key: string;
  readonly text: string;
  readonly x: number;
  readonly outcome: ColumnShape['outcome'];
}

/** Between two texts. */
const GAP = 7;

const valueOf = (ballot: LedgerRow): string | undefined =>
  ballot.cells.find(({ node }) => node === votersOf(ballot)[0])?.value;

/** From the fullest to the shortest. */
function textsOf(ballot: LedgerRow, { outcome, kind }: ColumnShape, { rows }: Ledger): readonly string[] {
  const count = `${votersOf(ballot).length} of ${ballot.cells.length}`;
  if (!outcome) return kind === 'open' ? [`${count} accepted`, count] : [count];
  const precedes = ({ violates, epoch }: LedgerRow): boolean =>
    !violates || epoch.number < ballot.epoch.number;
  const isSecond =
    outcome === 'violation' &&
    rows.some((one) => one.chosen && precedes(one) && valueOf(one) !== valueOf(ballot));
  const chosen = isSecond ? 'also chosen' : 'chosen';
  return [...(kind === 'open' ? [`${count}: ${chosen}`] : []), chosen, 'chosen'];
}

/** Where they compete for room, a choice comes before a count, and a newer ballot before an older one. */
export function feetOf(
  columns: readonly (readonly [ballot: LedgerRow, shape: ColumnShape])[],
  ledger: Ledger,
  right: number,
): readonly FootShape[] {
  const taken: { readonly x: number; readonly width: number }[] = [];
  const spanOf = (text: string, { left, x }: ColumnShape): (typeof taken)[number] => {
    const width = textWidth(text, 'sans-measured', 13);
    return { width, x: clamp(left + x, 0, right - width / 2) };
  };
  const collide = (a: (typeof taken)[number], b: typeof a): boolean =>
    Math.abs(a.x - b.x) < (a.width + b.width) / 2 + GAP;
  const voted = columns.filter(([ballot, { kind }]) => kind !== 'folded' && votersOf(ballot).length > 0);
  const ranked = voted.toReversed().sort(([, a], [, b]) => Number(!a.outcome) - Number(!b.outcome));
  return ranked.flatMap(([ballot, shape], i) => {
    // A long text leaves the other choices room for their one word.
    const reserved = ranked
      .slice(i + 1)
      .flatMap(([, other]) => (other.outcome ? spanOf('chosen', other) : []));
    const texts = textsOf(ballot, shape, ledger);
    const isFree = (others: typeof taken) => (text: string) =>
      !others.some((other) => collide(other, spanOf(text, shape)));
    const text = texts.find(isFree([...taken, ...reserved])) ?? texts.findLast(isFree(taken));
    if (text === undefined) return [];
    taken.push(spanOf(text, shape));
    return { key: shape.key, text, x: taken.at(-1)!.x, outcome: shape.outcome };
  });
}
