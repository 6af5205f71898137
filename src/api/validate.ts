/** Checks the shape and cross-references of a definition. Protocol files are run without a type check. */
import * as v from 'valibot';
import type { Adversary } from '../engine/adversary.ts';
import { listOf } from '../engine/pseudocode.ts';
import { didYouMean, isId } from '../engine/spelling.ts';
import type { Teaching } from '../engine/teaching.ts';
import type { ProtocolSpec } from '../protocols/kit/definition.ts';

export interface DefinitionIssue {
  /** The keys that lead to the mistake, such as `kinds`, `server`, `letter`. */
  readonly path: readonly string[];
  readonly message: string;
}

export class DefinitionError extends Error {
  readonly issues: readonly DefinitionIssue[];

  constructor(issues: readonly DefinitionIssue[]) {
    super(issues.map(({ message }) => message).join('\n'));
    this.issues = issues;
  }
}

const text = v.string('must be a string');
const texts = v.array(text, 'must be an array of strings');
const id = v.pipe(text, v.check(isId, 'must consist of lowercase letters, digits and hyphens'));
const callback = (example: string) => v.function(`must be a function, such as ${example}`);
const optionalCallback = v.optional(v.function('must be a function'));
const unchecked = v.optional(v.unknown());
const byName = <S extends v.GenericSchema>(schema: S) => v.record(text, schema, 'must be an object');
const COUNT = 'must be a whole number of nodes';
const counts = byName(v.pipe(v.number(COUNT), v.integer(COUNT), v.minValue(0, COUNT)));

export const unknownKey = (key: string, keys: readonly string[]): string =>
  `is not a known key; ${didYouMean(key, keys) ?? `use one of: ${keys.join(', ')}`}`;

/** An object that rejects unknown keys, because a misspelled optional key would be ignored silently. */
export const object = <E extends v.ObjectEntries>(entries: E) =>
  v.strictObject(entries, ({ expected, input }) => {
    if (expected === 'Object') return 'must be an object';
    return expected === 'never' ? unknownKey(String(input), Object.keys(entries)) : 'is missing';
  });

/** Entries for keys whose values are not checked. */
export const anyOf = <const K extends readonly string[]>(...keys: K) => v.entriesFromList(keys, unchecked);

const rule = v.pipe(
  v.unknown(),
  v.check(
    (value) => typeof value === 'object' && value !== null && 'stimulus' in value,
    'must be built with onMessage, onTimer or another function of rulesFor()',
  ),
  object({
    stimulus: v.unknown(),
    cite: text,
    says: text,
    when: optionalCallback,
    then: callback('(c) => [set({ count: 1 })]'),
    continues: unchecked,
    narrate: optionalCallback,
  }),
);

const declaration = (example: string) =>
  v.nullish(v.function(`must be null or a function, such as (state) => state.${example}`));

const kind = object({
  letter: v.pipe(text, v.regex(/^[A-Z][A-Za-z]*$/, 'must be a capital letter, such as "S"')),
  single: unchecked,
  names: v.optional(texts),
  initial: callback('() => ({ count: 0 })'),
  durable: callback("() => ['count']"),
  timers: callback('() => ({ retry: 150 })'),
  rules: byName(rule),
  recover: optionalCallback,
  given: optionalCallback,
  role: declaration('role'),
  leads: declaration('isLeader'),
  isElecting: declaration('isCandidate'),
  epoch: declaration('term'),
  log: declaration('log'),
  committed: declaration('commitIndex'),
  vote: declaration('accepted'),
  decision: declaration('decision'),
  quorums: optionalCallback,
});

const property = v.pipe(
  object({
    name: text,
    says: text,
    cite: v.optional(text),
    aliases: v.optional(texts),
    open: optionalCallback,
    appliesWhen: v.optional(object({ says: text, test: callback('(world) => true') })),
    judge: optionalCallback,
    violation: optionalCallback,
  }),
  v.check(
    ({ judge, violation }) => (judge ?? violation) !== undefined,
    'needs violation: (world) => a description, or undefined if the property holds',
  ),
);

const scenario = object({
  id,
  title: text,
  says: text,
  nodes: counts,
  options: v.optional(byName(v.unknown())),
  settled: v.optional(texts),
  seed: unchecked,
  network: unchecked,
  timeouts: unchecked,
  held: unchecked,
  awaitsUser: unchecked,
  script: v.optional(texts),
});

const option = v.looseObject(
  { label: text, says: text, value: v.unknown(), weakens: optionalCallback },
  'is missing',
);
const number = v.number('must be a number');
const list = <S extends v.GenericSchema>(schema: S) =>
  v.pipe(v.array(schema, 'must be an array'), v.minLength(1, 'needs at least one entry'));
