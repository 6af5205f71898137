/** Which certificates a node shows, and in which slot each seal stands. */
import { displayName, type EntryCertificate } from '../../../../engine/view-model.ts';
import { listInWords } from '../../../../engine/words.ts';
import { type NodeId, nodeOf } from '../../../../engine/world.ts';
import type { Hue } from '../../../shared/drawing/epoch.ts';
import type { LogSource } from '../../../shared/value/entries.ts';

export interface SealsShape {
  readonly certificates: readonly EntryCertificate[];
  readonly hue: Hue;
  /** Names the entry, if the log shows several. */
  readonly of: string | undefined;
  /** The node knows that the entry is committed. */
  readonly isOver: boolean;
  /** An open question may ask how many signers it takes. */
  readonly hidesNeeded: boolean;
  /** In px: the most that a row may take, and the size of its text. */
  readonly room: number;
  readonly em: number;
  readonly says: string;
}

export interface CountedEntry extends Pick<SealsShape, 'hue' | 'of' | 'isOver'> {
  readonly index: number;
}

/** How many moments are searched. Older votes come first. */
const LOOKBACK = 400;

/** Only the run says in which order the votes came. The proposer stays first, and the node's own vote follows. */
function inArrivalOrder(
  certificate: EntryCertificate,
  node: NodeId,
  index: number,
  { branch, moment, viewModel }: LogSource,
): EntryCertificate {
  const { name, signers, isProposedByFirst } = certificate;
  const ranks = new Map<NodeId, number>();
  for (const past of branch?.moments.slice(Math.max(0, moment.index - LOOKBACK), moment.index + 1) ?? []) {
    const { message } = past;
    if (
      message?.to === node &&
      past.action?.kind === 'deliver' &&
      displayName(viewModel, message.body.type) === name &&
      viewModel.instanceOf?.(message)?.sequenceNumber === index
    )
      ranks.set(message.from, past.index);
  }
  ranks.set(node, -1);
  if (isProposedByFirst) ranks.set(signers[0]!, -2);
  return { ...certificate, signers: signers.toSorted((a, b) => (ranks.get(a) ?? 0) - (ranks.get(b) ?? 0)) };
}

const certificateInWords = (
  { name, signers, needed, dissenters }: EntryCertificate,
  hidesNeeded: boolean,
): string =>
  `${name}: signed by ${listInWords(signers)}${hidesNeeded ? '' : needed > signers.length ? `, needs ${needed}` : ', a certificate'}` +
  (dissenters.length > 0 ? `, while ${listInWords(dissenters)} signed another value` : '');

interface Circumstances extends Pick<SealsShape, 'hidesNeeded' | 'room' | 'em'> {
  /** How many certificates fit. */
  readonly rows: number;
  /** There is something to say of the node. Once its entry is committed, that takes a certificate's row. */
  readonly hasWords: boolean;
}

/** The latest certificates of the first of the `counted` entries that has any. */
export function sealsOf(
  source: LogSource,
  id: NodeId,
  counted: readonly CountedEntry[],
  { rows, hasWords, ...style }: Circumstances,
): SealsShape | undefined {
  const { world } = source.moment;
  for (const { index, ...entry } of counted) {
    const most = rows - Number(entry.isOver && hasWords);
    const all = most > 0 ? source.viewModel.certificates!(nodeOf(world, id), index, world) : [];
    const certificates = all.slice(-most).map((one) => inArrivalOrder(one, id, index, source));
    const says = certificates.map((one) => certificateInWords(one, style.hidesNeeded)).join('; ');
    if (all.length > 0) return { ...entry, ...style, certificates, says };
  }
  return undefined;
}
