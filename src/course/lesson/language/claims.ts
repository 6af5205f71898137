/** The claims available in every protocol: node status, event counts and properties. */
import { isPaused } from '../../../engine/node-faults.ts';
import { sameContent } from '../../../engine/fingerprint.ts';
import type { ClaimSpec, Protocol } from '../../../engine/protocol.ts';
import { nodeOf } from '../../../engine/world.ts';
import type { Action } from '../../../engine/action.ts';

/** A protocol's own claim takes precedence over a generic one with the same pattern. */
export function genericClaims(protocol: Protocol): readonly ClaimSpec[] {
  const properties = Object.entries(protocol.properties).flatMap(
    ([id, { name, aliases = [] }]): readonly ClaimSpec[] => [
      {
        pattern: name,
        aliases: [id, ...aliases],
        says: name,
        test: ({ broken }) => !broken.includes(id) || `${name} is violated`,
      },
      {
        pattern: `${name} is violated`,
        aliases: [name, id, ...aliases].map((called) => `${called} is violated|broken`),
        says: `${name} is violated`,
        test: ({ broken }) => broken.includes(id) || `${name} holds`,
      },
    ],
  );
  return [
    {
      pattern: '{node} is down|up',
      says: 'S3 is down',
      test({ world }, { node, choice }) {
        const { id, up } = nodeOf(world, node as string);
        return up === (choice === 'up') || `${id} is ${up ? 'up' : 'down'}`;
      },
    },
    {
      pattern: '{node} is paused',
      says: 'S1 is paused',
      test: ({ world }, { node }) => isPaused(nodeOf(world, node as string)) || 'it is not paused',
    },
    {
      pattern: '{node} is Byzantine',
      says: 'S1 is Byzantine',
      test: ({ world }, { node }) => (node as string) in world.byzantine || 'it is correct',
    },
    {
      pattern: '{node} is one of {nodes}',
      says: 'S1 is one of S1 S2',
      test: (_, { node, nodes }) => typeof nodes !== 'object' || (nodes as string[]).includes(node as string),
    },
    {
      pattern: 'messages in flight are {number}',
      says: 'messages in flight are 0',
      test: ({ world }, { number }) =>
        world.inFlight.length === number || `there are ${world.inFlight.length}`,
    },
    happened('timed out', 'fire'),
    happened('crashed', 'crash'),
    counted('were', (count, wanted) => count === wanted),
    counted('were at most', (count, wanted) => count <= wanted),
    likeness('{node} sees the same beside', true),
    likeness('{node} sees something else beside', false),
    ...properties,
  ];
}

/** Whether the two runs are indistinguishable to a node. */
const likeness = (pattern: string, expected: boolean): ClaimSpec => ({
  pattern,
  says: pattern.replace('{node}', 'L1'),
  test({ world, other }, { node }) {
    if (!other) return 'there is no second run here';
    const [here, there] = [nodeOf(world, node as string), nodeOf(other, node as string)];
    const isSame = here.up === there.up && sameContent(here.state, there.state);
    return isSame === expected || `${here.id} has ${isSame ? 'the same' : 'a different'} state there`;
  },
});

/** Whether this has happened to a node since the step or task began. */
const happened = (verb: string, kind: 'fire' | 'crash'): ClaimSpec => ({
  pattern: `{node} ${verb}`,
  says: `S1 ${verb}`,
  test: ({ events }, { node }) => events.some(({ action }) => action?.kind === kind && action.node === node),
});

const EVENTS: Readonly<Record<string, Action['kind']>> = {
  crashes: 'crash',
  restarts: 'restart',
  timeouts: 'fire',
  deliveries: 'deliver',
  drops: 'drop',
  requests: 'command',
};

/** Counts the events of one kind since the step or task began. */
const counted = (comparison: string, holds: (count: number, wanted: number) => boolean): ClaimSpec => ({
  pattern: `${Object.keys(EVENTS).join('|')} ${comparison} {number}`,
  says: `crashes ${comparison} 1`,
  test({ events }, { choice, number }) {
    const count = events.filter(({ action }) => action?.kind === EVENTS[choice as string]).length;
    return holds(count, number as number) || `the count is ${count}`;
  },
});
