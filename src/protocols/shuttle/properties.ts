/** The safety properties of the redundant computers. */
import type { Property } from '../../engine/property.ts';
import type { Node, NodeId, World } from '../../engine/world.ts';
import { type Change, changedNode, type Finding, propertyOf } from '../kit/judging.ts';
import type { FaultHistory } from '../../engine/faulty.ts';
import type { ComputerState } from './state.ts';

export type Computer = Node<ComputerState>;

/** All computers, running or not. */
export const computersOf = (world: World): readonly Computer[] =>
  world.nodes.filter(({ kind }) => kind === 'computer') as readonly Computer[];

type Judge = (
  change: Change<Computer>,
  others: readonly Computer[],
  healthy: (id: NodeId) => boolean,
) => Finding | undefined;

const property = (
  id: string,
  name: string,
  cite: string,
  says: string,
  judge: Judge,
): Property<FaultHistory> =>
  propertyOf(id, { name, cite, says }, (event, { faulty }) => {
    const change = changedNode(event) as Change<Computer> | undefined;
    if (change?.is.kind !== 'computer') return undefined;
    const isHealthy = (node: NodeId): boolean => !faulty.includes(node);
    if (!isHealthy(change.is.id)) return undefined;
    const others = computersOf(event.after).filter((node) => node.id !== change.is.id && isHealthy(node.id));
    return judge(change, others, isHealthy);
  });

/** Another computer that has a different value for the sample just completed. */
const disagreeing = (
  { is, was }: Change<Computer>,
  others: readonly Computer[],
  of: (state: ComputerState, sample: number) => string | undefined,
): Computer | undefined => {
  const last = is.state.inputs.length - 1;
  if (is.state.inputs.length === was.state.inputs.length) return undefined;
  return others.find(({ state }) => {
    const theirs = of(state, last);
    return theirs !== undefined && theirs !== of(is.state, last);
  });
};

export const properties: Readonly<Record<string, Property<FaultHistory>>> = {
  HEALTHY: property(
    'HEALTHY',
    'No false exclusion',
    'NASA DASHlink, System Agreement Failures',
    'Only a computer that has failed is voted out.',
    ({ is, was }, _, healthy) => {
      const victim = is.state.votedOut.find((id) => !was.state.votedOut.includes(id) && healthy(id));
      return victim === undefined
        ? undefined
        : {
            says: `${is.id} votes out ${victim}, although ${victim} has not failed.`,
            nodes: [victim],
          };
    },
  ),
  'SAME-INPUT': property(
    'SAME-INPUT',
    'Input agreement',
    'interactive consistency: Pease, Shostak and Lamport 1980',
    'All correct computers use the same input for each sample.',
    (change, others) => {
      const other = disagreeing(change, others, ({ inputs }, sample) => inputs[sample]);
      return (
        other && {
          says: `${change.is.id} computes with ${change.is.state.inputs.at(-1)}, ${other.id} with ${other.state.inputs[change.is.state.inputs.length - 1]}.`,
          nodes: [change.is.id, other.id],
        }
      );
    },
  ),
  'SAME-STATE': property(
    'SAME-STATE',
    'State agreement',
    'NASA DASHlink, System Agreement Failures',
    'Correct computers that have processed the same samples are in the same state.',
    (change, others) => {
      const other = disagreeing(change, others, ({ state }, sample) =>
        state.length > sample ? state.slice(0, sample + 1) : undefined,
      );
      return (
        other && {
          says: `${change.is.id} is in state ${change.is.state.state}, ${other.id} in ${other.state.state}.`,
          nodes: [change.is.id, other.id],
        }
      );
    },
  ),
};