const prompt = v.union(
  [text, object({ text, steps: list(text) })],
  'must be a string, or have text and steps',
);
const phrases = v.optional(v.array(v.looseObject({ pattern: text }, 'is missing'), 'must be an array'));

const names = v.optional(v.union([text, texts], 'must be a string or an array of strings'));

const codeLine = object({
  text,
  rule: names,
  switch: names,
  ran: optionalCallback,
  condition: optionalCallback,
  values: optionalCallback,
  returns: unchecked,
});

const procedure = object({
  role: text,
  header: text,
  on: names,
  switch: names,
  when: optionalCallback,
  isRoutine: unchecked,
  lines: list(codeLine),
});

const rationale = v.tuple([text, text], "must be ['lesson/step', 'The reason.']");
const teaching = object({
  ...v.entriesFromList(
    ['mustWait', 'tolerance', 'blocks', 'waitsFor', 'stalled', 'halted', 'quorumFor'],
    v.optional(text),
  ),
  ...v.entriesFromList(
    ['firstRoles', 'idle', 'timeout', 'unchanged', 'allServed', 'stillServed', 'assumes', 'whyUnsafe'],
    v.optional(text),
  ),
  electionRule: v.optional(text),
  commitRule: v.optional(text),
  failureTimer: v.optional(text),
  moves: optionalCallback,
  decides: v.optional(v.tuple([text, text], "must be ['decides', 'decide']")),
  hasTraitors: unchecked,
  limitation: optionalCallback,
  proposalsIn: optionalCallback,
  whyLiesFail: v.optional(text),
  isBlockedBy: optionalCallback,
  majorityIsNotEnough: v.optional(rationale),
  rules: v.optional(byName(rationale)),
  lab: v.optional(object({ scenarios: texts, prompts: list(prompt) })),
} satisfies Record<keyof Teaching, unknown>);

const adversary = object({
  ...anyOf('ways', 'read', 'say', 'otherAudience', 'forgery', 'statements', 'worst'),
  tampering: v.nullish(object(anyOf('authenticated', 'replacements', 'rewrite', 'signedAgain'))),
} satisfies Record<keyof Adversary, unknown>);

const definition = object({
  id,
  title: text,
  cite: text,
  kinds: byName(kind),
  properties: byName(property),
  lemmas: v.optional(
    byName(
      object({ name: text, says: text, cite: v.optional(text), violation: callback('(step) => undefined') }),
    ),
  ),
  scenarios: list(scenario),
  fields: v.optional(byName(text)),
  fieldNames: v.optional(byName(text)),
  switches: v.optional(byName(object({ says: text, rules: texts, breaks: texts }))),
  options: v.optional(byName(option)),
  network: v.optional(object({ latencyMin: number, latencyMax: number, loss: number, duplication: number })),
  history: v.optional(
    object({ start: callback('() => []'), next: callback('(was) => was'), forViews: optionalCallback }),
  ),
  sometimes: v.optional(byName(object({ says: text, test: callback('(world) => true') }))),
  sizes: v.optional(list(byName(v.tuple([number, number], 'must be [minimum, maximum]')))),
  searchClusters: v.optional(list(counts)),
  rareClusters: v.optional(list(counts)),
  auxiliary: v.optional(texts),
  unsafe: v.optional(texts),
  epoch: v.optional(text),
  ruleGroups: v.optional(byName(text)),
  pseudocode: v.optional(list(procedure)),
  claims: phrases,
  verbs: phrases,
  viewModel: unchecked,
  keyEvent: optionalCallback,
  isRefusal: optionalCallback,
  adversary: v.nullish(adversary),
  inRounds: unchecked,
  requests: optionalCallback,
  waiting: optionalCallback,
  mayStall: optionalCallback,
  quorum: optionalCallback,
  isQuorum: optionalCallback,
  commitment: v.optional(
    object({
      log: callback('(world, history) => ({ through, at })'),
      bySlot: unchecked,
      countsOwnEpoch: unchecked,
    }),
  ),
  rotatesLeader: unchecked,
  followsLongestChain: unchecked,
  mainTimer: optionalCallback,
  workload: v.nullish(object({ next: optionalCallback, allows: optionalCallback, awaitsLeader: unchecked })),
  teaching: v.optional(teaching),
  searchGuides: v.optional(
    v.array(
      object({
        off: text,
        says: text,
        nodes: counts,
        options: unchecked,
        allows: callback('(action) => true'),
      }),
      'must be an array',
    ),
  ),
  stateModel: v.optional(
    v.looseObject(
      {
        kind: text,
        columns: list(v.unknown()),
        help: text,
        example: text,
        ...v.entriesFromList(
          ['clusters', 'unsupported', 'gridOf', 'violation', 'plan', 'questions'],
          v.function('must be a function'),
        ),
      },
      'is missing',
    ),
  ),
  adminCommands: optionalCallback,
  commands: optionalCallback,
  isOrder: optionalCallback,
  formatObject: optionalCallback,
  onWire: optionalCallback,
  tolerates: optionalCallback,
  symmetric: optionalCallback,
  mayCrash: optionalCallback,
  faults: optionalCallback,
} satisfies Record<Exclude<keyof ProtocolSpec, 'importLemmas'>, unknown>);

