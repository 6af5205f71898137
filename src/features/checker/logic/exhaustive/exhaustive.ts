/** What the two exhaustive searches share: the start, the bounds, the workload and the record of what was explored. */
import type { Action } from '../../../../engine/action.ts';
import { sameContent } from '../../../../engine/fingerprint.ts';
import type { Protocol } from '../../../../engine/protocol.ts';
import type { Message, World } from '../../../../engine/world.ts';
import type { Moment } from '../../../../simulator/timeline/timeline.ts';
import { after } from '../../../../simulator/drivers/run.ts';
import { type BudgetName, type Bounds, mayHaveMore, MOST_COUNTED, usedOf } from './bounds.ts';
import { CoverageRecorder } from '../coverage.ts';
import type { ExhaustiveCoverage } from '../search-types.ts';
import { type Reductions, StateSpace } from './state-space.ts';
import { COMMAND, StepCodes } from './step-codes.ts';
import { type Successor, Transitions } from './transitions.ts';
import { TurnCache } from './turn-cache.ts';

export interface ExhaustiveOptions {
  /** Rule switches to turn off first. */
  readonly off: readonly string[];
  readonly isSought: (property: string) => boolean;
  readonly bounds: Bounds;
  /** The search stops after this many distinct states. */
  readonly states: number;
  /** The protocol is known to take wrong steps, after which its rules may throw. */
  readonly hasWrongStep?: boolean;
  /** The search stops at this many bytes; default: 1 GiB. */
  readonly memory?: number;
  /** Ids of the protocol's `sometimes` conditions that have been reached already. */
  readonly seen: ReadonlySet<string>;
  /** Called when another of them is reached. */
  readonly onNew: (id: string) => void;
}

/** Virtual ms between two requests. Protocols derive their workload from the clock. */
const REQUEST_INTERVAL = 7;

/** The times at which administrative commands are sampled. */
const ADMIN_TIMES = [0, 33, 66, 99];

/** The message in flight that has the same link and content. */
export const inFlight = (world: World, { from, to, body, covert }: Message): Message | undefined =>
  world.inFlight.find(
    (one) =>
      one.lost === '' &&
      one.from === from &&
      one.to === to &&
      one.covert === covert &&
      sameContent(one.body, body),
  );

export abstract class ExhaustiveSearch {
  /** Every run of up to this many steps has been explored. */
  depth = 0;
  /** Transitions taken so far. */
  tried = 0;
  /** Recent states per second. */
  rate = 0;
  ending: 'states' | 'memory' | 'exhausted' | undefined;
  find: { readonly actions: readonly Action[]; readonly property: string } | undefined;
  /** Violations that the engine could not reproduce. While there are any, an exhausted search proves nothing. */
  dropped = 0;
  /** The bounds that cut off at least one run. */
  protected readonly limitedBy = new Set<keyof Bounds>();
  /** The commands that were submitted. */
  private readonly workload = new Set<string>();
  protected readonly coverage: CoverageRecorder;

  protected readonly protocol: Protocol;
  protected readonly options: ExhaustiveOptions;
  protected readonly space: StateSpace;
  protected readonly steps: StepCodes;
  protected readonly turns: TurnCache;
  protected readonly transitions: Transitions;
  /** The actions that lead from the given moment to `first`, where the search starts. */
  protected readonly prefix: readonly Action[];
  protected readonly first: Moment;
  protected readonly successor: Successor = { config: 0, broken: undefined };
  private readonly commands = new Map<number, readonly number[]>();
  private readonly unseen: Set<string>;
  private watched = 0;
  private expanded = 0;

  constructor(protocol: Protocol, from: Moment, options: ExhaustiveOptions, reductions: Reductions) {
    this.protocol = protocol;
    this.options = options;
    const { off, network } = from.world;
    this.prefix = [
      ...options.off
        .filter((rule) => !off.includes(rule))
        .map((rule): Action => ({ kind: 'switch', rule, on: false })),
      // The search decides what is lost or duplicated, so the network must not do it at random.
      ...(network.loss > 0 || network.duplication > 0
        ? [{ kind: 'network', loss: 0, duplication: 0 } as const]
        : []),
    ];
    this.first = this.play(from, this.prefix);
    this.coverage = new CoverageRecorder(protocol);
    this.coverage.hasWrongStep = options.hasWrongStep ?? false;
    this.coverage.recordStart(from.world);
    const properties = Object.keys(protocol.properties).filter(
      (id) => options.isSought(id) && !from.broken.some(({ property }) => property === id),
    );
    this.space = new StateSpace(protocol, this.first, reductions);
    this.steps = new StepCodes(this.space);
    this.turns = new TurnCache(this.space, this.steps, this.coverage);
    this.transitions = new Transitions(this.space, this.steps, this.turns, this.coverage, properties);
    this.unseen = new Set(Object.keys(protocol.sometimes).filter((id) => !options.seen.has(id)));
  }

