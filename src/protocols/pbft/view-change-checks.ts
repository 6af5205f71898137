/** Validates VIEW-CHANGE and NEW-VIEW messages and computes the PRE-PREPAREs of a new view (Castro & Liskov 1999 §4.4). */
import { fingerprintOf } from '../../engine/fingerprint.ts';
import type { Certificate } from '../../engine/statements.ts';
import type { NodeId, Signed } from '../../engine/world.ts';
import {
  checkpointQuorum,
  type Configuration,
  highWaterMark,
  prepareQuorum,
  primaryOf,
  viewChangeQuorum,
} from './quorums.ts';
import {
  type Checkpoint,
  type NewView,
  NULL_REQUEST,
  type Order,
  type Prepare,
  type ViewChange,
} from './state.ts';

export const provesStable = (c: Configuration, { by }: Certificate<Checkpoint>): boolean =>
  new Set(by).size >= checkpointQuorum(c);

/** The primary's vote is its PRE-PREPARE, so a PREPARE from the primary does not count. */
export const provesPrepared = (c: Configuration, { by, says }: Certificate<Prepare>): boolean =>
  new Set(by.filter((id) => id !== primaryOf(says.view, c.idsOf('server')))).size >=
  Math.max(1, prepareQuorum(c));

/** The check that a message fails. `signer` names the VIEW-CHANGE inside a NEW-VIEW that fails it. */
export type Defect = { readonly signer?: NodeId } & (
  | {
      readonly because: 'checkpoint signers' | 'prepare signers' | 'prepared view' | 'water mark';
      readonly n: number;
    }
  | { readonly because: 'other view' | 'not primary'; readonly view: number }
  | { readonly because: 'no quorum'; readonly count: number; readonly needed: number }
  | { readonly because: 'reminder' | 'orders' }
);

/** Why a VIEW-CHANGE is invalid, or undefined if it is valid. */
export function viewChangeDefect(
  c: Configuration,
  { view, stable, prepared }: ViewChange,
): Defect | undefined {
  if (stable && !provesStable(c, stable)) return { because: 'checkpoint signers', n: stable.says.n };
  for (const certificate of prepared) {
    const { n, view: preparedIn } = certificate.says;
    if (!provesPrepared(c, certificate)) return { because: 'prepare signers', n };
    if (preparedIn >= view) return { because: 'prepared view', n };
    if (n > highWaterMark(c, stable?.says.n ?? 0)) return { because: 'water mark', n };
  }
  return undefined;
}

function proofDefect(c: Configuration, { view, changes }: NewView): Defect | undefined {
  for (const { by, body } of changes) {
    if (body.view !== view) return { because: 'other view', signer: by, view: body.view };
    if (body.reminder) return { because: 'reminder', signer: by };
    const defect = viewChangeDefect(c, body);
    if (defect) return { ...defect, signer: by };
  }
  const { size } = new Set(changes.map(({ by }) => by));
  const needed = viewChangeQuorum(c);
  return size < needed ? { because: 'no quorum', count: size, needed } : undefined;
}

/** Why a NEW-VIEW is invalid, or undefined if it is valid. */
export function newViewDefect(c: Configuration, from: NodeId, message: NewView): Defect | undefined {
  const { view, changes, orders } = message;
  if (from !== primaryOf(view, c.idsOf('server'))) return { because: 'not primary', view };
  const defect = c.isEnabled('BSW-PROOF') ? proofDefect(c, message) : undefined;
  if (defect) return defect;
  return c.isEnabled('BSW-CHECK') && fingerprintOf(ordersFrom(c, view, changes)) !== fingerprintOf(orders)
    ? { because: 'orders' }
    : undefined;
}

/** The latest stable checkpoint in a set of VIEW-CHANGE messages: the paper's min-s. */
export const latestCheckpoint = (changes: readonly Signed<ViewChange>[]): Certificate<Checkpoint> | null =>
  changes.reduce<Certificate<Checkpoint> | null>(
    (best, { body: { stable } }) => (stable && stable.says.n > (best?.says.n ?? 0) ? stable : best),
    null,
  );

/** The paper's set O: for each sequence number the request prepared in the highest view, or else the null request. */
export function ordersFrom(
  c: Configuration,
  view: number,
  changes: readonly Signed<ViewChange>[],
): readonly Order[] {
  const from = latestCheckpoint(changes)?.says.n ?? 0;
  const shown = changes
    .flatMap(({ body }) => body.prepared.map(({ says }) => says))
    .filter(({ n }) => n > from);
  const to = Math.max(from, ...shown.map(({ n }) => n));
  const sign = c.isEnabled('BSW-HIGHEST') ? 1 : -1;
  return Array.from({ length: to - from }, (_, i) => from + i + 1).flatMap((n): readonly Order[] => {
    const [best] = shown.filter((one) => one.n === n).sort((a, b) => sign * (b.view - a.view));
    if (!best && !c.isEnabled('BSW-NULL')) return [];
    return [{ view, n, request: best?.request ?? NULL_REQUEST }];
  });
}
