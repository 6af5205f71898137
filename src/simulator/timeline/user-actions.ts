/**
 * Encodes user actions for share links. With the seed and scenario, they determine the whole run.
 * The format is readable: `81.612.crash.S1` crashes S1 after moment 81, at 612 virtual ms.
 */
import type { Action, Link } from '../../engine/action.ts';
import { MAX_FORGERY_LENGTH } from '../../engine/adversary.ts';
import { MAX_CLOCK_FACTOR } from '../../engine/node-faults.ts';
import { type Cluster, messageName, parseMessageName } from '../../engine/world.ts';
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

const linkText = ([from, to]: Link): string => `${from}>${to}`;

/** The fields of an action, with message ids in readable form. */
function wordsOf(cluster: Cluster, action: Action): readonly (string | number)[] {
  switch (action.kind) {
    case 'deliver':
    case 'lose':
    case 'drop':
    case 'duplicate':
      return [action.kind, messageName(cluster, action.message)];
    case 'delay':
      return [action.kind, messageName(cluster, action.message), action.by];
    case 'fire':
      return [action.kind, action.node, action.timer];
    case 'command':
      return [action.kind, action.node, action.command, ...(action.to ? [action.to] : [])];
    case 'crash':
    case 'restart':
    case 'pause':
    case 'resume':
      return [action.kind, action.node];
    case 'clock':
      return [action.kind, action.node, action.rate];
    case 'disk':
      return [action.kind, action.node, action.syncs ? 'sync' : 'nosync'];
    case 'slow':
      return [action.kind, action.by, ...action.links.map(linkText)];
    case 'cut':
      return [action.kind, ...(action.stopsAll ? [STOPS_ALL] : []), ...action.links.map(linkText)];
    case 'heal':
      return [action.kind, ...(action.links ?? []).map(linkText)];
    case 'switch':
      return [action.kind, action.rule, action.on ? 'on' : 'off', ...(action.node ? [action.node] : [])];
    case 'hold':
      return [action.kind, action.held ? 'yes' : 'no'];
    case 'network':
      return [
        action.kind,
        action.latencyMin ?? '',
        action.latencyMax ?? '',
        action.loss ?? '',
        action.duplication ?? '',
      ];
    case 'given':
      return [action.kind, action.node, action.text];
    case 'turn':
      return [action.kind, action.node, action.way];
    case 'tamper':
      return [action.kind, messageName(cluster, action.message), action.text];
    case 'forge':
      return [action.kind, action.node, action.to, action.text];
    case 'again':
      return [action.kind];
    case 'wait':
      return [action.kind, action.until];
  }
}

/** URL-encodes a field, including the separators `.` and `~`. */
const escaped = (word: string | number): string =>
  encodeURIComponent(String(word)).replaceAll('.', '%2E').replaceAll('~', '%7E').replaceAll('%3E', '>');

/** An action without its place in a run: `crash.S1`. */
export const writeAction = (cluster: Cluster, action: Action): string =>
  wordsOf(cluster, action).map(escaped).join('.');

/** Throws a user-facing error if the text is no action. */
export function readAction(cluster: Cluster, text: string): Action {
  const [kind = '', ...words] = text.split('.').map((word) => decodeURIComponent(word));
  return actionFrom(cluster, kind, words);
}

/** Serializes user actions for a link. */
export function writeUserActions(cluster: Cluster, userActions: readonly UserAction[]): string {
  return userActions
    .map(({ after, at, action, by }) => {
      const [kind, ...words] = wordsOf(cluster, action);
      return [after, at, by ? WORKLOAD_WORD : kind!, ...words].map(escaped).join('.');
    })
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
      const action =
        isScript && kind === 'given' ? givenFrom(cluster, words) : actionFrom(cluster, kind ?? '', words);
      return { ...place, action };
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

function linkFrom(cluster: Cluster, word: string): Link {
  const [from, to, ...rest] = word.split('>');
  if (rest.length > 0) throw new Error(`"${word}" is not a link`);
  return [nodeFrom(cluster, from), nodeFrom(cluster, to)];
}

/** Enough for a Byzantine strategy that covers every general and relay path. */
const MAX_STRATEGY_LENGTH = 2_000;

function text(word: string | undefined, most = 80): string {
  if (word === undefined || word.length === 0 || word.length > most)
    throw new Error(`a command has 1 to ${most} characters`);
  return word;
}

const givenFrom = (cluster: Cluster, [node, state]: readonly string[]): Action => ({
  kind: 'given',
  node: nodeFrom(cluster, node),
  text: text(state, MAX_STRATEGY_LENGTH),
});

function actionFrom(cluster: Cluster, kind: string, words: readonly string[]): Action {
  const [a, b, c] = words;
  switch (kind) {
    case 'deliver':
    case 'lose':
    case 'drop':
    case 'duplicate':
      return { kind, message: messageFrom(cluster, a) };
    case 'delay':
      return { kind, message: messageFrom(cluster, a), by: time(b) };
    case 'fire':
      return { kind, node: nodeFrom(cluster, a), timer: text(b) };
    case 'command':
      return {
        kind,
        node: nodeFrom(cluster, a),
        command: text(b),
        ...(c !== undefined && { to: nodeFrom(cluster, c) }),
      };
    case 'crash':
    case 'restart':
    case 'pause':
    case 'resume':
      return { kind, node: nodeFrom(cluster, a) };
    case 'clock':
      return { kind, node: nodeFrom(cluster, a), rate: clockRate(b) };
    case 'disk':
      return { kind, node: nodeFrom(cluster, a), syncs: b === 'sync' };
    case 'slow':
      return { kind, links: words.slice(1).map((word) => linkFrom(cluster, word)), by: time(a) };
    case 'cut':
      return a === STOPS_ALL
        ? { kind, links: words.slice(1).map((word) => linkFrom(cluster, word)), stopsAll: true }
        : { kind, links: words.map((word) => linkFrom(cluster, word)) };
    case 'heal':
      return words.length === 0 ? { kind } : { kind, links: words.map((word) => linkFrom(cluster, word)) };
    case 'switch':
      return { kind, rule: text(a), on: b === 'on', ...(c !== undefined && { node: nodeFrom(cluster, c) }) };
    case 'hold':
      return { kind, held: a === 'yes' };
    case 'network':
      return { kind, ...settings(words) };
    case 'turn':
      return { kind, node: nodeFrom(cluster, a), way: b === '' ? '' : text(b, MAX_STRATEGY_LENGTH) };
    case 'tamper':
      return { kind, message: messageFrom(cluster, a), text: text(b, MAX_FORGERY_LENGTH) };
    case 'forge':
      return {
        kind,
        node: nodeFrom(cluster, a),
        to: nodeFrom(cluster, b),
        text: text(c, MAX_FORGERY_LENGTH),
      };
    case 'again':
      return { kind };
    case 'wait':
      return { kind, until: time(a) };
    default:
      throw new Error(`"${kind}" is not an action`);
  }
}

function settings(
  words: readonly string[],
): Partial<Record<'latencyMin' | 'latencyMax' | 'loss' | 'duplication', number>> {
  const names = ['latencyMin', 'latencyMax', 'loss', 'duplication'] as const;
  const found: Partial<Record<(typeof names)[number], number>> = {};
  names.forEach((name, i) => {
    const word = words[i];
    if (word === undefined || word === '') return;
    const value = time(word);
    if ((name === 'loss' || name === 'duplication') && value > 1)
      throw new Error(`${name} must be between 0 and 1`);
    found[name] = value;
  });
  return found;
}
