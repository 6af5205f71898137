/** Derives a protocol's state variables and messages from its rules and from sample runs. */
import { randomWalk } from '../../../simulator/drivers/random-walk.ts';
import { setupOf } from '../../../simulator/drivers/setup.ts';
import { displayName, type Field } from '../../../engine/view-model.ts';
import type { Protocol } from '../../../engine/protocol.ts';
import type { Rule } from '../../../engine/rule.ts';
import type { World } from '../../../engine/world.ts';

/** What the engine cannot derive, from the `summary.yaml` in the protocol's folder. */
export interface ProtocolNotes {
  readonly purpose: string;
  readonly faults: string;
  readonly network: string;
  readonly liveness: string;
  /** The purpose of each message by its display name, in reading order. */
  readonly messages: Readonly<Record<string, string>>;
  /** Replaces descriptions of variables that the inspector words for one particular run. */
  readonly state?: Readonly<Record<string, string>>;
}

interface MessageSummary {
  readonly name: string;
  /** The fields seen in the sample runs. */
  readonly fields: readonly string[];
  /** The ids of the rules that it triggers. */
  readonly rules: readonly string[];
}

export interface ProtocolSummary {
  /** The variables of each kind of node. */
  readonly state: readonly (readonly [kind: string, fields: readonly Omit<Field, 'value'>[]])[];
  readonly messages: readonly MessageSummary[];
  /** Absent for a user's protocol. */
  readonly notes?: ProtocolNotes | undefined;
}

/** Every rule once, even if several kinds of node share it. */
export const rulesOf = ({ kinds }: Protocol): readonly (readonly [id: string, rule: Rule])[] => [
  ...new Map(Object.values(kinds).flatMap(({ rules }) => Object.entries(rules))),
];

/** The title of the group that a rule belongs to. */
export function groupTitle({ ruleGroups }: Protocol, rule: string): string {
  const group = rule.split('.')[0]!;
  return ruleGroups[group] ?? group;
}

const triggersOf = ({ stimulus }: Rule): readonly string[] =>
  stimulus.on === 'message' ? stimulus.types : stimulus.on === 'enough' ? [stimulus.type] : [];

const SAMPLE_STEPS = 120;

function sampleStates(protocol: Protocol): readonly World[] {
  const worlds: World[] = [];
  for (const [seed, nodes] of protocol.searchClusters.entries())
    randomWalk(protocol, setupOf(protocol, { nodes }), seed, SAMPLE_STEPS, {
      faultRates: { fault: 0, request: 0.1, cut: 0 },
      visit: ({ world }) => worlds.push(world),
    });
  return worlds;
}

/** Loads the parts of a protocol's view model that `summarize` needs. */
export const withFullViewModel = async (protocol: Protocol): Promise<Protocol> => ({
  ...protocol,
  viewModel: { ...protocol.viewModel, ...(await protocol.viewModel.lazy?.load()) },
});

/** `more` adds states that short random runs do not reach, such as those of optional features. */
export function summarize(protocol: Protocol, more: readonly World[] = []): ProtocolSummary {
  const { viewModel } = protocol;
  const rules = rulesOf(protocol);
  const state = new Map(
    Object.keys(protocol.kinds).map((kind) => [kind, new Map<string, Omit<Field, 'value'>>()]),
  );
  const bodies = new Map<string, object>(
    rules.flatMap(([, rule]) => triggersOf(rule).map((type) => [type, {}] as const)),
  );
  const seen = new Set<unknown>();
  for (const world of [...sampleStates(protocol), ...more]) {
    // A rule that is switched off can change what is persistent.
    if (world.off.length > 0) continue;
    for (const node of world.nodes.filter((one) => !seen.has(one))) {
      seen.add(node);
      const known = state.get(node.kind)!;
      for (const { name, durable, says } of viewModel.fields(node, world))
        if (!known.has(name)) known.set(name, { name, durable, says });
    }
    for (const { body } of world.inFlight)
      bodies.set(body.type, Object.assign(bodies.get(body.type) ?? {}, body));
  }
  return {
    state: [...state].flatMap(([kind, fields]) =>
      fields.size > 0 ? [[kind, [...fields.values()]] as const] : [],
    ),
    messages: [...bodies].map(([type, body]) => ({
      name: displayName(viewModel, type),
      fields: Object.keys(body).filter((key) => key !== 'type'),
      rules: rules.flatMap(([id, rule]) => (triggersOf(rule).includes(type) ? [id] : [])),
    })),
  };
}
