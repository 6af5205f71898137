/** Groups the messages in flight, so that a multicast takes one row. */
import { fingerprintOf } from '../../../engine/fingerprint.ts';
import { displayName, type ViewModel } from '../../../engine/view-model.ts';
import { type NodeId, nodeOf, type World } from '../../../engine/world.ts';

export interface MessageRow {
  /** The id of its first message. */
  readonly id: number;
  /** The sender, or several separated by spaces. */
  readonly from: string;
  readonly to: readonly NodeId[];
  readonly type: string;
  readonly contents: string;
}

/** One row for each sender and body, oldest first. Messages that the network will drop are left out. */
export function messageRows(viewModel: ViewModel, world: World): readonly MessageRow[] {
  const rows = new Map<string, MessageRow>();
  for (const message of world.inFlight.toSorted((a, b) => a.id - b.id)) {
    const { id, from, to, body, lost } = message;
    if (lost !== '') continue;
    const { says, contents = says } = viewModel.messageDisplay(message, world);
    const key = `${from} ${fingerprintOf(body)} ${contents}`;
    const row = rows.get(key) ?? { id, from, to: [], type: displayName(viewModel, body.type), contents };
    rows.set(key, { ...row, to: [...row.to, to] });
  }
  return [...rows.values()];
}

/** Merges rows that read the same and go to the same nodes, or to all of each sender's peers. */
export function mergeSenders(rows: readonly MessageRow[], world: World): readonly MessageRow[] {
  const merged = new Map<string, MessageRow>();
  for (const row of rows) {
    const peers = world.setup.cluster.byKind
      .get(nodeOf(world, row.from).kind)!
      .filter((id) => id !== row.from);
    const to = peers.length > 1 && peers.join() === row.to.join() ? ['all'] : row.to;
    const key = [to, row.type, row.contents].join();
    const first = merged.get(key);
    merged.set(key, first ? { ...first, from: `${first.from} ${row.from}`, to } : row);
  }
  return [...merged.values()];
}

/** Splits contents after each comma outside brackets, so that a line break does not separate a name from its value. */
export const fieldsOf = (contents: string): readonly string[] => contents.split(/(?<=,) (?![^[{(]*[\]})])/);
