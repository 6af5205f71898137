/** Checks the keys of a user's view model and of its results. A figure would silently leave out what has a wrong one. */
import * as v from 'valibot';
import type * as Display from '../engine/view-model.ts';
import { SCENERIES, type ViewModel } from '../engine/view-model.ts';
import { anyOf, object, validate } from './validate.ts';

/** The compiler keeps the entries complete. */
const keysOf = <T>(entries: Record<keyof T, v.GenericSchema>): v.GenericSchema => v.nullish(object(entries));
const listOf = (item: v.GenericSchema): v.GenericSchema => v.nullish(v.array(item, 'must be an array'));
const oneOf = (values: readonly string[]): v.GenericSchema =>
  v.nullish(v.picklist(values, ({ received }) => `cannot be ${received}; use one of: ${values.join(', ')}`));

const signatures = listOf(object(anyOf('signer', 'isValid')));

const receivedCell: v.GenericSchema = keysOf<Display.ReceivedCell>({
  ...anyOf('path', 'value', 'moreValues', 'missing', 'original', 'majority', 'why', 'fresh'),
  signatures,
  discarded: listOf(object({ ...anyOf('value', 'why'), signatures })),
  relayed: listOf(v.lazy(() => receivedCell)),
});

const decidedCell = keysOf<Display.DecidedCell>(anyOf('text', 'kind', 'hue', 'epoch', 'repliedTo', 'lost'));

const RESULTS: Partial<Record<keyof ViewModel, v.GenericSchema>> = {
  nodeDisplay: keysOf<Display.NodeDisplay>({
    ...anyOf('role', 'mark', 'epoch', 'tone', 'card', 'thought', 'received', 'proposal', 'preference'),
    ...anyOf('decision', 'result', 'timer', 'badge', 'isRoutine', 'reads', 'tag', 'tally'),
  }),
  messageDisplay: keysOf<Display.MessageDisplay>({
    ...anyOf('label', 'glyph', 'cells', 'face', 'isAllToAll', 'tone', 'epoch', 'isRedundant', 'value'),
    ...anyOf('isSeal', 'route', 'original', 'reasons', 'contents', 'says'),
    shape: oneOf(['request', 'success', 'refusal', 'heartbeat']),
    signatures,
  }),
  log: keysOf<Display.LogDisplay>(
    anyOf('first', 'last', 'commit', 'commitName', 'applied', 'tentative', 'snapshot', 'bySlot', 'cell'),
  ),
  instanceOf: keysOf<Display.AgreementInstance>(anyOf('label', 'sequenceNumber', 'epoch', 'value', 'tone')),
  quorumProgress: listOf(
    v.looseObject({ tallies: listOf(keysOf<Display.Tally>(anyOf('label', 'needed', 'responses'))) }),
  ),
  electable: listOf(
    keysOf<Display.Electability>({
      ...anyOf('node', 'end', 'wins', 'ineligible', 'votes'),
      counts: listOf(object(anyOf('needed', 'size', 'granted'))),
    }),
  ),
  received: v.nullish(v.looseObject({ rows: listOf(v.looseObject({ cells: listOf(receivedCell) })) })),
  operations: keysOf<Display.Operations>({
    ...anyOf('until', 'says'),
    bars: listOf(keysOf<Display.OperationBar>(anyOf('client', 'text', 'from', 'to', 'at', 'violates'))),
  }),
  valency: keysOf<Display.Valency>({
    ...anyOf(
      'values',
      'reachable',
      'isUnknown',
      'isPartitioned',
      'round',
      'isDecided',
      'hasCoin',
      'coin',
      'late',
    ),
    initialStates: listOf(object(anyOf('inputs', 'reachable', 'bivalentChance'))),
    choices: listOf(object(anyOf('message', 'reachable', 'effect'))),
  }),
};

const MEMBERS = {
  ...anyOf(
    'nodeDisplay',
    'messageDisplay',
    'fields',
    'quorums',
    'rows',
    'faultBound',
    'faulty',
    'firstEpoch',
  ),
  ...anyOf(
    'absentNode',
    'isConnected',
    'votes',
    'certificates',
    'names',
    'isAboutLogs',
    'positionName',
    'timerWords',
    'hidden',
  ),
  ...anyOf(
    'commandInWords',
    'commandLabel',
    'keyEventText',
    'phaseOf',
    'instanceOf',
    'embedded',
    'log',
    'decided',
  ),
  ...anyOf(
    'pointers',
    'comparison',
    'machine',
    'sessions',
    'ledger',
    'boardNodes',
    'quorumProgress',
    'membership',
    'electable',
  ),
  ...anyOf('received', 'operations', 'valency', 'signal'),
  scenery: oneOf(SCENERIES),
  phases: listOf(keysOf<Display.Phase>(anyOf('title', 'types', 'perSequenceNumber'))),
};

const members = keysOf<ViewModel>({
  ...MEMBERS,
  lazy: v.nullish(object({ ...anyOf('load'), queries: listOf(oneOf(Object.keys(MEMBERS))) })),
});

const withCheckedResult = (
  query: (...args: never[]) => unknown,
  schema: v.GenericSchema,
  ...path: string[]
) =>
  function (this: unknown, ...args: never[]): unknown {
    const result = query.apply(this, args);
    validate(schema, result, 'viewModel', ...path);
    return result;
  };

/** Throws a `DefinitionError` for a wrong member, and returns a view model whose queries throw one for a wrong result. */
export function checkedViewModel<V extends Partial<Record<keyof ViewModel, unknown>>>(written: V): V {
  validate(members, written, 'viewModel');
  const own = written as Partial<ViewModel>;
  const checked: Record<string, unknown> = { ...own };
  for (const [name, schema] of Object.entries(RESULTS)) {
    const query = checked[name];
    if (typeof query === 'function') checked[name] = withCheckedResult(query as () => unknown, schema, name);
  }
  const { decided, lazy } = own;
  if (decided)
    checked.decided = function (this: unknown, ...args: Parameters<typeof decided>) {
      const log = decided.apply(this, args);
      return log && { ...log, at: withCheckedResult(log.at.bind(log), decidedCell, 'decided', 'at') };
    };
  if (lazy) checked.lazy = { ...lazy, load: async () => checkedViewModel(await lazy.load()) };
  return checked as V;
}