  abstract readonly model: ExhaustiveCoverage['model'];
  /** Whether the first counterexample found has the fewest engine steps. */
  abstract readonly findsShortest: boolean;
  /** Distinct states so far, the first included. */
  abstract get states(): number;
  /** States that have not been expanded yet. */
  abstract get waiting(): number;
  /** An estimate of the memory in use. */
  abstract get bytes(): number;
  /** Takes every transition of the next waiting state; false if none is left within the depth bound. */
  protected abstract expandNext(): boolean;

  /** Searches for about this many ms. Returns false when the search is over: `find` or `ending` says why. */
  searchFor(ms: number): boolean {
    const began = performance.now();
    const before = this.states;
    while (!this.find && !this.ending) {
      if (!this.expandNext()) this.ending = 'exhausted';
      else if (this.states > this.options.states) this.ending = 'states';
      else if (++this.expanded % 1024 === 0 && this.bytes > (this.options.memory ?? 2 ** 30))
        this.ending = 'memory';
      else if (this.expanded % 16 === 0 && performance.now() - began > ms) break;
    }
    this.watch();
    const rate = ((this.states - before) * 1000) / Math.max(performance.now() - began, 0.1);
    this.rate = this.rate === 0 ? rate : this.rate * 0.8 + rate * 0.2;
    return !this.find && !this.ending;
  }

  explored(): ExhaustiveCoverage {
    const { model, protocol, dropped } = this;
    const { hasEpochs } = this.space;
    return {
      ...this.coverage.snapshot(),
      model,
      hasEpochs,
      startsAfter: this.first.index - this.prefix.length,
      pending: protocol.waiting?.(this.first.world) ?? [],
      bounds: {
        ...this.options.bounds,
        ...(!hasEpochs && { epoch: Infinity }),
        ...(!protocol.inRounds && { losses: Infinity }),
        ...(model === 'message-set' && { flights: Infinity, duplicates: Infinity }),
      },
      limitedBy: [...this.limitedBy],
      workload: [...this.workload],
      unconfirmed: dropped,
      complete: this.ending === 'exhausted' && dropped === 0,
    };
  }

  /** The memory of the interned states and cached transitions. */
  protected get cachedBytes(): number {
    return this.space.bytes + this.steps.bytes + this.turns.bytes + this.transitions.bytes;
  }

  protected play(from: Moment, actions: readonly Action[]): Moment {
    return actions.reduce(
      (moment, action) => after(this.protocol, moment, action, 'user', moment.world.now + 1),
      from,
    );
  }

  protected mayUse(budgetsUsed: number, account: BudgetName): boolean {
    return mayHaveMore(budgetsUsed, account, this.options.bounds);
  }

  /** Whether both the bound and the protocol's fault model allow another crash. */
  protected mayCrash(config: number, budgetsUsed: number): boolean {
    return (
      this.mayUse(budgetsUsed, 'crashes') &&
      (this.protocol.mayCrash?.(this.space.worldOf(config, () => [])) ?? true)
    );
  }

  /** The step codes of the commands that may be submitted next. */
  protected commandsAt(
    config: number,
    budgetsUsed: number,
    account: 'requests' | 'adminCommands',
  ): readonly number[] {
    if (!this.mayUse(budgetsUsed, account)) return [];
    const used = usedOf(budgetsUsed, account);
    const key = (config * (MOST_COUNTED + 1) + used) * 2 + (account === 'requests' ? 0 : 1);
    const known = this.commands.get(key);
    if (known) return known;
    const world = this.space.worldOf(config, () => []);
    const offered =
      account === 'requests'
        ? this.protocol.requests({ ...world, inFlight: [], now: (used + 1) * REQUEST_INTERVAL })
        : ADMIN_TIMES.flatMap((now) => this.protocol.adminCommands?.({ ...world, inFlight: [], now }) ?? []);
    const actions = offered.filter((action) => action.kind === 'command');
    for (const { command } of actions) this.workload.add(command);
    const codes = [...new Set(actions.map((action) => this.steps.actionCode(COMMAND, action)))];
    this.commands.set(key, codes);
    return codes;
  }

  /** Tests the `sometimes` conditions on the configurations that are new. */
  private watch(): void {
    const { space, unseen } = this;
    for (; this.watched < space.configCount && unseen.size > 0; this.watched++) {
      if (space.epochOf(this.watched) > this.options.bounds.epoch) continue;
      const world = space.worldOf(this.watched, () => []);
      for (const id of unseen) {
        if (!this.protocol.sometimes[id]!.test(world, space.historyAt(this.watched))) continue;
        unseen.delete(id);
        this.options.onNew(id);
      }
    }
  }
}
