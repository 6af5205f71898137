/** Converts a counterexample to lesson source, with the violation as a checked claim. */
import { optionName } from '../../engine/option-names.ts';
import { latest, type Run } from '../../simulator/drivers/run.ts';
import { lessonLines } from '../../course/lesson/language/run-to-script.ts';
import type { FoundRun } from './counterexample-run.ts';

const objectiveText = (propertyName: string, rules: string): string =>
  rules === ''
    ? `Explain how ${propertyName} is violated`
    : `Explain how ${propertyName} is violated with a rule off: ${rules}`;

/** A JSON string is also a valid YAML scalar. */
const quoted = (text: string): string => JSON.stringify(text);

/** A fenced block. */
const block = (name: string, lines: readonly string[]): readonly string[] => [
  '```' + name,
  ...lines,
  '```',
  '',
];

/** Returns undefined if the lesson language cannot express one of the steps. */
export function asLesson({ run, base, says }: FoundRun, property: string): string | undefined {
  const script = lessonLines(run, 0);
  if (!script.ok) return undefined;
  const { protocol } = run;
  const { world } = latest(run);
  const { cluster, seed, options, network, timeouts } = world.setup;
  const own = Object.entries(options).filter(
    ([name, value]) =>
      protocol.options[name]?.value !== value && protocol.options[name]?.counts === undefined,
  );
  // Actions before the first step are setup. Waits are omitted.
  const prelude = countBefore(run, base);
  const { name } = protocol.properties[property]!;
  const rules = world.off.map((rule) => protocol.switches[rule]?.says ?? rule);
  return [
    '---',
    `id: found-${protocol.id}-${property.toLowerCase().replace(/[^a-z\d]+/g, '')}`,
    `title: ${quoted(`${name} violated`)}`,
    `protocol: ${protocol.id}`,
    'level: intermediate',
    'minutes: 5',
    'objectives:',
    `  - ${quoted(objectiveText(name, rules.join(' ')))}`,
    'cluster:',
    `  nodes: [${cluster.ids.join(', ')}]`,
    `  seed: ${seed}`,
    `  latency: ${network.latencyMin}-${network.latencyMax}ms`,
    ...(network.loss > 0 ? [`  loss: ${network.loss}`] : []),
    ...(own.length > 0
      ? [`  options: { ${own.map(([key, value]) => `${optionName(protocol, key)}: ${value}`).join(', ')} }`]
      : []),
    ...(Object.keys(timeouts).length > 0
      ? [
          `  timeouts: { ${Object.entries(timeouts)
            .map(([node, lengths]) => `${node}: [${lengths.join(', ')}]`)
            .join(', ')} }`,
        ]
      : []),
    '---',
    '',
    '## A rule is missing {#begin time=1m}',
    '',
    rules.join(' '),
    '',
    ...(prelude > 0 ? block('do', script.lines.slice(0, prelude)) : []),
    `## ${name} violated {#broken time=4m}`,
    '',
    says,
    '',
    ...block('do', script.lines.slice(prelude)),
    ...block('check', [`${property} is violated`]),
  ].join('\n');
}

/** The number of script lines up to moment `base`. */
const countBefore = ({ branch }: Run, base: number): number =>
  branch.moments.slice(1, base + 1).filter(({ action }) => action && action.kind !== 'wait').length;