const issueAt = (path: readonly string[], problem: string): DefinitionIssue => ({
  path,
  message: `${path.join('.') || 'the definition'} ${problem}`,
});

function* referenceIssues(spec: v.InferOutput<typeof definition>): Generator<DefinitionIssue> {
  const known = {
    kind: Object.keys(spec.kinds),
    rule: Object.values(spec.kinds).flatMap(({ rules }) => Object.keys(rules)),
    property: Object.keys(spec.properties),
    option: Object.keys(spec.options ?? {}),
    switch: Object.keys(spec.switches ?? {}),
  };
  const unknown = (what: keyof typeof known, names: readonly string[], ...path: string[]) =>
    names
      .filter((name) => !known[what].includes(name))
      .map((name) =>
        issueAt(path, `names the unknown ${what} "${name}"; defined: ${known[what].join(', ') || 'none'}`),
      );

  const { electionRule = [], commitRule = [], rules: reasons = {} } = spec.teaching ?? {};
  yield* unknown(
    'rule',
    [electionRule, commitRule, ...Object.keys(reasons).map((ids) => ids.split(' '))].flat(),
    'teaching',
  );
  for (const [i, { id: name, nodes, options = {} }] of spec.scenarios.entries()) {
    yield* unknown('kind', Object.keys(nodes), 'scenarios', `${i}`, 'nodes');
    yield* unknown('option', Object.keys(options), 'scenarios', `${i}`, 'options');
    if (spec.scenarios.findIndex((other) => other.id === name) < i)
      yield issueAt(['scenarios', `${i}`], `repeats the id "${name}"`);
  }
  for (const key of ['sizes', 'searchClusters', 'rareClusters'] as const)
    for (const cluster of spec[key] ?? []) yield* unknown('kind', Object.keys(cluster), key);
  for (const [name, { rules, breaks }] of Object.entries(spec.switches ?? {})) {
    yield* unknown('rule', rules, 'switches', name, 'rules');
    yield* unknown('property', breaks, 'switches', name, 'breaks');
  }
  for (const [i, { lines, ...rest }] of spec.pseudocode?.entries() ?? []) {
    yield* unknown('switch', listOf(rest.switch), 'pseudocode', `${i}`, 'switch');
    if (listOf(lines[0]!.rule).length === 0)
      yield issueAt(
        ['pseudocode', `${i}`, 'lines', '0'],
        'needs rule: the id of the rule that carries it out',
      );
    for (const [j, line] of lines.entries())
      for (const what of ['rule', 'switch'] as const)
        yield* unknown(what, listOf(line[what]), 'pseudocode', `${i}`, 'lines', `${j}`, what);
  }
  for (const name of Object.keys(spec.lemmas ?? {}))
    if (name in spec.properties)
      yield issueAt(['lemmas', name], 'has the id of a property; rename one of them');
  yield* unknown('property', spec.auxiliary ?? [], 'auxiliary');
  yield* unknown('property', spec.unsafe ?? [], 'unsafe');
}

/** Throws a `DefinitionError` if the part of a definition at `path` does not fit its schema. */
export function validate<S extends v.GenericSchema>(
  schema: S,
  input: unknown,
  ...path: string[]
): v.InferOutput<S> {
  const result = v.safeParse(schema, input);
  if (result.success) return result.output;
  throw new DefinitionError(
    result.issues.map(({ path: rest = [], message }) =>
      issueAt([...path, ...rest.map(({ key }) => String(key))], message),
    ),
  );
}

/** Throws a `DefinitionError` if the argument of `defineProtocol` has mistakes. */
export function validateDefinition(input: unknown): void {
  const issues = [...referenceIssues(validate(definition, input))];
  if (issues.length > 0) throw new DefinitionError(issues);
}
