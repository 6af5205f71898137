/** Parses the front matter of a lesson. */
import type { Protocol } from '../../../engine/protocol.ts';
import { didYouMean, isId } from '../../../engine/spelling.ts';
import { readCluster, readOneOf, readOptions, textsOf } from './cluster.ts';
import type { WrittenName } from './hidden-marks.ts';
import { type Beside, type Lesson, type Level, LEVELS } from '../lesson.ts';
import type { Report } from '../problem.ts';
import { readYaml, type YamlReader, type YamlValue } from './yaml-reader.ts';
import { readWeakeningLabels } from './weakening-labels.ts';
import type { Leniency } from './script-match.ts';

/** A lesson without its steps. Omitted fields that are derived from the steps are empty or 0. */
export type FrontMatter = Omit<Lesson, 'steps'> & { readonly hide: readonly WrittenName[] };

/** Optional context that lets the parser detect more errors. */
export interface ParseOptions {
  /** Ids of protocols. */
  readonly protocols?: readonly string[];
  /** Protocols whose vocabulary identifies actions with damaged markup. */
  readonly loaded?: readonly Protocol[];
  readonly leniency?: Leniency;
  /** Ids of syllabus items. */
  readonly teaches?: readonly string[];
  /** The result has the text that was read. */
  readonly keepsSource?: boolean;
}

const keys = [
  'id',
  'title',
  'protocol',
  'level',
  'minutes',
  'lead',
  'objectives',
  'after',
  'teaches',
  'cluster',
  'beside',
  'lang',
  'shuffle',
  'hide',
  'weakened',
  'scenery',
] as const;

/** Reads the YAML between the two `---` lines; `firstLine` is the line after the first of them. */
export function readFrontMatter(
  text: string,
  firstLine: number,
  known: ParseOptions,
  report: Report,
): FrontMatter {
  const yaml = readYaml(text.trim() === '' ? '{}' : text, firstLine, report);
  const head = yaml.entries(yaml.root, 'the front matter', keys);
  const at = <T>(key: string, read: (value: YamlValue) => T | undefined, otherwise: T): T => {
    const value = head.get(key);
    return (value && read(value)) ?? otherwise;
  };
  const beside = at('beside', (value) => readBeside(yaml, value, known, report), undefined);
  const after = head.get('after');
  const shuffle = at(
    'shuffle',
    (value) => readOneOf(yaml, value, 'value', ['yes', 'no', 'true', 'false'], report),
    'no',
  );
  // A misspelled protocol must not fall back to the default.
  const protocol = at(
    'protocol',
    (value) => readOneOf(yaml, value, 'protocol', known.protocols, report) ?? '',
    'raft',
  );
  const loaded = (known.loaded ?? []).filter(({ id }) => id === protocol || id === beside?.protocol);
  const weakened = at('weakened', (value) => readWeakeningLabels(yaml, value, loaded, report), undefined);
  const cluster = readCluster(yaml, head.get('cluster'), report);
  const scenery = at('scenery', (value) => readScenery(yaml, value, cluster, report), undefined);
  const lead = at('lead', (value) => yaml.text(value, 'the lead')?.trim(), undefined);
  return {
    ...(lead && { lead }),
    ...(weakened && { weakened }),
    ...(scenery && { scenery }),
    ...(/yes|true/.test(shuffle) && { shuffle: true }),
    ...(beside && { beside }),
    ...(after && { after: textsOf(yaml, after, 'after') }),
    id: at('id', (value) => readId(yaml, value, report), ''),
    title: at('title', (value) => yaml.text(value, 'the title'), ''),
    protocol,
    level: at(
      'level',
      (value) => readOneOf(yaml, value, 'level', LEVELS, report) as Level | undefined,
      'beginner',
    ),
    minutes: at('minutes', (value) => readPositive(yaml, value, 'minutes', report), 0),
    objectives: at('objectives', (value) => textsOf(yaml, value, 'objectives'), []),
    teaches: at('teaches', (value) => readTeaches(yaml, value, known.teaches, report), []),
    hide: at('hide', (value) => readNames(yaml, value), []),
    lang: at('lang', (value) => yaml.text(value, 'lang'), 'en'),
    cluster,
  };
}

function readScenery(
  yaml: YamlReader,
  value: YamlValue,
  { nodes, clients }: Lesson['cluster'],
  report: Report,
): Lesson['scenery'] {
  if (readOneOf(yaml, value, 'scenery', ['valley'], report) !== 'valley') return undefined;
  if (new Set([...nodes, ...clients]).size === 2) return 'valley';
  report(
    value.line,
    value.column,
    'the valley needs exactly two nodes',
    'list them under cluster, as in nodes: [P1, P2]',
  );
  return undefined;
}

function readBeside(
  yaml: YamlReader,
  value: YamlValue,
  { protocols }: ParseOptions,
  report: Report,
): Beside | undefined {
  const found = yaml.entries(value, 'beside', ['protocol', 'nodes', 'options', 'off', 'titles']);
  const protocol = found.get('protocol');
  if (!protocol) {
    report(value.line, value.column, 'beside needs a protocol', 'write protocol: raft');
    return undefined;
  }
  const [nodes, options, off] = [found.get('nodes'), found.get('options'), found.get('off')];
  const titles = found.get('titles');
  const [left, right, ...rest] = titles ? textsOf(yaml, titles, 'titles') : [];
  if (titles && (right === undefined || rest.length > 0))
    report(titles.line, titles.column, 'titles needs exactly two entries', 'write titles: [Left, Right]');
  return {
    ...(nodes && { nodes: textsOf(yaml, nodes, 'nodes') }),
    protocol: readOneOf(yaml, protocol, 'protocol', protocols, report) ?? '',
    options: options ? readOptions(yaml, options) : {},
    off: off ? textsOf(yaml, off, 'rules that are off') : [],
    ...(left !== undefined && right !== undefined && { titles: [left, right] as const }),
  };
}

const readNames = (yaml: YamlReader, list: YamlValue): readonly WrittenName[] =>
  yaml.items(list, 'hide').flatMap((item) => {
    const name = yaml.text(item, 'each item of hide');
    return name === undefined ? [] : [{ name, line: item.line, column: item.column }];
  });

function readId(yaml: YamlReader, value: YamlValue, report: Report): string | undefined {
  const id = yaml.text(value, 'id');
  if (id !== undefined && !isId(id)) {
    report(
      value.line,
      value.column,
      `"${id}" is not a valid id`,
      'use lowercase letters, digits and hyphens',
    );
  }
  return id;
}

function readPositive(yaml: YamlReader, value: YamlValue, what: string, report: Report): number | undefined {
  const said = yaml.number(value, what);
  if (said !== undefined && said <= 0) report(value.line, value.column, `${what} must be more than 0`);
  return said;
}

function readTeaches(
  yaml: YamlReader,
  value: YamlValue,
  known: readonly string[] | undefined,
  report: Report,
): readonly string[] {
  return yaml.items(value, 'teaches').flatMap((item) => {
    const id = yaml.text(item, 'each item of teaches');
    if (id !== undefined && known && !known.includes(id)) {
      report(item.line, item.column, `the syllabus has no "${id}"`, didYouMean(id, known));
    }
    return id ?? [];
  });
}
