/** Switches that disable parts of Multi-Paxos. */
import type { RuleSwitch } from '../../engine/protocol.ts';
import { nodesOf } from '../../engine/world.ts';
import { halfIsMajority } from '../kit/half-quorum.ts';

export const switches: Readonly<Record<string, RuleSwitch>> = {
  'PSW-NOOP': {
    says: 'A new leader leaves gaps open; nothing beyond them is ever executed.',
    rules: ['MP.5'],
    breaks: [],
    stalls:
      'Commands are executed in slot order. An open slot holds up every later one, even those that are already chosen.',
  },
  'PSW-TAIL': {
    says: 'A new leader forgets what was reported beyond the first gap.',
    rules: ['MP.3'],
    breaks: ['P2c', 'X1', 'X7'],
  },
  'PSW-VALUE': {
    says: 'A new leader ignores the values that the promises report.',
    rules: ['MP.3', 'MP.4'],
    breaks: ['P2c', 'X1'],
  },
  'PSW-REPORT': {
    says: 'Promises do not report accepted proposals.',
    rules: ['AC.1'],
    breaks: ['P2c', 'X1'],
  },
  'PSW-PROMISE': {
    says: 'A server sends a Promise without recording it.',
    rules: ['AC.1'],
    breaks: ['P2c', 'X1'],
  },
  'PSW-CHECK': {
    says: 'A server accepts any ballot, whatever it has promised.',
    rules: ['AC.2n'],
    breaks: ['X1', 'X5'],
  },
  'PSW-DISK': {
    says: 'A server loses its promise and accepted proposals in a crash.',
    rules: ['AC.1', 'AC.2'],
    breaks: ['X1', 'X5'],
  },
  'PSW-MAJ': {
    says: 'Half of the servers count as a quorum.',
    rules: ['MP.3', 'LR.2'],
    breaks: ['P2c', 'X3', 'X7'],
    noEffect: (world) => halfIsMajority([nodesOf(world, 'server').length]),
  },
  'PSW-LARGEST': {
    says: 'A new leader adopts the value of the lowest ballot reported.',
    rules: ['MP.3'],
    breaks: ['P2c', 'X1'],
  },
  'PSW-KNOWN': {
    says: 'Followers treat every value below the leader’s first unchosen slot as chosen, whatever its ballot.',
    rules: ['LR.3'],
    breaks: ['X3', 'X7'],
  },
  'PSW-ORDER': {
    says: 'A chosen command is executed even if an earlier slot is still open.',
    rules: ['SM.1'],
    breaks: ['X7'],
  },
  'PSW-DEDUP': {
    says: 'A repeated request is executed again.',
    rules: ['SM.1', 'CL.4', 'CL.4w'],
    breaks: ['X8'],
  },
  'PSW-NP-ON-ACCEPT': {
    says: 'Accepting a proposal does not raise np.',
    rules: ['AC.2'],
    breaks: ['X1', 'X5'],
  },
};
