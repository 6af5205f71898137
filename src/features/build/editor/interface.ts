/** The interface of a student's file, for the Interface tab and for completion. */

export interface Member {
  readonly name: string;
  /** Absent for a property. */
  readonly parameters?: readonly string[];
  readonly says: string;
}

export const HANDLERS: readonly Member[] = [
  { name: 'initialState', parameters: [], says: 'Returns a new server’s variables.' },
  { name: 'onStart', parameters: ['node'], says: 'The server starts or restarts.' },
  { name: 'onCommand', parameters: ['node', 'command'], says: 'A client sends a command.' },
  {
    name: 'onPing',
    parameters: ['node', 'from', 'message'],
    says: 'A message of type Ping arrives. Likewise for any type.',
  },
  {
    name: 'onRetryTimeout',
    parameters: ['node'],
    says: 'The timer retry expires. Likewise for any in timers.',
  },
];

export const NODE: readonly Member[] = [
  { name: 'state', says: 'Its variables. Change them in place.' },
  { name: 'id', says: 'Its name, such as S1.' },
  { name: 'peers', says: 'The names of the other servers.' },
  { name: 'clusterSize', says: 'The number of servers, this one included.' },
  { name: 'send', parameters: ['to', 'message'], says: 'Sends a copy of { type, … }.' },
  {
    name: 'setTimer',
    parameters: ['name', 'ms?'],
    says: 'Starts or restarts a timer. It expires once, after ms or its length in timers.',
  },
  { name: 'clearTimer', parameters: ['name'], says: 'Stops a timer.' },
  { name: 'persist', parameters: ['...fields'], says: 'Writes the named fields of its state to disk.' },
  { name: 'apply', parameters: ['command'], says: 'Applies a command, and returns its ticket: 1, 2, …' },
  { name: 'reply', parameters: ['command', 'result'], says: 'Answers the client of a command.' },
];

export const signatureOf = ({ name, parameters }: Member): string =>
  parameters ? `${name}(${parameters.join(', ')})` : name;

/** The members of `node` that an exercise's solution needs. */
export const membersFor = (solution: string): readonly Member[] =>
  NODE.filter(({ name }) => !['apply', 'reply'].includes(name) || solution.includes(`node.${name}(`));
