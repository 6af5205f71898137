/** Searches for an attack on SM(m), using equivocation and selective silence. */
import type { WorstCase } from '../../engine/adversary.ts';
import { listInWords } from '../../engine/words.ts';
import type { NodeId, World } from '../../engine/world.ts';
import { commanderOf, idsIn, lieutenantsOf, wantedDepth } from './paths.ts';
import type { Traitor } from './model.ts';
import { NOTHING, RETREAT, TRUTH } from './orders.ts';
import { sidesIn } from './attack-setup.ts';
import { foundInWords, type Search, worstTable } from './search.ts';
import { type SignedInstance, signedMessages } from './signed-model.ts';
import { choiceOf } from './signed-state.ts';
import { formatStrategy } from './strategies.ts';

/** A cell of the traitors' joint strategy table: what one general sends another. */
interface Cell {
  readonly by: NodeId;
  readonly to: NodeId;
  /** Orders, NOTHING or TRUTH. */
  readonly choices: readonly string[];
}

/** The search budget in strategies: about 0.2 s. */
const SEARCH_BUDGET = 4_000;

/**
 * The commander can equivocate, even to traitors. Lieutenants can only stay silent, unless signatures go
 * unverified. If the first order wins, all must get one in round 1, so that latency cannot change the result.
 */
function cellsOf(world: World, traitors: readonly NodeId[], order: string): readonly Cell[] {
  const idsOf = idsIn(world);
  const all = lieutenantsOf(idsOf);
  const other = order === RETREAT ? 'ATTACK' : RETREAT;
  const isFirstObeyed = world.off.includes('SSW-CHOICE');
  const ofCommander = [order, other, NOTHING];
  const ofLieutenant = world.off.includes('SSW-SEALS') ? [TRUTH, NOTHING, other] : [TRUTH, NOTHING];
  return traitors.flatMap((by) => {
    if (by !== commanderOf(idsOf))
      return all.filter((to) => to !== by).map((to): Cell => ({ by, to, choices: ofLieutenant }));
    return all.map((to): Cell => {
      const mustHear = isFirstObeyed && !traitors.includes(to);
      return { by, to, choices: mustHear ? ofCommander.slice(0, 2) : ofCommander };
    });
  });
}

/**
 * Scores an outcome. At 1 or more it violates IC1, or IC2 with a loyal commander; lower scores measure how
 * close it is.
 */
function violationScore(game: SignedInstance, traitors: readonly NodeId[], isFirstObeyed: boolean): number {
  const seen = signedMessages(game);
  const loyal = game.lieutenants.filter((id) => !traitors.includes(id));
  const does = (id: NodeId): string => {
    const orders = seen.get(id)!;
    return choiceOf(orders, (isFirstObeyed ? orders[0] : undefined) ?? RETREAT);
  };
  const isLoyal = !traitors.includes(game.commander);
  const goal = isLoyal ? game.order : does(loyal[0]!);
  const odd = loyal.filter((id) => does(id) !== goal).length;
  const sizes = loyal.map((id) => seen.get(id)!.length);
  return odd > 0 ? odd : 0.1 * (Math.max(...sizes) - Math.min(...sizes));
}

/**
 * The attack that uses every round: traitors relay a second order among themselves and reveal it to one loyal
 * general in the last round.
 */
function lateRevealAttack(
  cells: readonly Cell[],
  world: World,
  traitors: readonly NodeId[],
): readonly number[] {
  const idsOf = idsIn(world);
  const commander = commanderOf(idsOf);
  const all = lieutenantsOf(idsOf);
  const helpers = all.filter((id) => traitors.includes(id)).slice(0, wantedDepth(world.setup.options));
  const victim = all.find((id) => !traitors.includes(id));
  const next = (by: NodeId): NodeId | undefined => helpers[helpers.indexOf(by) + 1] ?? victim;
  return cells.map(({ by, to }) => {
    if (by !== commander) return helpers.includes(by) && to === next(by) ? 0 : 1;
    return to === (helpers[0] ?? victim) ? 1 : traitors.includes(to) ? 2 : 0;
  });
}

/** Searches for strategies that violate IC1, or IC2 with a loyal commander. */
export function findAttack(world: World): WorstCase {
  const sides = sidesIn(world);
  if ('breaks' in sides) return sides;
  const { commander, lieutenants, traitors, order, promise } = sides;
  const cells = cellsOf(world, traitors, order);
  const places = new Map(cells.map(({ by, to }, at) => [`${by} ${to}`, at]));
  let current: readonly number[] = [];
  const traitorOf =
    (by: NodeId): Traitor =>
    (_path, to, honest) => {
      const at = places.get(`${by} ${to}`);
      const word = at === undefined ? TRUTH : cells[at]!.choices[current[at]!]!;
      return word === NOTHING ? undefined : word === TRUTH ? honest : word;
    };
  const liars = Object.fromEntries(traitors.map((by) => [by, traitorOf(by)]));
  const { off } = world;
  const depth = off.includes('SSW-RELAY') ? 0 : wantedDepth(world.setup.options);
  const isUnchecked = off.includes('SSW-SEALS');
  const game: SignedInstance = { commander, lieutenants, depth, order, liars, isUnchecked };
  const search: Search = {
    choices: cells.map(({ choices }) => choices.length),
    score: (table) => {
      current = table;
      return violationScore(game, traitors, off.includes('SSW-CHOICE'));
    },
    starts: [lateRevealAttack(cells, world, traitors)],
    most: SEARCH_BUDGET,
  };
  const found = worstTable(search);
  const said = cells.map(({ by, to, choices }, at) => ({
    by,
    to,
    about: undefined,
    word: choices[found.table[at]!]!,
  }));
  const ways = traitors.map((node) => ({
    node,
    way: formatStrategy({
      base: { kind: 'honest' },
      table: said.filter(({ by, word }) => by === node && word !== TRUTH),
    }),
  }));
  const means =
    promise === 'IC1'
      ? 'what is signed and what is withheld'
      : isUnchecked
        ? 'what is sent to each lieutenant'
        : 'which messages are withheld';
  const leftOut = off.includes('SSW-DEADLINE') ? ' Delaying an order was not tried.' : '';
  return {
    breaks: found.breaks,
    ways,
    says: foundInWords(search, found, promise, `${listInWords(traitors)} (${means})`) + leftOut,
  };
}
