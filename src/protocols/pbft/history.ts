/** The history variable of PBFT. */
import type { History } from '../../engine/property.ts';
import {
  afterClientStep,
  afterReply,
  afterUnrequested,
  type ClientHistory,
  NO_REQUESTS,
} from '../kit/client-history.ts';
import { changedNode } from '../kit/judging.ts';
import { isFaultyClient, serviceHistory } from '../kit/service.ts';
import { Slots } from '../kit/slots.ts';
import { type Commitment, withCommitment } from './commitment.ts';

export interface PbftHistory extends Commitment {
  readonly clients: ClientHistory;
}

export const history: History<PbftHistory> = {
  start: (event) => ({
    ...serviceHistory.start(event),
    clients: NO_REQUESTS,
    committed: Slots.of(),
    preparers: Slots.of(),
    losses: [],
  }),
  next(past, event) {
    const now = withCommitment(serviceHistory.next(past, event) as PbftHistory, event);
    const actor = changedNode(event)?.is.id;
    let clients = isFaultyClient(now, actor)
      ? afterReply(past.clients, actor!)
      : afterClientStep(past.clients, event);
    for (let n = past.requests.length + 1; n <= now.requests.length; n++) {
      const request = now.requests.at(n);
      if (request && isFaultyClient(now, request.client))
        clients = afterUnrequested(clients, request.command);
    }
    return clients === past.clients ? now : { ...now, clients };
  },
};
