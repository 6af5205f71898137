/** Runs a user's protocol through its scenarios and random runs, and reports what looks wrong. */
import type { Declarations } from '../../engine/declarations.ts';
import { UNHANDLED } from '../../api/handlers/kind.ts';
import { DefinitionError, unknownKey } from '../../api/validate.ts';
import { mixedOptions } from '../../features/checker/logic/models.ts';
import { faultRatesOf, randomWalkFrom } from '../../simulator/drivers/random-walk.ts';
import { latest, startRun } from '../../simulator/drivers/run.ts';
import { setupOf } from '../../simulator/drivers/setup.ts';
import type { Action } from '../../engine/action.ts';
import { contentHash } from '../../engine/fingerprint.ts';
import type { RunEvent } from '../../engine/view-model.ts';
import type { Protocol } from '../../engine/protocol.ts';
import type { World } from '../../engine/world.ts';
import { openScenario } from '../../playback/player/scenario.ts';
import type { Moment } from '../../simulator/timeline/timeline.ts';
import { narrate } from '../../views/narration/narration.ts';
import { traceOf } from '../../views/panels/pseudocode/trace.ts';
import { InputError } from '../../node/command.ts';
import { type Bundle, describeError, locate } from './bundle.ts';
import { missingDeclarations, shownIn } from './missing-declarations.ts';
import { withStrictRules } from './strict-rules.ts';

export const RANDOM_RUNS = 100;
const STEPS = 100;
/** The first runs are also drawn, narrated, and repeated to check determinism. */
const THOROUGH_RUNS = 10;

/** Lines of the form `file:line:column  message`. */
export interface Diagnosis {
  readonly warnings: readonly string[];
  readonly violations: readonly string[];
}

/** Calls what the lab calls to show an event, so that an error appears here with its line. */
function render(protocol: Protocol, event: RunEvent): void {
  const { after: world } = event;
  narrate(protocol, event);
  traceOf(protocol, event, world.off);
  protocol.waiting?.(world);
  for (const message of world.inFlight) {
    protocol.viewModel.messageDisplay(message, world);
    protocol.viewModel.instanceOf?.(message);
  }
  for (const node of world.nodes) {
    protocol.viewModel.nodeDisplay(node, world);
    protocol.viewModel.fields(node, world);
    protocol.viewModel.log(node);
    protocol.commands?.(world, node.id);
    protocol.quorum?.(world, node);
  }
}

/** Calls what the panels call. They are costly, so it is done once for each run. */
function renderPanels({ viewModel }: Protocol, { world, history }: Moment): void {
  for (const name of ['quorumProgress', 'electable', 'received', 'operations', 'valency'] as const)
    viewModel[name]?.(world, history);
  const decided = viewModel.decided?.(world, history);
  if (decided && decided.through > 0) decided.at(decided.through);
}

/** Reading a key that a state lacks would give undefined, with which a property could hold for the wrong reason. */
const strictWorld = (world: World): World =>
  new Proxy(world, {
    get(target, key): unknown {
      if (key in target || typeof key === 'symbol' || key === 'toJSON') return Reflect.get(target, key);
      throw new Error(`world.${key} ${unknownKey(key, Object.keys(target))}`);
    },
  });

const strictEvent = <E extends Pick<RunEvent, 'before' | 'after'>>(event: E): E => ({
  ...event,
  before: strictWorld(event.before),
  after: strictWorld(event.after),
});

function checkedRequests(protocol: Protocol, world: World): readonly Action[] {
  const actions = protocol.requests(world);
  const isValid = (action: Action | undefined): boolean =>
    action?.kind === 'command'
      ? world.setup.cluster.index.has(action.node) && typeof action.command === 'string'
      : action?.kind !== undefined;
  if (Array.isArray(actions) && actions.every(isValid)) return actions as readonly Action[];
  const message = `requests must return an array of commands for existing nodes, such as [command('${world.nodes[0]?.id}', 'x')]`;
  throw new DefinitionError([{ path: ['requests'], message }]);
}

