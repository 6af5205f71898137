/** The standard properties of consensus, and that a decision is final. */
import type { RunEvent } from '../../engine/view-model.ts';
import type { Property } from '../../engine/property.ts';
import { listInWords } from '../../engine/words.ts';
import type { Node, World } from '../../engine/world.ts';
import { type Change, changedNode, type Finding, propertyOf } from '../kit/judging.ts';
import type { ConsensusHistory } from './history.ts';
import { decisionOf, type ProcessState, type Value } from './state.ts';
import { valuesInWords } from './values.ts';

type Process = Node<ProcessState>;

const processesOf = (world: World): readonly Process[] => world.nodes as readonly Process[];

type Judge = (change: Change<Process>, event: RunEvent, is: ConsensusHistory) => Finding | undefined;

/** A property that is checked whenever a process changes. */
const property = (
  id: string,
  name: string,
  cite: string,
  says: string,
  judge: Judge,
  open?: Property<ConsensusHistory>['open'],
): Property<ConsensusHistory> =>
  propertyOf(id, { name, cite, says, ...(open && { open }) }, (event, is) => {
    const change = changedNode(event) as Change<Process> | undefined;
    return change && judge(change, event, is);
  });

/** The value decided in this step, if any. */
const justDecided = ({ was, is }: Change<Process>): Value | undefined =>
  is.state.decisions.length > was.state.decisions.length ? decisionOf(is.state) : undefined;

/** The input of all processes, if it is unanimous. */
export function commonInput(world: World): Value | undefined {
  const [first, ...others] = processesOf(world).map(({ state }) => state.input);
  return first !== null && first !== undefined && others.every((input) => input === first)
    ? first
    : undefined;
}

const agree = property(
  'AGREE',
  'Agreement',
  'uniform agreement: Lynch, Distributed Algorithms',
  'No two processes decide differently, even if one of them later crashes.',
  (change, { after }, { forgotten }) => {
    const decided = justDecided(change);
    if (decided === undefined) return undefined;
    const other = processesOf(after)
      .flatMap(({ id: by, state }) => state.decisions.map((value) => ({ by, value })))
      .concat(forgotten)
      .find(({ by, value }) => by !== change.is.id && value !== decided);
    return (
      other && {
        says: `${change.is.id} decided ${decided}, but ${other.by} decided ${other.value}.`,
        nodes: [other.by, change.is.id],
      }
    );
  },
);

const valid = property(
  'VALID',
  'Validity',
  'validity for crash failures: Lynch, Distributed Algorithms',
  'A decided value was proposed by some process.',
  (change, { after }) => {
    const value = justDecided(change);
    if (value === undefined || processesOf(after).some(({ state }) => state.input === value))
      return undefined;
    return {
      says: `${change.is.id} decided ${value}, which no process proposed.`,
      nodes: [change.is.id],
    };
  },
);

const unanimity = property(
  'UNANIMITY',
  'Unanimity',
  'also called strong unanimity, validity or integrity',
  'If all processes propose the same value, no other value is decided.',
  (_, { after }) => {
    const common = commonInput(after);
    if (common === undefined) return undefined;
    const odd = processesOf(after).find(({ state }) => state.decisions.some((value) => value !== common));
    return (
      odd && {
        says: `Every process proposed ${common}, but ${odd.id} decided ${valuesInWords(odd.state.decisions)}.`,
        nodes: [odd.id],
      }
    );
  },
);

const once = property(
  'ONCE',
  'Integrity',
  'also called irrevocability',
  'A process decides at most once.',
  (change, _, { forgotten }) => {
    const { id } = change.is;
    const decided = justDecided(change);
    const earlier = decisionOf(change.was.state) ?? forgotten.findLast(({ by }) => by === id)?.value;
    return decided === undefined || earlier === undefined
      ? undefined
      : { says: `${id} had decided ${earlier}, and now decides ${decided}.`, nodes: [id] };
  },
);

const term = property(
  'TERM',
  'Termination',
  'liveness: Alpern and Schneider 1985',
  'Every correct process eventually decides. A violation is reported when one halts undecided.',
  ({ is }, _, { crashed }) =>
    is.state.hasHalted && is.state.decisions.length === 0 && !crashed.includes(is.id)
      ? { says: `${is.id} halted without deciding.`, nodes: [is.id] }
      : undefined,
  (world, { crashed }) =>
    processesOf(world).some(({ id, state }) => !crashed.includes(id) && state.decisions.length === 0)
      ? 'not yet'
      : undefined,
);

export const properties: Readonly<Record<string, Property<ConsensusHistory>>> = {
  AGREE: agree,
  VALID: valid,
  UNANIMITY: unanimity,
  ONCE: once,
  TERM: term,
};

/** Describes progress toward termination, without a final period. */
export function progressInWords(world: World): string {
  const undecided = processesOf(world).filter(({ up, state }) => up && state.decisions.length === 0);
  if (undecided.length === 0) return 'every running process has decided';
  const gone = undecided.filter(({ state }) => state.hasHalted).map(({ id }) => id);
  if (gone.length > 0) return `${listInWords(gone)} will never decide`;
  return undecided.length === world.nodes.length
    ? 'no process has decided yet'
    : `${listInWords(undecided.map(({ id }) => id))} ${undecided.length === 1 ? 'has' : 'have'} not decided yet`;
}
