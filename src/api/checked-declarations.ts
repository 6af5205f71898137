/** Checks what declarations return. Protocol files are run without a type check, and a misspelled field would mislead the search. */
import type { Declarations } from '../engine/declarations.ts';
import type { KeyEventFinder } from '../engine/facts.ts';
import { KEY_EVENT_CATEGORIES, type KeyEvent, WITHOUT_SUBJECT } from '../engine/key-event.ts';
import { Log } from '../engine/log.ts';
import type { QuorumNeed, QuorumRule } from '../engine/quorum.ts';
import { didYouMean } from '../engine/spelling.ts';
import type { World } from '../engine/world.ts';
import { DefinitionError } from './validate.ts';

type Expectation = readonly [expected: string, test: (value: unknown) => boolean];

const WHOLE_NUMBER: Expectation = ['a whole number', Number.isInteger];

const isQuorum = (value: Readonly<Record<string, unknown>> | null): boolean =>
  Number.isInteger(value?.needed) && Array.isArray(value?.had) && Array.isArray(value.voters);

const EXPECTED: Partial<Record<keyof Declarations<unknown>, Expectation>> = {
  role: ['a string', (value) => typeof value === 'string'],
  epoch: WHOLE_NUMBER,
  committed: WHOLE_NUMBER,
  log: [
    'an array or a Log',
    (value) => Array.isArray(value) || value instanceof Log || (value instanceof Object && 'entry' in value),
  ],
  quorums: [
    'an array of { awaits, needed, had, voters }',
    (value) => Array.isArray(value) && value.every(isQuorum),
  ],
};

const describe = (value: unknown): string =>
  typeof value === 'string' ? `"${value}"` : typeof value === 'object' && value ? 'an object' : String(value);

export function withCheckedDeclarations<K extends object>(name: string, kind: K): K {
  const checked = Object.entries(EXPECTED).flatMap(([key, [expected, test]]) => {
    const declared = (kind as Readonly<Record<string, ((...args: unknown[]) => unknown) | undefined>>)[key];
    if (!declared) return [];
    const check = (...args: unknown[]): unknown => {
      const value = declared(...args);
      if (test(value)) return value;
      const message = `kinds.${name}.${key} must return ${expected}, but returned ${describe(value)}`;
      throw new DefinitionError([{ path: ['kinds', name, key], message }]);
    };
    return [[key, check] as const];
  });
  return { ...kind, ...Object.fromEntries(checked) };
}

export const checkedQuorum =
  (rule: QuorumRule): QuorumRule =>
  (world, node) => {
    const found = rule(world, node);
    const isValid = ({ voters, needed }: QuorumNeed): boolean =>
      Number.isInteger(needed) &&
      Array.isArray(voters) &&
      needed <= voters.length &&
      voters.every((id: string) => world.setup.cluster.index.has(id));
    if ([found ?? []].flat().every(isValid)) return found;
    const message = `quorum must return { voters, needed }, with the ids of nodes and a whole number up to their count, but returned ${JSON.stringify(found)}`;
    throw new DefinitionError([{ path: ['quorum'], message }]);
  };

/** Without this check, a wrong kind or subject would fail only later, when the event is put into words. */
export const checkedKeyEvent =
  (find: KeyEventFinder): KeyEventFinder =>
  (event, context) => {
    const found = find(event, context);
    const problem = found && problemOf(found, event.after);
    if (problem) throw new DefinitionError([{ path: ['keyEvent'], message: `keyEvent ${problem}` }]);
    return found;
  };

function problemOf({ kind, subject }: KeyEvent, { setup }: World): string | undefined {
  const kinds = Object.keys(KEY_EVENT_CATEGORIES);
  if (!kinds.includes(kind))
    return `returned the unknown kind ${describe(kind)}; ${didYouMean(String(kind), kinds) ?? `use one of: ${kinds.join(', ')}`}`;
  if (subject === undefined ? WITHOUT_SUBJECT.includes(kind) : setup.cluster.index.has(subject))
    return undefined;
  return `must give the id of a node as the subject of "${kind}", but gave ${describe(subject)}`;
}
