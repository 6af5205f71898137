/** Converts a lesson's cluster to the setup of a run. */
import { setupOf } from '../../../simulator/drivers/setup.ts';
import { optionKey, optionName } from '../../../engine/option-names.ts';
import { didYouMean } from '../../../engine/spelling.ts';
import type { Protocol } from '../../../engine/protocol.ts';
import { createCluster, type Options, type Setup } from '../../../engine/world.ts';
import type { Lesson } from '../lesson.ts';
import type { Report } from '../problem.ts';

/** The default nodes: those of the protocol's first scenario. */
export const usualNodes = (protocol: Protocol): readonly string[] =>
  setupOf(protocol, { nodes: protocol.scenarios[0]?.nodes ?? {} }).cluster.ids;

/** Builds the setup. Invalid nodes and options are reported and omitted. */
export function setupOfLesson(
  { id, cluster }: Pick<Lesson, 'id' | 'cluster'>,
  protocol: Protocol,
  report: Report,
): Setup {
  const nodes = cluster.nodes.length > 0 ? cluster.nodes : usualNodes(protocol);
  const members = [...new Set([...nodes, ...cluster.clients])].flatMap(
    (name): readonly (readonly [string, string])[] => {
      const kind = kindOfName(protocol, name);
      if (kind !== undefined) return [[name, kind]];
      const letters = Object.entries(protocol.kinds).map(
        ([known, { letter, names }]) => `${names?.join(' or ') ?? letter} (${known})`,
      );
      report(
        1,
        1,
        `"${name}" is not a valid node name in ${protocol.title}`,
        `names begin with ${letters.join(' or ')}`,
      );
      return [];
    },
  );
  if (members.length === 0) report(1, 1, `the lesson "${id}" has no nodes`);
  if (members.length > 30)
    report(1, 1, `a cluster has at most 30 nodes, clients included, not ${members.length}`);
  const { latency, loss } = cluster;
  return {
    protocol: protocol.id,
    cluster: createCluster(members.slice(0, 30)),
    seed: cluster.seed,
    options: optionsOf(protocol, cluster.options, report),
    network: {
      ...protocol.network,
      ...(latency && { latencyMin: latency[0], latencyMax: latency[1] }),
      ...(loss !== undefined && { loss }),
    },
    timeouts: cluster.timeouts,
    held: cluster.timers === 'held',
  };
}

/** Infers a node's kind from its name: `S1` is a server. */
function kindOfName(protocol: Protocol, name: string): string | undefined {
  const letters = name.replace(/\d+$/, '');
  return Object.entries(protocol.kinds).find(
    ([, { letter, single, names }]) => names?.includes(name) ?? letter === (single ? name : letters),
  )?.[0];
}

function optionsOf(protocol: Protocol, wanted: Options, report: Report): Options {
  const options: Record<string, string | number | boolean> = {};
  for (const [name, { value }] of Object.entries(protocol.options)) options[name] = value;
  for (const [name, value] of Object.entries(wanted)) {
    const key = optionKey(protocol, name) ?? '';
    const spec = protocol.options[key];
    if (!spec) {
      const known = Object.keys(protocol.options).map((one) => optionName(protocol, one));
      report(
        1,
        1,
        `${protocol.title} has no option "${name}"`,
        didYouMean(name, known) ?? `use one of: ${known.join(' ')}`,
      );
    } else if (typeof value !== typeof spec.value) {
      report(1, 1, `the option "${name}" is a ${typeof spec.value}, not "${value}"`);
    } else if (spec.oneOf && !spec.oneOf.includes(String(value))) {
      report(1, 1, `the option "${name}" cannot be "${value}"`, `use one of: ${spec.oneOf.join(' ')}`);
    } else if (
      typeof value === 'number' &&
      (value < (spec.min ?? -Infinity) || value > (spec.max ?? Infinity))
    ) {
      report(
        1,
        1,
        `the option "${name}" cannot be ${value}`,
        `use a value from ${spec.min ?? '…'} to ${spec.max ?? '…'}`,
      );
    } else {
      options[key] = value;
    }
  }
  return options;
}
