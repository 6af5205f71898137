/** Decides whether an entered state can arise, by building the run that produces it. */
import { act, latest, type Run } from '../../simulator/drivers/run.ts';
import type { Protocol, Scenario } from '../../engine/protocol.ts';
import { listInWords, plural } from '../../engine/words.ts';
import { openScenario, protocolOptionsOf, type ScenarioChoice } from '../player/scenario.ts';
import {
  CRASHED,
  type Grid,
  type Impossible,
  type NotFound,
  rowsWhere,
  type StateModel,
  STATUS,
} from '../../protocols/kit/states/model.ts';
import { type Script, type Witness, witnessOf } from '../../protocols/kit/states/witness.ts';
import { encodeGrid, gridProblem, isBlank, rowName } from './grid.ts';

interface Reached {
  readonly kind: 'reached';
  readonly says: string;
  readonly witness: Witness;
  /** Whether the run ends with other values in some optional cells. */
  readonly isPartial: boolean;
}

export type StateOrigin = (Reached | Impossible | NotFound) & { readonly subject: 'state' | 'history' };

export interface ReachedState {
  readonly origin: StateOrigin;
  /** Ends in the state. Undefined if the state was not reached and cannot be set directly. */
  readonly run: Run | undefined;
}

/** The answer to “Can this state arise?”, without its reason. */
export function verdictOf(origin: StateOrigin): string {
  if (origin.kind === 'reached')
    return origin.isPartial
      ? 'Only the logs and terms were shown to be possible.'
      : `This ${origin.subject} can arise.`;
  return origin.kind === 'impossible'
    ? `This ${origin.subject} is impossible. Violated invariant: ${origin.invariant}.`
    : 'No run was found within these bounds.';
}

/** For example, “4 on S1 and S2; 3 on S3”. */
function valuesInWords(protocol: Protocol, model: StateModel, values: readonly string[]): string {
  const holders = (value: string): readonly string[] =>
    values.flatMap((other, row) => (other === value ? [rowName(protocol, model, row)] : []));
  return [...new Set(values)].map((value) => `${value} on ${listInWords(holders(value))}`).join('; ');
}

/** Names the values that the run chose for open cells, because answers about the state can depend on them. */
function summaryOf(model: StateModel, grid: Grid, run: Run, { steps }: Witness, isPartial: boolean): string {
  const actual = model.gridOf(latest(run).world);
  const chosen = model.columns.flatMap(({ label, blank, isOptional }, i) =>
    blank === 'any' && !isOptional && grid.some((row) => row[i] === '')
      ? [
          ` At its end, ${label.replace(/^[A-Z]/, (first) => `the ${first.toLowerCase()}`)} is ${valuesInWords(
            run.protocol,
            model,
            actual.map((row) => row[i]!),
          )}.`,
        ]
      : [],
  );
  return `A run of ${plural(steps.length, 'step')} produces ${isPartial ? 'them' : 'it'}.${chosen.join('')}`;
}

/** The size of the cluster decides what a quorum is, so the verdict names the nodes that were left blank. */
function describeEmptyRows(protocol: Protocol, model: StateModel, grid: Grid): string | undefined {
  const names = rowsWhere(grid, (row) => isBlank([row])).map((row) => rowName(protocol, model, row));
  return names.length === 0
    ? undefined
    : `This assumes a cluster of ${plural(grid.length, model.kind)}, in which ${listInWords(names)} ${names.length === 1 ? 'holds' : 'hold'} no value.`;
}

export function appendWitness(run: Run, { actions }: Witness): void {
  for (const { action, at } of actions) act(run, action, 'user', at);
}

/** The state replaces the scenario's script. Throws a user-facing error if the grid or the options are invalid. */
export function reachState(
  protocol: Protocol,
  model: StateModel,
  scenario: Scenario,
  choice: ScenarioChoice,
  grid: Grid,
): ReachedState {
  const chosen = Object.entries(choice.options ?? {});
  const isCount = ([name]: readonly [string, unknown]): boolean => Object.hasOwn(protocol.kinds, name);
  const options = {
    ...protocolOptionsOf(protocol, scenario),
    ...Object.fromEntries(chosen.filter((one) => !isCount(one))),
  };
  const problem = gridProblem(protocol, model, grid) ?? model.unsupported(options);
  if (problem !== undefined) throw new Error(problem.replace(/\.$/, ''));
  const counts = Object.fromEntries(chosen.filter(isCount)) as Scenario['nodes'];
  const blank = { ...scenario, script: [], timeouts: {}, held: false };
  // Rejects invalid node counts before any cluster is derived from them.
  openScenario(protocol, blank, choice);
  const clusters = model.clusters(grid.length, { ...scenario.nodes, ...counts });

  const status = model.columns.findIndex(({ label }) => label === STATUS);
  const crashed = rowsWhere(grid, (row) => row[status] === CRASHED).map((row) =>
    rowName(protocol, model, row),
  );

  const execute = (script: Script): { readonly run: Run; readonly witness: Witness } | undefined => {
    for (const nodes of clusters) {
      const { run } = openScenario(protocol, { ...blank, nodes }, { ...choice, options });
      const witness = witnessOf(protocol, latest(run).world, (recorder) => {
        if (!script(recorder)) return false;
        for (const node of crashed) {
          recorder.perform({ kind: 'crash', node });
          recorder.step(`${node} crashes.`);
        }
        return true;
      });
      if (!witness) continue;
      appendWitness(run, witness);
      return { run, witness };
    }
    return undefined;
  };
  const subject = model.subjectOf?.(grid) ?? 'state';
  const withRemark = (says: string): string =>
    [says, describeEmptyRows(protocol, model, grid), model.remark?.(grid)].filter(Boolean).join(' ');
  const unreached = (origin: Impossible | NotFound): ReachedState => ({
    origin: { ...origin, subject, says: withRemark(origin.says) },
    run: model.force && execute(model.force(grid))?.run,
  });

  const violation = model.violation(grid, options);
  if (violation) return unreached(violation);
  // If the optional cells stand in the way, a run to the rest of the state is still worth having.
  const essentials = grid.map((row) =>
    row.map((cell, i) => (model.columns[i]!.isOptional && cell !== CRASHED ? '' : cell)),
  );
  let failure: NotFound | undefined;
  const hasFallback = model.unmet !== undefined && encodeGrid(essentials) !== encodeGrid(grid);
  for (const goal of hasFallback ? [grid, essentials] : [grid]) {
    const plan = model.plan(goal, options);
    failure = plan.kind === 'planned' ? undefined : plan;
    const done = plan.kind === 'planned' && execute(plan.script);
    if (!done) continue;
    const { run, witness } = done;
    const unmet = model.unmet?.(grid, latest(run).world) ?? [];
    const caveat =
      unmet.length > 0
        ? ` The run differs from your state: ${unmet.join('; ')}. Your values were neither reproduced nor shown to be impossible.`
        : '';
    const says = withRemark(summaryOf(model, grid, run, witness, unmet.length > 0) + caveat);
    return { origin: { kind: 'reached', subject, says, witness, isPartial: unmet.length > 0 }, run };
  }
  if (failure) return unreached(failure);
  const clients = clusters.length > 1 ? ` and up to ${plural(clusters.at(-1)!.client!, 'client')}` : '';
  return unreached({
    kind: 'not found',
    says: `One schedule was tried, and it does not produce this state with these options${clients}. Try the default options, or leave out the commands.`,
  });
}
