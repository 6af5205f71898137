/** The faults in effect that the figure can only hint at, each with the action that ends it. */
import { type Action, linksBetween } from '../../../engine/action.ts';
import { linksInWords } from '../../../engine/links-in-words.ts';
import { clockRateOf } from '../../../engine/node-faults.ts';
import type { Protocol } from '../../../engine/protocol.ts';
import { type Node, slownessOf, type World } from '../../../engine/world.ts';
import { rateInWords } from '../../parts/workbench/fault-choices.ts';

export interface FinerFaultInEffect {
  readonly says: string;
  readonly remedy: Action;
}

function slowLinks(world: World): readonly FinerFaultInEffect[] {
  if (!world.network.slow) return [];
  const { ids } = world.setup.cluster;
  return ids.flatMap((a, i) =>
    ids.slice(i + 1).flatMap((b) => {
      const pair = linksBetween([a], [b]);
      const delays = new Set(pair.map((link) => slownessOf(world, ...link)).filter((by) => by > 0));
      return [...delays].map((by): FinerFaultInEffect => {
        const links = pair.filter((link) => slownessOf(world, ...link) === by);
        return {
          says: `Messages ${linksInWords(links)} take ${Math.round(by)} ms longer.`,
          remedy: { kind: 'slow', links, by: 0 },
        };
      });
    }),
  );
}

const percent = (part: number): string => `${Math.round(part * 1000) / 10} %`;

/** Delay and loss have their sliders. */
const duplicationIn = ({ network: { duplication } }: World): readonly FinerFaultInEffect[] =>
  duplication > 0
    ? [
        {
          says: `${percent(duplication)} of the messages are duplicated.`,
          remedy: { kind: 'network', duplication: 0 },
        },
      ]
    : [];

function faultsAt({ switches }: Protocol, one: Node): readonly FinerFaultInEffect[] {
  const { id: node, faults } = one;
  const found: FinerFaultInEffect[] = [];
  const rate = clockRateOf(one);
  if (rate !== 1)
    found.push({
      says: `${node}’s clock runs ${rateInWords(rate)}.`,
      remedy: { kind: 'clock', node, rate: 1 },
    });
  if (faults?.synced !== undefined)
    found.push({ says: `${node} replies before fsync.`, remedy: { kind: 'disk', node, syncs: true } });
  for (const rule of faults?.off ?? [])
    found.push({
      says: `Bug at ${node}: ${switches[rule]!.says}`,
      remedy: { kind: 'switch', rule, on: true, node },
    });
  return found;
}

export const finerFaultsIn = (protocol: Protocol, world: World): readonly FinerFaultInEffect[] => [
  ...world.off
    .filter((rule) => !protocol.viewModel.hidden?.includes(rule))
    .map((rule): FinerFaultInEffect => ({
      says: `Bug: ${protocol.switches[rule]!.says}`,
      remedy: { kind: 'switch', rule, on: true },
    })),
  ...world.nodes.flatMap((node) => faultsAt(protocol, node)),
  ...duplicationIn(world),
  ...slowLinks(world),
];
