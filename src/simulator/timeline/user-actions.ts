/**
 * Encodes user actions for share links. With the seed and scenario, they determine the whole run.
 * The format is readable: `81.612.crash.S1` crashes S1 after moment 81, at 612 virtual ms.
 */
import type { Action, ActionOf, Link } from '../../engine/action.ts';
import { MAX_FORGERY_LENGTH } from '../../engine/adversary.ts';
import { MAX_CLOCK_FACTOR } from '../../engine/node-faults.ts';
import { type Cluster, messageName, type NodeId, parseMessageName } from '../../engine/world.ts';
import { messageOf } from '../../engine/words.ts';
import type { Branch } from './timeline.ts';

/** An action by a user or script, with its position and virtual time. Share links are lists of these. */
export interface UserAction {
  /** The index of the moment before it. */
  readonly after: number;
  readonly at: number;
  readonly action: Action;
  /** Set for a command that the lab's workload issued. */
  readonly by?: 'workload';
}

/** Replaces the word `command` for a command of the workload. */
const WORKLOAD_WORD = 'auto';

/** Precedes the links of a cut that stops all messages on them. */
const STOPS_ALL = 'all';

/** The user actions on a branch after moment `from`. */
export function userActionsOf(branch: Branch, from = 0): readonly UserAction[] {
  const userActions: UserAction[] = [];
  for (let i = from + 1; i < branch.moments.length; i++) {
    const { by, action, world } = branch.moments[i]!;
    if (by !== 'clock' && action)
      userActions.push({ after: i - 1, at: world.now, action, ...(by === 'workload' && { by }) });
  }
  return userActions;
}

/** How an action is written after its kind. `read` gets untrusted words, and throws a user-facing error. */
interface LinkForm<A> {
  write(action: A, cluster: Cluster): readonly (string | number)[];
  read(words: readonly string[], cluster: Cluster): Omit<A, 'kind'>;
}

const ON_NODE: LinkForm<{ readonly node: NodeId }> = {
  write: ({ node }) => [node],
  read: ([node], cluster) => ({ node: nodeFrom(cluster, node) }),
};

const ON_MESSAGE: LinkForm<{ readonly message: number }> = {
  write: ({ message }, cluster) => [messageName(cluster, message)],
  read: ([message], cluster) => ({ message: messageFrom(cluster, message) }),
};

const NETWORK_SETTINGS = ['latencyMin', 'latencyMax', 'loss', 'duplication'] as const;

