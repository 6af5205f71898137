/**
 * The adversary for oral messages: a traitor may send any value with any path, but cannot hide that it is the
 * sender.
 */
import type { Adversary, StrategyCell } from '../../engine/adversary.ts';
import { type NodeId, nodeOf, type World } from '../../engine/world.ts';
import {
  commanderOf,
  depthIn,
  isPath,
  idsIn,
  lieutenantsOf,
  namesOn,
  extendPath,
  type Path,
  pathsOf,
} from './paths.ts';
import { NOTHING, ORDERS, TRUTH, readOrder, orDefault } from './orders.ts';
import { findAttack } from './attack.ts';
import type { CommanderState, LieutenantState, Order } from './state.ts';
import { valueAt } from './tree.ts';
import { answerOf, parseStrategy, formatStrategy, strategiesFor, withLie } from './strategies.ts';

/** A strategy table with more cells than this shows only the next rounds. */
const MAX_SHOWN_CELLS = 60;

/**
 * A path's label in the strategy table: `the commander’s order`, `what L2 said`, `what L3 said that L2 said`.
 */
const aboutInWords = (path: Path): string => {
  const [, ...names] = namesOn(path);
  return names.length === 0
    ? 'the commander’s order'
    : `what ${names
        .reverse()
        .map((id) => `${id} said`)
        .join(' that ')}`;
};

/**
 * A traitor's strategy table: one cell per receiver and path of this length (0 for the commander's own
 * order). `known` gives the value received along a path, if any.
 */
export function statementsOf(
  world: World,
  node: NodeId,
  length: number,
  known: (about: Path) => string | undefined,
): readonly StrategyCell[] {
  const { setup } = world;
  const idsOf = idsIn(world);
  const way = world.byzantine[node];
  const { state, timers } = nodeOf(world, node);
  const own = state as CommanderState;
  // A general without a round timer has crashed, restarted or finished, and sends nothing more.
  if (way === undefined || !timers.round || (length === 0 && own.round > 0)) return [];
  const lies = parseStrategy(way, node, setup);
  const cell = (about: Path | undefined, to: NodeId): StrategyCell => {
    const honest = about === undefined ? own.order : known(about);
    const path = about === undefined ? node : extendPath(about, node);
    return {
      to,
      about: about === undefined ? 'its order' : aboutInWords(about),
      now: answerOf(lies, { path, to, honest, setup }),
      choices: [...ORDERS, TRUTH],
      instead: (word = NOTHING) => formatStrategy(withLie(lies, { to, about, word }, node, setup)),
    };
  };
  const others = lieutenantsOf(idsOf).filter((id) => id !== node);
  if (length === 0) return others.map((to) => cell(undefined, to));
  return pathsOf(idsOf, length, node).flatMap((about) =>
    others.filter((to) => !namesOn(about).includes(to)).map((to) => cell(about, to)),
  );
}

function statements(world: World, node: NodeId): readonly StrategyCell[] {
  const idsOf = idsIn(world);
  if (node === commanderOf(idsOf)) return statementsOf(world, node, 0, () => undefined);
  const { round, tree } = nodeOf(world, node).state as LieutenantState;
  const depth = depthIn(world);
  const known = (about: Path): string | undefined => {
    const said = valueAt(tree, about);
    return said === undefined ? undefined : orDefault(said);
  };
  const all: StrategyCell[] = [];
  for (let length = Math.max(1, round); length <= depth; length++) {
    const these = statementsOf(world, node, length, known);
    if (all.length > 0 && all.length + these.length > MAX_SHOWN_CELLS) break;
    all.push(...these);
  }
  return all;
}

const FORGERY = /^(\S+)(?: about (\S+))?(?: as (\S+))?$/i;

/**
 * Parses a forgery: a value (`EAT`), optionally with a path (`EAT about C.L2`) or a false sender (`EAT as
 * L2`).
 */
function forge(text: string, from: NodeId, to: NodeId, world: World): Order {
  const found = FORGERY.exec(text.trim());
  if (!found) throw new Error('write a forged message like this: EAT, or EAT about C.L2, or EAT as L2');
  const [, word = '', about, as = from] = found;
  const idsOf = idsIn(world);
  const commander = commanderOf(idsOf);
  if (as === commander && about !== undefined) throw new Error('the commander relays nothing: omit "about"');
  const path = as === commander ? commander : extendPath(about ?? commander, as);
  if (!isPath(path, idsOf))
    throw new Error(`${path} is not a valid path: it must start with ${commander} and name no general twice`);
  if (to === commander || to === from)
    throw new Error(`${from} can send only to lieutenants other than itself`);
  if (namesOn(path).includes(to))
    throw new Error(`${to} is already on this path, so it cannot receive the message`);
  return { type: 'Order', path, value: readOrder(word) };
}

export const adversary: Adversary<Order> = {
  ways: strategiesFor,
  read: (text, node, setup) => formatStrategy(parseStrategy(text, node, setup)),
  say(way, body, from, to, { setup }) {
    const value = answerOf(parseStrategy(way, from, setup), {
      path: body.path,
      to,
      honest: body.value,
      setup,
    });
    if (value === undefined) return undefined;
    return value === body.value ? body : { ...body, value };
  },
  tampering: {
    replacements: ({ body }) => ORDERS.filter((word) => word !== body.value),
    rewrite: ({ body }, text) => ({ ...body, value: readOrder(text) }),
  },
  forgery: { example: 'RETREAT as L2', forge },
  statements,
  worst: findAttack,
};
