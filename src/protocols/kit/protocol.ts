/** The protocol constructor, which supplies a default for every optional part of a definition. */
import { declaredFacts } from '../../engine/declared-facts.ts';
import { displayName, type NodeDisplay, type Field, type ViewModel } from '../../engine/view-model.ts';
import type { Property } from '../../engine/property.ts';
import type { ClaimSpec, Protocol } from '../../engine/protocol.ts';
import type { Kind } from '../../engine/rule.ts';
import { type Body, type Node, nodeOf, type World } from '../../engine/world.ts';
import { declaredDisplay } from './declared-display.ts';
import type { Invariant, NodeKinds, ProtocolDefinition, ProtocolSpec } from './definition.ts';
import { field } from './field.ts';
import { propertyOf } from './judging.ts';
import { defaultKeyEvent } from './key-events.ts';
import { claim, unless } from './phrases.ts';

export type { ProtocolSpec };

/** The default view model: nodes show their first two fields, messages their type and content. */
function defaultViewModel({
  kinds,
  fields = {},
  fieldNames = {},
  viewModel = {},
  formatObject,
  isRefusal,
}: ProtocolSpec): ViewModel {
  function formatValue(value: unknown): string {
    if (Array.isArray(value)) return value.map(formatValue).join(' ');
    if (typeof value === 'object' && value) return formatObject?.(value) ?? '';
    if (typeof value === 'boolean') return value ? 'yes' : 'no';
    return typeof value === 'string' || typeof value === 'number' ? String(value) : '';
  }

  const contentOf = ({ type: _, ...content }: Body): string =>
    Object.values(content).map(formatValue).filter(Boolean).join(' ');

  const valuesOf = (node: Node): readonly Field[] => {
    const state = node.state as Readonly<Record<string, unknown>>;
    const durable = (kinds[node.kind] as Kind).durable(() => true);
    return Object.entries(fields)
      .filter(([name]) => name in state)
      .map(([name, says]) =>
        field(name, formatValue(state[name]), (durable as readonly string[]).includes(name), says),
      );
  };
  const nodeDisplay = (node: Node): NodeDisplay => ({
    role: node.kind,
    mark: 'none',
    card: valuesOf(node)
      .slice(0, 2)
      .map(({ name, value }, i) => ({ text: `${fieldNames[name] ?? name} ${value}`, strong: i === 0 })),
  });
  return {
    nodeDisplay,
    messageDisplay(message) {
      const { from, to, body } = message;
      const content = contentOf(body);
      const type = displayName(viewModel, body.type);
      const label = `${type} ${content}`.trim();
      return {
        label,
        glyph: type,
        shape: content ? 'request' : 'success',
        tone: content ? 'accent' : 'ok',
        ...(isRefusal?.(message) && { shape: 'refusal', tone: 'bad' }),
        says: `${from} to ${to}: ${label}.`,
        contents: content,
      };
    },
    log: () => undefined,
    pointers: () => [],
    fields: valuesOf,
    machine: () => [],
    quorums: () => [],
  };
}

/** The claim `FIELD of NODE is TEXT`, which compares with the value in the inspector. */
const claimOf = (name: string, says: string, viewModel: ViewModel): ClaimSpec =>
  claim<{ node: string; text: string }>(`${name} of {node} is {text}`, says, ({ world }, { node, text }) => {
    const found = viewModel.fields(nodeOf(world, node), world).find((one) => one.name === name);
    return unless(found?.value === text, found ? `it is ${found.value}` : `${node} has none`);
  });

/** The default limit per node kind. */
const MAX_NODES = 7;

function toProperty(id: string, cite: string, spec: Property | Invariant): Property {
  if (!('violation' in spec)) return spec;
  const { appliesWhen: when, ...rest } = spec;
  const appliesWhen: Property['appliesWhen'] = when && {
    ...when,
    test: ({ after }, is) => when.test(after, is),
  };
  return propertyOf(id, { cite, ...rest, ...(appliesWhen && { appliesWhen }) }, ({ after }, history) => {
    const found = spec.violation(after, history);
    return typeof found === 'string' ? { says: found, nodes: [] } : found;
  });
}

/** Builds a protocol. Its types are erased here: shared code only passes states and messages back to it. */
export const defineProtocol = buildProtocol as unknown as <K extends NodeKinds, H = unknown>(
  definition: ProtocolDefinition<K, H>,
) => Protocol;

/** `defineProtocol` without type inference. */
export function buildProtocol(spec: ProtocolSpec): Protocol {
  const {
    kinds,
    fields = {},
    fieldNames = {},
    claims = [],
    keyEvent = defaultKeyEvent,
    isRefusal,
    ...own
  } = spec;
  const { epoch = 'round' } = spec;
  const facts = declaredFacts(kinds as Protocol['kinds']);
  const drawn = { ...defaultViewModel(spec), ...spec.viewModel };
  const viewModel: ViewModel = {
    ...drawn,
    nodeDisplay: (node, world) => ({
      ...declaredDisplay(facts.node(node, world), epoch),
      ...drawn.nodeDisplay(node, world),
    }),
  };
  const [letter] = Object.values(kinds).map((kind) => (kind as Kind).letter);
  const searchClusters = [
    ...new Map(spec.scenarios.map(({ nodes }) => [JSON.stringify(nodes), nodes] as const)).values(),
  ];
  return {
    epoch,
    options: {},
    network: { latencyMin: 20, latencyMax: 40, loss: 0, duplication: 0 },
    switches: {},
    history: { start: () => null, next: () => null },
    sometimes: {},
    requests: (_world: World) => [],
    verbs: [],
    ruleGroups: {},
    sizes: [Object.fromEntries(Object.keys(kinds).map((kind) => [kind, [1, MAX_NODES]]))],
    searchClusters,
    ...own,
    kinds: kinds as Protocol['kinds'],
    properties: Object.fromEntries(
      Object.entries(spec.properties).map(([id, one]) => [id, toProperty(id, spec.cite, one)]),
    ),
    facts: {
      ...facts,
      isRefusal: (message) => isRefusal?.(message) ?? false,
      keyEvent: (event, is, was) => keyEvent(event, { facts, is, was }),
    },
    names: viewModel.names ?? {},
    viewModel: {
      ...viewModel,
      fields: (node, world) =>
        viewModel.fields(node, world).map((one) => ({ ...one, name: fieldNames[one.name] ?? one.name })),
    },
    claims: [
      ...claims,
      ...Object.keys(fields).map((name) => {
        const shown = fieldNames[name] ?? name;
        const byKey = claimOf(name, `${shown} of ${letter}1 is …`, viewModel);
        return shown === name
          ? byKey
          : { ...byKey, pattern: `${shown} of {node} is {text}`, aliases: [byKey.pattern] };
      }),
    ],
  };
}
