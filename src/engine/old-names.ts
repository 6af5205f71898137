/**
 * The names that the protocol API had in earlier releases, which keep working. Only this module and `old-context-names.ts` know them;
 * `old-name-types.d.ts` declares them for users' type checkers.
 */
import type { Protocol, ScriptDriver } from './protocol.ts';
import type { ViewModel } from './view-model.ts';
import type { Setup, World } from './world.ts';

export { sendSigned as state } from './effect.ts';
export type { RunEvent as Happening, ViewModel as Portrait } from './view-model.ts';

/** Current names by old name. */
type Names = Readonly<Record<string, string>>;
type Table = Readonly<Record<string, unknown>>;

const DEFINITION: Names = {
  portrait: 'viewModel',
  casts: 'searchClusters',
  bears: 'tolerates',
  alike: 'symmetric',
};
const VIEW_MODEL: Names = {
  face: 'nodeDisplay',
  capsule: 'messageDisplay',
  stage: 'scenery',
  further: 'lazy',
  position: 'positionName',
  matter: 'instanceOf',
  bound: 'faultBound',
  leftOut: 'absentNode',
  notebooks: 'quorumProgress',
  candidacies: 'electable',
  heard: 'received',
  outlook: 'valency',
  scope: 'signal',
};
const SIGNATURES: Names = { seals: 'signatures', by: 'signer', good: 'isValid', instead: 'original' };
/** The keys, at any depth, of what each member of a view model is or returns. */
const RESULTS: Readonly<Record<string, Names>> = {
  nodeDisplay: { heard: 'received', ring: 'timer' },
  messageDisplay: { ...SIGNATURES, word: 'value' },
  log: { folded: 'snapshot' },
  decided: { told: 'repliedTo' },
  phases: { byPlace: 'perSequenceNumber' },
  instanceOf: { on: 'label', place: 'sequenceNumber', word: 'value' },
  quorumProgress: { answers: 'responses' },
  electable: { bars: 'ineligible', ballots: 'votes', had: 'granted' },
  received: { ...SIGNATURES, said: 'value', also: 'moreValues', counts: 'majority', below: 'relayed' },
  operations: { clashes: 'violates' },
  valency: {
    starts: 'initialStates',
    says: 'inputs',
    ends: 'reachable',
    open: 'bivalentChance',
    here: 'values',
  },
};
const SCENERIES: Names = { theatre: 'ticket-office', post: 'valency' };
const RULE: Names = { tells: 'narrate' };

const isTable = (value: unknown): value is Table =>
  typeof value === 'object' && value !== null && Object.getPrototypeOf(value) === Object.prototype;

/** Leaves anything but a plain object alone, so that validation can report it. */
const mapValues = (table: unknown, change: (value: unknown, key: string) => unknown): unknown =>
  isTable(table)
    ? Object.fromEntries(Object.entries(table).map(([key, value]) => [key, change(value, key)]))
    : table;

/** An old key wins over a current one, which can only have come from spreading another protocol. */
function renamed(table: unknown, names: Names): unknown {
  if (!isTable(table)) return table;
  const entries = Object.entries(table);
  const isOld = ([key]: readonly [string, unknown]): boolean => Object.hasOwn(names, key);
  return Object.fromEntries([
    ...entries.filter((entry) => !isOld(entry)),
    ...entries.filter(isOld).map(([key, value]) => [names[key]!, value] as const),
  ]);
}

const oldSetups = new WeakMap<Setup, Setup>();

function oldSetup(setup: Setup): Setup {
  if (!oldSetups.has(setup)) oldSetups.set(setup, Object.assign({ cast: setup.cluster }, setup));
  return oldSetups.get(setup)!;
}

/** For the model checker's states, which build their list of messages only if a property reads it. */
class LazyOldWorld implements World {
  readonly #world: World;
  readonly setup: Setup;
  readonly now: number;
  readonly nodes: World['nodes'];
  readonly cuts: World['cuts'];
  readonly off: World['off'];
  readonly held: boolean;
  readonly heldSince: number;
  readonly network: World['network'];
  readonly byzantine: World['byzantine'];
  readonly traitors: World['byzantine'];

  constructor(world: World) {
    this.#world = world;
    this.setup = oldSetup(world.setup);
    this.now = world.now;
    this.nodes = world.nodes;
    this.cuts = world.cuts;
    this.off = world.off;
    this.held = world.held;
    this.heldSince = world.heldSince;
    this.network = world.network;
    this.byzantine = this.traitors = world.byzantine;
  }
  get inFlight(): World['inFlight'] {
    return this.#world.inFlight;
  }
  get flights(): World['inFlight'] {
    return this.#world.inFlight;
  }
}

