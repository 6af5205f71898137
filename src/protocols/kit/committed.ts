/** The Committed row, and the claim about it, for a service that can commit a request before any server executes it. */
import type { Decided, RunEvent } from '../../engine/view-model.ts';
import type { ClaimSpec } from '../../engine/protocol.ts';
import type { World } from '../../engine/world.ts';
import { type CommittedRequests, decidedBy } from './decided.ts';
import { isLost, type EntryLoss, type LossHistory, withLosses } from './durability.ts';
import type { ServiceRequest } from './machine.ts';
import { claim, unless } from './phrases.ts';
import { executionsIn, nameOf, type ServiceHistory } from './service.ts';
import type { Slots } from './slots.ts';

export interface CommittedRequest {
  readonly request: ServiceRequest & { readonly term?: number };
  /** The view or term in which it became committed. */
  readonly epoch: number;
}

export interface CommitHistory extends ServiceHistory, LossHistory {
  /** The first request that was committed at each position. */
  readonly committed: Slots<CommittedRequest>;
}

export const isSameRequest = (a: ServiceRequest, b: ServiceRequest): boolean =>
  a.command === b.command && a.client === b.client && a.seq === b.seq;

/** Records the committed requests in whose position a correct server has executed another, whichever came first. */
export function withDisplaced<H extends CommitHistory>(
  past: H,
  event: RunEvent,
  newlyCommitted: readonly number[],
): H {
  const losses: EntryLoss[] = [];
  const check = (index: number, executed: ServiceRequest | undefined): void => {
    const request = past.committed.at(index)?.request;
    if (request && executed && !isSameRequest(request, executed))
      losses.push({
        index,
        says: `Position ${index} is committed with ${nameOf(request)}, but ${nameOf(executed)} is executed there.`,
      });
  };
  for (const index of newlyCommitted) check(index, past.requests.at(index));
  if (!event.fired.some(({ node }) => node in event.after.byzantine))
    for (const [index, request] of executionsIn(event)) check(index, request);
  return withLosses(past, losses);
}

export function committedLog(_: World, past: unknown): CommittedRequests {
  const history = past as CommitHistory;
  const { committed, disputed } = history;
  let through = 0;
  while (committed.at(through + 1)) through++;
  return {
    through,
    at(n) {
      const request = committed.at(n)?.request;
      const lost = isLost(history, n) || disputed.includes(n);
      return request && { ...request, lost, ...(request.term !== undefined && { epoch: request.term }) };
    },
  };
}

export const committedRow = (world: World, history: unknown): Decided =>
  decidedBy(world, 'committed', committedLog(world, history));

export const committedClaim: ClaimSpec = claim<{ word: string; number: number }>(
  '{word} is committed at {number}',
  'X=1 is committed at 1',
  ({ history }, { word, number }) => {
    const request = (history as CommitHistory).committed.at(number)?.request;
    const found = request?.noop ? 'null' : request?.command;
    return unless(found === word, `${found ?? 'no request'} is committed there`);
  },
);
