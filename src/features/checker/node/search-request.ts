/** Turns the flags of `parley explore` into the settings of a search. */
import { FINER_FAULTS, type FinerFault } from '../logic/search-types.ts';
import { protectedBy, withProgress } from '../logic/sought.ts';
import { BUDGETS, type Bounds, MOST_COUNTED, DEFAULT_BOUNDS } from '../logic/exhaustive/bounds.ts';
import { writeModel } from '../logic/models.ts';
import type { Search, Start } from '../logic/search.ts';
import { load } from '../../../engine/on-demand.ts';
import type { Guide, Protocol } from '../../../engine/protocol.ts';
import { type Arguments, UsageError } from '../../../node/command.ts';

export function requireKnown(
  { title }: Protocol,
  noun: string,
  ids: readonly string[],
  known: readonly string[],
): void {
  const id = ids.find((one) => !known.includes(one));
  if (id !== undefined)
    throw new UsageError(
      `${title} has no ${noun} "${id}"${known.length > 0 ? `; use one of: ${known.join(', ')}` : ''}`,
    );
}

function boundsOf({ last }: Arguments): Bounds {
  const bounds = { ...DEFAULT_BOUNDS };
  for (const name of Object.keys(bounds) as (keyof Bounds)[])
    bounds[name] = Number(last(name) ?? bounds[name]);
  for (const name of BUDGETS) bounds[name] = Math.min(bounds[name], MOST_COUNTED);
  return bounds;
}

/** The kind that --nodes counts: the most numerous one other than clients. */
function mainKind({ searchClusters: [nodeCounts], kinds }: Protocol): string {
  const several = Object.keys(kinds).filter((kind) => !kinds[kind]!.single && kind !== 'client');
  return several.toSorted((a, b) => (nodeCounts?.[b] ?? 0) - (nodeCounts?.[a] ?? 0))[0]!;
}

/** The named scenario, or else the smallest cluster. */
function startOf(protocol: Protocol, { has, all, last }: Arguments): Start {
  const { scenarios, searchClusters } = protocol;
  requireKnown(
    protocol,
    'scenario',
    all('scenario').slice(-1),
    scenarios.map(({ id }) => id),
  );
  const counts = {
    ...(has('nodes') && { [mainKind(protocol)]: Number(last('nodes')) }),
    ...(has('clients') && { client: Number(last('clients')) }),
  };
  const scenario = scenarios.find(({ id }) => id === last('scenario'));
  const start = scenario
    ? writeModel(protocol, { ...scenario.nodes, ...counts }, {}, scenario)
    : writeModel(protocol, { ...searchClusters[0]!, ...counts }, {});
  // A link has no spaces in its list, but a typed one may.
  const typed = last('options')
    ?.trim()
    .replace(/\s*([,:])\s*/g, '$1');
  return { ...start, options: [start.options, typed].filter(Boolean).join(',') };
}

function faultsOf({ all }: Arguments): readonly FinerFault[] {
  return all('faults')
    .flatMap((list) => list.split(/[\s,]+/).filter(Boolean))
    .map((name) => {
      const fault = FINER_FAULTS.find((known) => known === name.toLowerCase());
      if (!fault) throw new UsageError(`--faults takes ${FINER_FAULTS.join(', ')}, not "${name}"`);
      return fault;
    });
}

export function searchOf(protocol: Protocol, off: readonly string[], args: Arguments): Search {
  const { has, all, last } = args;
  const search = (['random', 'exhaustive', 'both'] as const).find(
    (kind) => kind === (last('search') ?? 'both'),
  );
  if (!search) throw new UsageError(`--search must be random, exhaustive or both, not "${last('search')}"`);
  const named = has('seek') ? all('seek') : protectedBy(protocol, off);
  if (has('at') && off.length === 0)
    throw new UsageError('--at names the node at which --off applies, so it needs --off');
  return {
    protocol: protocol.id,
    start: startOf(protocol, args),
    off,
    ...(has('at') && { offAt: last('at') }),
    seek: has('progress') || has('partial-partition') ? withProgress(protocol, named) : named,
    punctual: has('punctual'),
    faults: faultsOf(args),
    partialPartition: has('partial-partition'),
    search,
    unreduced: has('unreduced'),
    elsewhere: !['scenario', 'nodes', 'clients', 'options', 'at'].some(has),
    bounds: boundsOf(args),
    seed: Number(last('seed') ?? 1),
    seconds: Number(last('seconds') ?? 20),
    states: Number(last('states') ?? 5_000_000),
    share: { index: 0, of: 1 },
  };
}

/** The guides for these switches, split by whether they fit the requested cluster. */
export async function guidesFor(
  protocol: Protocol,
  off: readonly string[],
  { has, last }: Arguments,
): Promise<{ readonly usable: readonly Guide[]; readonly skipped: readonly Guide[] }> {
  const guides = has('no-guides')
    ? []
    : ((await load(protocol.searchGuides)) ?? []).filter((guide) => off.includes(guide.off));
  const fits = ({ nodes }: Guide): boolean =>
    !['scenario', 'options', 'clients', 'at'].some(has) &&
    (!has('nodes') || nodes[mainKind(protocol)] === Number(last('nodes')));
  return { usable: guides.filter(fits), skipped: guides.filter((guide) => !fits(guide)) };
}
