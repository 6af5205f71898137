/** What the protocols of all exercises share: a kind of server made from the student's file, and its basic properties. */
import { kindOfProgram, type ProgramOptions, variablesOf } from '../../../api/handlers/kind.ts';
import { CodeError, type Program, type Variables } from '../../../api/handlers/program.ts';
import type { HandlerState, Records } from '../../../api/handlers/types.ts';
import type { Property } from '../../../engine/property.ts';
import type { Protocol } from '../../../engine/protocol.ts';
import { listInWords } from '../../../engine/words.ts';
import type { OwnViewModel, ProtocolSpec } from '../../../protocols/kit/definition.ts';
import { field } from '../../../protocols/kit/field.ts';
import { changedNode, propertyOf } from '../../../protocols/kit/judging.ts';
import { buildProtocol } from '../../../protocols/kit/protocol.ts';
import type { BuildExercise } from './exercise.ts';
import { formatValue } from './format-value.ts';

/** The property that a handler violates by throwing an exception or exceeding a limit. */
export const RUNS = 'RUNS';

export const FLOOD = 'FLOOD';
const MOST_IN_FLIGHT = 300;

const runs = propertyOf<never>(
  RUNS,
  { name: 'No errors', says: 'Every handler finishes without an error.', cite: 'Your code' },
  (event) => {
    const node = changedNode(event)?.is;
    const mistake = (node?.state as Records | undefined)?.$mistake;
    const line = mistake?.line === undefined ? '' : ` at line ${mistake.line}`;
    return (
      node &&
      mistake && { says: `${node.id} stopped${line}: ${mistake.says}`, nodes: [node.id], isFatal: true }
    );
  },
);

const flood = propertyOf<never>(
  FLOOD,
  { name: 'No flood', says: `At most ${MOST_IN_FLIGHT} messages are in flight.`, cite: 'Your code' },
  ({ after: { inFlight }, action, before }) => {
    if (inFlight.length <= MOST_IN_FLIGHT || inFlight.length <= before.inFlight.length) return undefined;
    // Messages that a search holds back are older than the network would let them be.
    const recent = inFlight.filter(({ endsAt }) => endsAt >= before.now);
    if (recent.length <= MOST_IN_FLIGHT || action.kind === 'duplicate') return undefined;
    const counts = new Map<string, number>();
    for (const { body } of recent) counts.set(body.type, (counts.get(body.type) ?? 0) + 1);
    const [type] = [...counts].reduce((a, b) => (b[1] > a[1] ? b : a));
    return {
      says: `More than ${MOST_IN_FLIGHT} messages are in flight, many of them ${type}. Look for handlers that keep answering each other.`,
      nodes: [],
      isFatal: true,
    };
  },
);

export interface StudentProtocol<S> extends Pick<
  ProtocolSpec,
  'auxiliary' | 'cite' | 'epoch' | 'history' | 'requests' | 'commands' | 'keyEvent' | 'isRefusal'
> {
  readonly viewModel: OwnViewModel;
  readonly server: ProgramOptions<S> & { readonly check: (state: Variables) => string | undefined };
  /** What a step achieved, each to follow the server's name: `becomes leader of term 2`. */
  readonly achievements: (before: HandlerState<S>, after: HandlerState<S>) => readonly string[];
  readonly properties: Readonly<Record<string, Property<never>>>;
  /** Whether a search may crash and restart servers. */
  readonly restarts: boolean;
}

export function studentProtocol<S>(
  { id, name, fields }: Pick<BuildExercise, 'id' | 'name' | 'fields'>,
  program: Program,
  { server, achievements, properties, restarts, viewModel, ...rest }: StudentProtocol<S>,
): Protocol {
  for (const size of [3, 5]) {
    const ids = Array.from({ length: size }, (_, i) => `S${i + 1}`);
    for (const one of ids) {
      const says = server.check(
        program.initial(
          one,
          ids.filter((other) => other !== one),
        ),
      );
      if (says !== undefined) throw new CodeError({ says: `In initialState, ${says}` });
    }
  }
  const kind = kindOfProgram<S>(program, {
    ...server,
    recordsMistakes: true,
    narrate: ({ id: node, before, after, fired }) =>
      `${node} ${listInWords([`runs ${fired.rule}`, ...achievements(before, after)])}.`,
  });
  const scenario = (word: string, count: number) => ({
    id: word,
    title: `${word.charAt(0).toUpperCase()}${word.slice(1)} servers`,
    says: `Your ${name} runs on ${word} servers.`,
    nodes: { server: count },
  });
  return buildProtocol({
    ...rest,
    id: `my-${id}`,
    title: `My ${name}`,
    kinds: { server: kind },
    network: { latencyMin: 10, latencyMax: 24, loss: 0, duplication: 0 },
    properties: { [RUNS]: runs, ...properties, [FLOOD]: flood },
    scenarios: [scenario('three', 3), scenario('five', 5)],
    ...(!restarts && { mayCrash: () => false }),
    viewModel: {
      fields({ state }) {
        const { $disk } = state as Records;
        return Object.entries(variablesOf(state as Records)).map(([key, value]) =>
          field(key, formatValue(value), key in $disk, fields[key] ?? 'A variable of your own.'),
        );
      },
      machine({ state }) {
        const { $applied } = state as Records;
        return $applied.length > 0 ? [['applied', $applied.map(formatValue).join(' ')]] : [];
      },
      ...viewModel,
    },
  });
}

/** The lab has no lemmas, and shows the auxiliary properties instead. In a test, those would end the run before its harm. */
export const withoutAuxiliary = ({ auxiliary = [], ...protocol }: Protocol): Protocol => ({
  ...protocol,
  properties: Object.fromEntries(
    Object.entries(protocol.properties).filter(([id]) => !auxiliary.includes(id)),
  ),
});
