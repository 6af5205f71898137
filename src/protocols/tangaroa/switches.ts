/** Switches that disable parts of Tangaroa. */
import type { RuleSwitch } from '../../engine/protocol.ts';

export const switches: Readonly<Record<string, RuleSwitch>> = {
  'TSW-SIGNED': {
    says: 'Servers do not verify client signatures.',
    rules: ['AE.0', 'CR.5s'],
    breaks: ['ASKED'],
  },
  'TSW-PROOF': {
    says: 'Followers accept a leader without verifying its votes.',
    rules: ['AE.1'],
    breaks: ['ONE-LEADER'],
  },
  'TSW-PRINT': {
    says: 'Servers count acknowledgments without comparing their hashes.',
    rules: ['CM.1'],
    breaks: ['AGREE', 'RESULT'],
  },
  'TSW-QUORUM': {
    says: 'A server executes with f + 1 acknowledgments instead of n − f.',
    rules: ['CM.1'],
    breaks: ['AGREE', 'RESULT'],
  },
  'TSW-REPLIES': {
    says: 'A client accepts the first reply.',
    rules: ['CL.2'],
    breaks: ['TOLD'],
  },
  'TSW-LAZY': {
    says: 'Servers vote at once, even while the leader is alive.',
    rules: ['RV.1'],
    breaks: [],
    stalls:
      'If servers vote at once, any one server can end the current term by starting an election, although the leader still works.',
  },
  'TSW-CLIENTS': {
    says: 'Servers ignore client complaints about the leader.',
    rules: ['CR.3'],
    breaks: [],
    stalls:
      'A leader can keep sending heartbeats while a client’s request gets nowhere. Without the client’s complaints, too few servers time out to replace that leader.',
  },
};
