/** Parses the `cluster` section of the front matter. */
import { parseDuration } from '../../../engine/phrase.ts';
import { didYouMean } from '../../../engine/spelling.ts';
import type { ClusterSpec } from '../lesson.ts';
import type { Report } from '../problem.ts';
import type { YamlReader, YamlValue } from './yaml-reader.ts';

const clusterKeys = ['nodes', 'clients', 'seed', 'latency', 'loss', 'options', 'timers', 'timeouts'];

/**
 * `others` lists additional keys to accept. If no nodes are given, `playback/setup.ts` supplies the defaults.
 */
export function readCluster(
  yaml: YamlReader,
  value: YamlValue | undefined,
  report: Report,
  others: readonly string[] = [],
): ClusterSpec {
  const cluster = value
    ? yaml.entries(value, 'cluster', [...clusterKeys, ...others])
    : new Map<string, YamlValue>();
  const at = <T>(key: string, read: (found: YamlValue) => T | undefined): T | undefined => {
    const found = cluster.get(key);
    return found && read(found);
  };
  const nodes = at('nodes', (found) => readNames(yaml, found, 'S', report)) ?? [];
  const clients = at('clients', (found) => readNames(yaml, found, 'C', report)) ?? [];
  const names = [...nodes, ...clients];
  names.forEach((name, i) => {
    const place = cluster.get(i < nodes.length ? 'nodes' : 'clients');
    if (names.indexOf(name) !== i && place)
      report(place.line, place.column, `two nodes are called ${name}`, 'rename one');
  });
  const latency = at('latency', (found) => readLatency(yaml, found, report));
  const loss = at('loss', (found) => {
    const part = yaml.number(found, 'loss');
    if (part !== undefined && (part < 0 || part > 1))
      report(found.line, found.column, 'loss must be a number from 0 to 1');
    return part;
  });
  return {
    nodes,
    clients,
    seed: at('seed', (found) => yaml.number(found, 'seed')) ?? 1,
    ...(latency && { latency }),
    ...(loss !== undefined && { loss }),
    options: at('options', (found) => readOptions(yaml, found)) ?? {},
    timers:
      at(
        'timers',
        (found) => readOneOf(yaml, found, 'timers', ['held', 'run'], report) as 'held' | 'run' | undefined,
      ) ?? 'held',
    timeouts: at('timeouts', (found) => readTimeouts(yaml, found, names, report)) ?? {},
  };
}

/** A list of names, or how many: 3 is S1, S2, S3. */
function readNames(yaml: YamlReader, value: YamlValue, letter: string, report: Report): readonly string[] {
  const said = value.node && 'value' in value.node ? value.node.value : undefined;
  if (typeof said === 'number') {
    if (Number.isInteger(said) && said >= 0 && said <= 30)
      return Array.from({ length: said }, (_, i) => `${letter}${i + 1}`);
    report(value.line, value.column, 'a cluster has at most 30 nodes');
    return [];
  }
  const names = textsOf(yaml, value, 'nodes');
  for (const name of names) {
    if (!/^[\p{L}_]+\d*$/u.test(name))
      report(
        value.line,
        value.column,
        `"${name}" is not a valid node name`,
        'write a letter and a number: S1',
      );
  }
  if (names.length > 30) report(value.line, value.column, 'a cluster has at most 30 nodes');
  return names.slice(0, 30);
}

/** `10`, `10ms`, `10-20ms`. */
function readLatency(
  yaml: YamlReader,
  value: YamlValue,
  report: Report,
): readonly [number, number] | undefined {
  const said = yaml.text(value, 'latency');
  if (said === undefined) return undefined;
  const [low = '', high = low] = said.replace(/\s/g, '').split(/[-–—]/);
  const unit = /[a-z]+$/.exec(high)?.[0] ?? 'ms';
  const bounds = [low, high].map((bound) => parseDuration(/[a-z]$/.test(bound) ? bound : bound + unit));
  const [min, max] = bounds;
  if (min !== undefined && max !== undefined && min <= max) return [min, max];
  report(value.line, value.column, `"${said}" is not a latency`, 'write 10ms or 10-20ms');
  return undefined;
}

/** Options by name, as written. */
export function readOptions(yaml: YamlReader, value: YamlValue): ClusterSpec['options'] {
  const options: Record<string, string | number | boolean> = {};
  for (const [name, found] of yaml.entries(value, 'options')) {
    const said = yaml.plain(found, `the option ${name}`);
    if (said !== undefined) options[name] = said;
  }
  return options;
}

function readTimeouts(
  yaml: YamlReader,
  value: YamlValue,
  names: readonly string[],
  report: Report,
): ClusterSpec['timeouts'] {
  const timeouts: Record<string, readonly number[]> = {};
  for (const [name, found] of yaml.entries(value, 'timeouts')) {
    if (names.length > 0 && !names.includes(name))
      report(found.line, found.column, `no node "${name}" in this lesson`, didYouMean(name, names));
    timeouts[name] = yaml
      .items(found, `the timeouts of ${name}`)
      .flatMap((item) => yaml.number(item, 'a timeout') ?? []);
  }
  return timeouts;
}

/** Reads one of the `known` words, or any word if there is no list. */
export function readOneOf(
  yaml: YamlReader,
  value: YamlValue,
  what: string,
  known: readonly string[] | undefined,
  report: Report,
): string | undefined {
  const said = yaml.text(value, what);
  if (said === undefined || !known || known.includes(said)) return said;
  if (known.includes(said.toLowerCase())) return said.toLowerCase();
  report(
    value.line,
    value.column,
    `unknown ${what} "${said}"`,
    didYouMean(said, known) ?? `use one of: ${known.join(' ')}`,
  );
  return undefined;
}

/** Reads a list of strings. */
export const textsOf = (yaml: YamlReader, value: YamlValue, what: string): readonly string[] =>
  yaml.items(value, what).flatMap((item) => yaml.text(item, `each of the ${what}`) ?? []);
