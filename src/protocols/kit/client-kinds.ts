/** The two kinds of client, assembled from the rules in `client.ts`. */
import type { Kind } from '../../engine/rule.ts';
import {
  type ClientBody,
  type ClientState,
  commonRules,
  matchingReplyRules,
  type Self,
  singleReplyRules,
  someServer,
} from './client.ts';
import { withText } from './rule-text.ts';
import { commonText, matchingReplyText, singleReplyText } from './text/client.ts';

const clientWith = (rules: Kind<ClientState, ClientBody>['rules']): Kind<ClientState, ClientBody> => ({
  letter: 'C',
  initial: () => ({ nextSeq: 1, pending: null, queue: [], leaderHint: null, tries: 0, answers: [] }),
  // Everything is durable: reusing a request number would defeat deduplication.
  durable: () => ['nextSeq', 'pending', 'queue', 'leaderHint', 'tries', 'answers'],
  timers: (options) => ({ retry: options.clientRetry as number }),
  rules,
});

/** A client that trusts any single reply. */
export const clientOf = (cite: string): Kind<ClientState, ClientBody> =>
  clientWith({
    ...withText(
      commonRules(cite, (c) => someServer(c, undefined)),
      commonText,
    ),
    ...withText(singleReplyRules(cite), singleReplyText),
  });

/** A client that accepts a result once `needed` servers have signed it. */
export const quorumClientOf = (cite: string, needed: (c: Self) => number): Kind<ClientState, ClientBody> =>
  clientWith({
    ...withText(
      commonRules(cite, (c) => c.idsOf('server')[0]!),
      commonText,
    ),
    ...withText(matchingReplyRules(cite, needed), matchingReplyText),
  });