/** An ordinary state stays a plain object, so that a protocol can spread or serialize it. */
function oldWorld(world: World): World {
  if (!Object.hasOwn(world, 'inFlight')) return new LazyOldWorld(world);
  const oldFields = { setup: oldSetup(world.setup), flights: world.inFlight, traitors: world.byzantine };
  return { ...world, ...oldFields };
}

const isWorld = (value: unknown): value is World =>
  typeof value === 'object' && value !== null && 'inFlight' in value && 'setup' in value;

const oldDriver = (driver: ScriptDriver): ScriptDriver => ({
  get world() {
    return oldWorld(driver.world);
  },
  perform: (action) => driver.perform(action),
  runUntil: (condition, only) => driver.runUntil((world) => condition(oldWorld(world)), only),
  dropAll: (which) => driver.dropAll(which),
});

/** An argument of a protocol's callback, with the old names added to every global state and setup in it. */
function oldArgument(value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if (isWorld(value)) return oldWorld(value);
  if ('cluster' in value && 'seed' in value) return oldSetup(value as Setup);
  if ('runUntil' in value) return oldDriver(value as ScriptDriver);
  // An event, or the input to a claim or a narration.
  const { after, world, events } = value as Table;
  if (!isWorld(after) && !isWorld(world)) return value;
  const copy: Record<string, unknown> = { ...value };
  for (const key of ['before', 'after', 'world', 'other'])
    if (isWorld(copy[key])) copy[key] = oldWorld(copy[key]);
  if (Array.isArray(events)) copy.events = copy.happenings = events.map(oldArgument);
  return copy;
}

/** Wraps every function in a part of a definition. */
function withOldArguments(part: unknown): unknown {
  if (Array.isArray(part)) return part.map(withOldArguments);
  if (typeof part !== 'function') return mapValues(part, withOldArguments);
  return function (this: unknown, ...args: readonly unknown[]): unknown {
    return part.apply(this, args.map(oldArgument));
  };
}

/** Guards and bodies run most often, and need no wrapper: their context has the old names itself. */
const currentRule = (rule: unknown): unknown =>
  mapValues(renamed(rule, RULE), (value, key) => (key === 'narrate' ? withOldArguments(value) : value));

const currentKind = (kind: unknown): unknown =>
  mapValues(kind, (value, key) => (key === 'rules' ? mapValues(value, currentRule) : value));

/** Lets a user's code read `to` by the old names. They are not enumerable, so copies lack them. */
function addOldNames(to: object, names: Names): object {
  const present = Object.entries(names).filter(([, name]) => name in to);
  for (const [old, name] of present) Object.defineProperty(to, old, { value: (to as Table)[name] });
  return to;
}

function currentResult(result: unknown, names: Names): unknown {
  if (Array.isArray(result)) return result.map((one) => currentResult(one, names));
  if (typeof result === 'function')
    return function (this: unknown, ...args: readonly unknown[]): unknown {
      return currentResult(result.apply(this, args), names);
    };
  if (!isTable(result)) return result;
  const current = mapValues(renamed(result, names), (value, key) =>
    key === 'shape' && value === 'beat' ? 'heartbeat' : currentResult(value, names),
  );
  return addOldNames(current as object, names);
}

const currentAdversary = (adversary: unknown): unknown =>
  mapValues(renamed(adversary, { scrolls: 'tampering' }), (value, key) =>
    key === 'tampering' ? renamed(value, { words: 'replacements', reword: 'rewrite' }) : value,
  );

function currentViewModel(viewModel: unknown): unknown {
  return mapValues(renamed(viewModel, VIEW_MODEL), (value, key) => {
    if (key === 'scenery') return SCENERIES[value as string] ?? value;
    if (key !== 'lazy' || !isTable(value))
      return RESULTS[key] ? currentResult(withOldArguments(value), RESULTS[key]) : withOldArguments(value);
    const lazy = renamed(value, { answers: 'queries' }) as NonNullable<ViewModel['lazy']>;
    return {
      queries: lazy.queries.map((name) => VIEW_MODEL[name] ?? name),
      load: async () => currentViewModel(await lazy.load()),
    };
  });
}

/** A user's definition under the current names, whichever it uses. Its callbacks get both. */
export const withCurrentNames = <D>(definition: D): D =>
  mapValues(renamed(definition, DEFINITION), (value, key) => {
    if (key === 'kinds') return mapValues(value, currentKind);
    if (key === 'adversary') return withOldArguments(currentAdversary(value));
    return key === 'viewModel' ? currentViewModel(value) : withOldArguments(value);
  }) as D;

/** Lets a user's code read a finished protocol by the old names. */
export const withOldNames = (protocol: Protocol): Protocol =>
  addOldNames(
    { ...protocol, viewModel: addOldNames({ ...protocol.viewModel }, VIEW_MODEL) },
    DEFINITION,
  ) as Protocol;