/** Runs the protocol and records what happened. Throws an `InputError` if it cannot run. */
function exercise(original: Protocol, bundle: Bundle) {
  const seen = {
    rules: new Set<string>(),
    goals: new Set<string>(),
    violations: new Map<string, string>(),
    workload: false,
    shown: new Set<keyof Declarations<unknown>>(),
  };
  let isThorough = true;
  const protocol: Protocol = {
    ...withStrictRules(original, (rule) => seen.rules.add(rule)),
    history: {
      ...original.history,
      next(was, event) {
        if (!isThorough) return original.history.next(was, event);
        const strict = strictEvent(event);
        render(original, strict);
        const is = original.history.next(was, strict);
        for (const property of Object.values(original.properties)) property.judge(strict, is, was);
        return is;
      },
    },
  };
  const visit = ({ world: plain, history, broken }: Moment): void => {
    const world = isThorough ? strictWorld(plain) : plain;
    if (checkedRequests(original, world).length > 0) seen.workload = true;
    for (const key of shownIn(original, world)) seen.shown.add(key);
    for (const [id, { test }] of Object.entries(original.sometimes))
      if (test(world, history)) seen.goals.add(id);
    // A scenario may switch a rule off in order to show a violation.
    for (const { property, says } of world.off.length === 0 ? broken : [])
      if (!seen.violations.has(property)) seen.violations.set(property, says);
  };
  const attempt = <T>(path: readonly string[], work: () => T): T => {
    try {
      return work();
    } catch (error) {
      throw error instanceof InputError ? error : new InputError(describeError(bundle, error, path));
    }
  };

  const starts = [
    ...protocol.scenarios.map(
      (scenario) => () => attempt(['scenarios', scenario.id], () => openScenario(protocol, scenario).run),
    ),
    ...protocol.searchClusters.map(
      (nodes) => (seed: number) =>
        startRun(protocol, setupOf(protocol, { nodes, seed, options: mixedOptions(protocol, seed) })),
    ),
  ];
  const finalStateOf = (seed: number): number => {
    const run = starts[seed % starts.length]!(seed);
    run.branch.moments.forEach(visit);
    const { last } = randomWalkFrom(protocol, latest(run), seed, STEPS, {
      faultRates: faultRatesOf(seed),
      visit,
    });
    if (isThorough) renderPanels(original, { ...last, world: strictWorld(last.world) });
    return contentHash(last.world.nodes.map(({ state }) => state));
  };
  attempt([], () => {
    for (let seed = 0; seed < RANDOM_RUNS; seed++) {
      isThorough = seed < THOROUGH_RUNS;
      const state = finalStateOf(seed);
      if (isThorough && finalStateOf(seed) !== state)
        throw new Error(
          'two runs with the same seed differ; use c.roll and c.now instead of Math.random and Date, and keep all state in the nodes',
        );
    }
  });
  return seen;
}

/** Throws an `InputError` if the protocol cannot run. */
export function diagnose(protocol: Protocol, bundle: Bundle): Diagnosis {
  const seen = exercise(protocol, bundle);
  const at = (path: readonly string[], message: string, hint: string): string =>
    `${locate(bundle, path)}  ${message}   hint: ${hint}`;
  const rules = Object.values(protocol.kinds).flatMap((kind) => Object.entries(kind.rules));
  const warnings: string[] = [];
  if (!seen.workload && rules.some(([, { stimulus }]) => stimulus.on === 'command'))
    warnings.push(
      at(
        ['requests'],
        'no workload defined',
        'return commands from requests, or the model checker submits none',
      ),
    );
  if (Object.keys(protocol.properties).length === 0)
    warnings.push(
      at(['properties'], 'no properties defined', 'add one, or the model checker has nothing to check'),
    );
  for (const { kind, message, hint } of missingDeclarations(protocol, seen.shown))
    warnings.push(at(['kinds', kind], message, hint));
  for (const [id] of rules.filter(([rule]) => !seen.rules.has(rule) && rule !== UNHANDLED))
    warnings.push(
      at(
        ['rules', id],
        `rule ${id} never fired`,
        'check its trigger and guard, and whether an earlier rule always matches first',
      ),
    );
  for (const [id, { says }] of Object.entries(protocol.sometimes))
    if (!seen.goals.has(id))
      warnings.push(at(['sometimes', id], `no state was reached in which ${says}`, 'check the workload'));
  const violations = [...seen.violations]
    .filter(([id]) => !protocol.unsafe?.includes(id))
    .map(([id, says]) =>
      at(
        ['properties', id],
        `${id} is violated: ${says}`,
        `for a short counterexample, run parley explore ${bundle.file}`,
      ),
    );
  return { warnings, violations };
}
