/** The arrows that stay in free play: what each lieutenant has heard from each general. Lengths are in px. */
import type { Received, ReceivedCell, ValueDisplay } from '../../../engine/view-model.ts';
import { listInWords } from '../../../engine/words.ts';
import type { NodeId } from '../../../engine/world.ts';
import type { ArrowTrail } from '../../shared/arrows/annotations.ts';
import { hueOf, hueOfTone } from '../../shared/drawing/epoch.ts';
import type { Point } from '../../shared/drawing/geometry.ts';
import { offsetPath } from '../../shared/drawing/path.ts';
import type { CampLayout } from './layout.ts';
import { signedBy, waysAt } from './messenger-shape.ts';

/** One direction of a road. */
export interface Lane {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly path: readonly Point[];
  /** Undefined while the receiver is still waiting. */
  readonly arrow: ArrowTrail | undefined;
}

/** With more generals than this, the relays to one lieutenant stand for all. */
export const MOST_WITH_ALL_RELAYS = 4;

/** A relay keeps this far to the right, so that its label leaves the oncoming arrow uncovered. */
const ASIDE = 10;

const inFull = ({ text }: ValueDisplay): string => text;
const initialOf = ({ text }: ValueDisplay): string => text.charAt(0);

/** What a missing value or the later reports make of it. The commander's own cell resolves to the decision instead. */
const countedAs = ({ path, value, majority, missing }: ReceivedCell): ValueDisplay | undefined =>
  (missing || path.length > 1) && majority?.text !== value?.text ? majority : undefined;

/** In the form "C said ATTACK", as the value alone, and as its initial. */
function labelsOf(cell: ReceivedCell, isLie: boolean): readonly string[] {
  const { value, moreValues = [], signatures, discarded: [rejected] = [] } = cell;
  const counted = countedAs(cell);
  const [word, initial] = [inFull, initialOf].map((write) => {
    const said = value
      ? [value, ...moreValues].map(write).join(', ') + (moreValues.length > 0 ? '' : signedBy(signatures))
      : rejected
        ? write(rejected.value) + signedBy(rejected.signatures)
        : write === inFull
          ? 'nothing'
          : 'none';
    return counted ? `${said} → ${write(counted)}` : said;
  }) as [string, string];
  const source = value && !signatures && !counted ? cell.path.at(-2) : undefined;
  const fullest = source ? `${source} said ${word}` : !value && rejected ? `${word} (${rejected.why})` : word;
  return [fullest, word, initial].map((text) => (isLie ? `† ${text}` : text));
}

function inWords(cell: ReceivedCell, isLie: boolean): string {
  const { value, moreValues = [], signatures, discarded: [rejected] = [] } = cell;
  const counted = countedAs(cell);
  return [
    value
      ? listInWords([value, ...moreValues].map(inFull))
      : rejected
        ? `${rejected.value.text}, discarded (${rejected.why})`
        : 'nothing',
    signatures && `signed by ${listInWords(signatures.map(({ signer }) => signer))}`,
    isLie && 'a lie',
    counted && `which counts as ${counted.text}`,
  ]
    .filter(Boolean)
    .join(', ');
}

function arrowOf(id: number, lane: Omit<Lane, 'arrow'>, cell: ReceivedCell, isLie: boolean): Lane['arrow'] {
  const value = cell.value ?? cell.discarded?.[0]?.value;
  if (!value && !cell.missing) return undefined;
  return {
    ...{ id, isReplaced: false, recedes: false, remark: undefined, title: undefined },
    state: cell.value ? 'delivered' : value ? 'undeliverable' : 'absent',
    path: lane.path,
    missed: [],
    hue: value ? hueOfTone(value.tone) : hueOf(undefined),
    labels: labelsOf(cell, isLie).map((text) => ({ text })),
    says: `${lane.from} to ${lane.to}: ${inWords(cell, isLie)}`,
  };
}

/**
 * The commander's orders and the relays. Once `followed` has a relay, only its own are left. From a `viewpoint`, there is only what that
 * general has heard, and no lie is marked.
 */
export function lanesOf(
  { columns, rows }: Received,
  layout: CampLayout,
  followed: NodeId | undefined,
  viewpoint: NodeId | undefined,
): readonly Lane[] {
  const ways = waysAt(layout, 'token');
  const [, ...relays] = rows.find(({ node }) => node === followed)?.cells ?? [];
  const hasRelays = relays.some((cell) => cell?.value ?? cell?.missing);
  return columns.flatMap(({ node: from }, column) =>
    rows.flatMap(({ node: to, cells }, row) => {
      const [cell, way] = [cells[column], ways.get(`${from} ${to}`)];
      const receiver = viewpoint ?? (column > 0 || hasRelays ? followed : undefined);
      const isTwoWay = column > 0 && receiver === undefined;
      if (!cell || !way || (receiver ?? to) !== to) return [];
      const lane = { from, to, path: offsetPath(way, isTwoWay ? ASIDE : 0) };
      const isLie = viewpoint === undefined && cell.value !== undefined && cell.original !== undefined;
      return { ...lane, arrow: arrowOf(column * rows.length + row, lane, cell, isLie) };
    }),
  );
}