const LINK_FORMS: { readonly [Kind in Action['kind']]: LinkForm<ActionOf<Kind>> } = {
  deliver: ON_MESSAGE,
  lose: ON_MESSAGE,
  drop: ON_MESSAGE,
  duplicate: ON_MESSAGE,
  delay: {
    write: ({ message, by }, cluster) => [messageName(cluster, message), by],
    read: ([message, by], cluster) => ({ message: messageFrom(cluster, message), by: time(by) }),
  },
  fire: {
    write: ({ node, timer }) => [node, timer],
    read: ([node, timer], cluster) => ({ node: nodeFrom(cluster, node), timer: text(timer) }),
  },
  command: {
    write: ({ node, command, to }) => [node, command, ...(to ? [to] : [])],
    read: ([node, command, to], cluster) => ({
      node: nodeFrom(cluster, node),
      command: text(command),
      ...(to !== undefined && { to: nodeFrom(cluster, to) }),
    }),
  },
  crash: ON_NODE,
  restart: ON_NODE,
  pause: ON_NODE,
  resume: ON_NODE,
  clock: {
    write: ({ node, rate }) => [node, rate],
    read: ([node, rate], cluster) => ({ node: nodeFrom(cluster, node), rate: clockRate(rate) }),
  },
  disk: {
    write: ({ node, syncs }) => [node, syncs ? 'sync' : 'nosync'],
    read: ([node, mode], cluster) => ({ node: nodeFrom(cluster, node), syncs: mode === 'sync' }),
  },
  slow: {
    write: ({ by, links }) => [by, ...links.map(linkText)],
    read: ([by, ...links], cluster) => ({ links: linksFrom(cluster, links), by: time(by) }),
  },
  cut: {
    write: ({ stopsAll, links }) => [...(stopsAll ? [STOPS_ALL] : []), ...links.map(linkText)],
    read: (words, cluster) =>
      words[0] === STOPS_ALL
        ? { links: linksFrom(cluster, words.slice(1)), stopsAll: true }
        : { links: linksFrom(cluster, words) },
  },
  heal: {
    write: ({ links = [] }) => links.map(linkText),
    read: (links, cluster) => (links.length === 0 ? {} : { links: linksFrom(cluster, links) }),
  },
  switch: {
    write: ({ rule, on, node }) => [rule, on ? 'on' : 'off', ...(node ? [node] : [])],
    read: ([rule, state, node], cluster) => ({
      rule: text(rule),
      on: state === 'on',
      ...(node !== undefined && { node: nodeFrom(cluster, node) }),
    }),
  },
  hold: { write: ({ held }) => [held ? 'yes' : 'no'], read: ([held]) => ({ held: held === 'yes' }) },
  network: { write: (action) => NETWORK_SETTINGS.map((name) => action[name] ?? ''), read: networkSettings },
  turn: {
    write: ({ node, way }) => [node, way],
    read: ([node, way], cluster) => ({
      node: nodeFrom(cluster, node),
      way: way === '' ? '' : text(way, MAX_STRATEGY_LENGTH),
    }),
  },
  tamper: {
    write: (action, cluster) => [messageName(cluster, action.message), action.text],
    read: ([message, said], cluster) => ({
      message: messageFrom(cluster, message),
      text: text(said, MAX_FORGERY_LENGTH),
    }),
  },
  forge: {
    write: (action) => [action.node, action.to, action.text],
    read: ([node, to, said], cluster) => ({
      node: nodeFrom(cluster, node),
      to: nodeFrom(cluster, to),
      text: text(said, MAX_FORGERY_LENGTH),
    }),
  },
  again: { write: () => [], read: () => ({}) },
  given: {
    write: (action) => [action.node, action.text],
    read: ([node, state], cluster) => ({
      node: nodeFrom(cluster, node),
      text: text(state, MAX_STRATEGY_LENGTH),
    }),
  },
  wait: { write: ({ until }) => [until], read: ([until]) => ({ until: time(until) }) },
};

const linkText = ([from, to]: Link): string => `${from}>${to}`;

const wordsOf = (cluster: Cluster, action: Action): readonly (string | number)[] =>
  (LINK_FORMS[action.kind] as LinkForm<Action>).write(action, cluster);

function actionFrom(cluster: Cluster, kind: string, words: readonly string[], isScript = false): Action {
  if (!Object.hasOwn(LINK_FORMS, kind) || (kind === 'given' && !isScript))
    throw new Error(`"${kind}" is not an action`);
  return { kind, ...LINK_FORMS[kind as Action['kind']].read(words, cluster) } as Action;
}

/** URL-encodes a field, including the separators `.` and `~`. */
const escaped = (word: string | number): string =>
  encodeURIComponent(String(word)).replaceAll('.', '%2E').replaceAll('~', '%7E').replaceAll('%3E', '>');

/** An action without its place in a run: `crash.S1`. */
export const writeAction = (cluster: Cluster, action: Action): string =>
  [action.kind, ...wordsOf(cluster, action)].map(escaped).join('.');

/** Throws a user-facing error if the text is no action. */
export function readAction(cluster: Cluster, text: string): Action {
  const [kind = '', ...words] = text.split('.').map((word) => decodeURIComponent(word));
  return actionFrom(cluster, kind, words);
}

