/** The network settings of a setup, which a link carries among the protocol's options. */
import type { Action, Link } from '../../engine/action.ts';
import { isCut, type Options, type World } from '../../engine/world.ts';

export const MAX_LATENCY = 5000;

export const linkName = ([from, to]: Link): string => `${from}>${to}`;

/** The names of the one-way links that are cut. */
export function cutsOf(world: World): readonly string[] {
  const { ids } = world.setup.cluster;
  return ids.flatMap((from) => ids.filter((to) => isCut(world, from, to)).map((to) => linkName([from, to])));
}

function latencyOf(text: string): { readonly latencyMin: number; readonly latencyMax: number } {
  const [latencyMin = NaN, latencyMax = latencyMin] = text.split('-').map(Number);
  if (latencyMin >= 1 && latencyMin <= latencyMax && latencyMax <= MAX_LATENCY)
    return { latencyMin, latencyMax };
  throw new Error(`the latency must be a range between 1 and ${MAX_LATENCY} ms, such as 10-24`);
}

function probability(name: string, value: Options[string]): number {
  if (Number(value) >= 0 && Number(value) <= 1) return Number(value);
  throw new Error(`${name} must be between 0 and 1`);
}

function linkOf(name: string, { setup }: World): Link {
  const ends = name.split('>');
  if (ends.length === 2 && ends.every((id) => setup.cluster.index.has(id))) return [ends[0]!, ends[1]!];
  throw new Error(`“${name.slice(0, 20)}” is not a link between two nodes, such as S1>S2`);
}

/** The actions that apply the settings. Throws a user-facing error for an invalid one. */
export function networkActions(options: Options, world: World): readonly Action[] {
  const {
    'lab.latency': latency,
    'lab.loss': loss,
    'lab.duplication': duplication,
    'lab.cut': cut,
  } = options;
  const changes = {
    ...(latency !== undefined && latencyOf(String(latency))),
    ...(loss !== undefined && { loss: probability('loss', loss) }),
    ...(duplication !== undefined && { duplication: probability('duplication', duplication) }),
  };
  const actions: Action[] = Object.keys(changes).length > 0 ? [{ kind: 'network', ...changes }] : [];
  // The list replaces any cuts that the scenario made.
  if (cut !== undefined && cutsOf(world).length > 0) actions.push({ kind: 'heal' });
  if (cut)
    actions.push({
      kind: 'cut',
      links: String(cut)
        .split('_')
        .map((name) => linkOf(name, world)),
    });
  return actions;
}
