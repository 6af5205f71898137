/** A member of a process group: its initial state, its timers and its rules. */
import type { Kind } from '../../engine/rule.ts';
import { withText } from '../kit/rule-text.ts';
import { flushRules } from './flush.ts';
import { heartbeatRules } from './heartbeats.ts';
import { multicastRules } from './multicast.ts';
import { startupRules } from './startup.ts';
import type { GroupBody, MemberState, View } from './state.ts';
import { flushText } from './text/flush.ts';
import { heartbeatText } from './text/heartbeats.ts';
import { multicastText } from './text/multicast.ts';
import { startupText } from './text/startup.ts';

export const member: Kind<MemberState, GroupBody> = {
  letter: 'P',
  initial: (id, peers) => {
    const members = [id, ...peers].sort();
    const view: View = { n: 1, by: members[0]!, members };
    return {
      began: false,
      installed: view,
      accepted: [],
      view,
      begun: null,
      said: [],
      holdBackQueue: [],
      log: [{ view, text: members.join(' '), isView: true }],
      closed: false,
      suspects: [],
      joining: [],
      alive: members,
      next: null,
      stalled: false,
      highest: 0,
      missing: {},
      submitted: [],
      unsent: [],
      requests: [],
    };
  },
  durable: () => ['began', 'installed', 'accepted'],
  timers: () => ({ beat: 60, patience: 200 }),
  rules: {
    ...withText(startupRules, startupText),
    ...withText(multicastRules, multicastText),
    ...withText(heartbeatRules, heartbeatText),
    ...withText(flushRules, flushText),
  },
};