/** Serializes user actions for a link. */
export function writeUserActions(cluster: Cluster, userActions: readonly UserAction[]): string {
  return userActions
    .map(({ after, at, action, by }) =>
      [after, at, by ? WORKLOAD_WORD : action.kind, ...wordsOf(cluster, action)].map(escaped).join('.'),
    )
    .join('~');
}

/** Limits a link to what can be replayed without a noticeable delay. */
const MAX_USER_ACTIONS = 2_000;

/**
 * Parses user actions from an untrusted link, validating every node and number. Throws a user-facing error
 * that identifies the invalid action. Only a lesson's script may set a state with `given`.
 */
export function readUserActions(cluster: Cluster, text: string, isScript = false): readonly UserAction[] {
  if (text === '') return [];
  const parts = text.split('~');
  if (parts.length > MAX_USER_ACTIONS)
    throw new Error(`it has ${parts.length} actions; the limit is ${MAX_USER_ACTIONS}`);
  return parts.map((part, i) => {
    try {
      const [after, at, kind, ...words] = part.split('.').map((word) => decodeURIComponent(word));
      const place = { after: count(after), at: time(at) };
      if (kind === WORKLOAD_WORD)
        return { ...place, action: actionFrom(cluster, 'command', words), by: 'workload' };
      return { ...place, action: actionFrom(cluster, kind ?? '', words, isScript) };
    } catch (error) {
      throw new Error(`action ${i + 1} cannot be read: ${messageOf(error)}`, { cause: error });
    }
  });
}

function count(word: string | undefined): number {
  const value = Number(word);
  if (word === undefined || word === '' || !Number.isInteger(value) || value < 0 || value > 10_000_000)
    throw new Error(`"${word ?? ''}" is not a whole number`);
  return value;
}

function time(word: string | undefined): number {
  const value = Number(word);
  if (word === undefined || word === '' || !Number.isFinite(value) || value < 0 || value > 1e9)
    throw new Error(`"${word ?? ''}" is not a time`);
  return value;
}

function clockRate(word = ''): number {
  const rate = Number(word);
  if (rate >= 1 / MAX_CLOCK_FACTOR && rate <= MAX_CLOCK_FACTOR) return rate;
  throw new Error(`"${word}" is not a clock rate between ${1 / MAX_CLOCK_FACTOR} and ${MAX_CLOCK_FACTOR}`);
}

function nodeFrom(cluster: Cluster, word: string | undefined): string {
  if (word === undefined || !cluster.index.has(word)) throw new Error(`there is no node "${word ?? ''}"`);
  return word;
}

function messageFrom(cluster: Cluster, word: string | undefined): number {
  const id = parseMessageName(cluster, word ?? '');
  if (id === undefined) throw new Error(`"${word ?? ''}" is not a message id`);
  return id;
}

const linksFrom = (cluster: Cluster, words: readonly string[]): readonly Link[] =>
  words.map((word) => {
    const [from, to, ...rest] = word.split('>');
    if (rest.length > 0) throw new Error(`"${word}" is not a link`);
    return [nodeFrom(cluster, from), nodeFrom(cluster, to)];
  });

/** Enough for a Byzantine strategy that covers every general and relay path. */
const MAX_STRATEGY_LENGTH = 2_000;

function text(word: string | undefined, most = 80): string {
  if (word === undefined || word.length === 0 || word.length > most)
    throw new Error(`a command has 1 to ${most} characters`);
  return word;
}

function networkSettings(words: readonly string[]): Omit<ActionOf<'network'>, 'kind'> {
  const found: Partial<Record<(typeof NETWORK_SETTINGS)[number], number>> = {};
  NETWORK_SETTINGS.forEach((name, i) => {
    const word = words[i];
    if (word === undefined || word === '') return;
    const value = time(word);
    if ((name === 'loss' || name === 'duplication') && value > 1)
      throw new Error(`${name} must be between 0 and 1`);
    found[name] = value;
  });
  return found;
}
