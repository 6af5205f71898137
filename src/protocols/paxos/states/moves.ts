/** A ballot as a step of a recorded run. */
import type { NodeId } from '../../../engine/world.ts';
import type { WitnessRecorder } from '../../kit/states/witness.ts';
import { idsIn, ownerOf, proposersOf } from '../roles.ts';
import { acceptorId, acceptorsInWords } from './acceptors.ts';

/** Acceptors are row numbers. */
export interface PlannedBallot {
  readonly n: number;
  readonly value: string;
  /** The acceptors that receive Prepare, and those whose Promise arrives. */
  readonly prepared: readonly number[];
  readonly quorum: readonly number[];
  /** The acceptors that receive Accept. */
  readonly accepting: readonly number[];
}

/** Returns the ballot's proposer. */
export function startBallot(recorder: WitnessRecorder, { n, value }: PlannedBallot): NodeId {
  const node = ownerOf(recorder.world.setup.options, proposersOf(idsIn(recorder.world)), n)!;
  recorder.perform({ kind: 'command', node, command: `propose ${value} at ${n}` });
  return node;
}

export function describeBallot(
  node: NodeId,
  { n, value, prepared, quorum, accepting }: PlannedBallot,
): string {
  if (quorum.length === 0)
    return `${node} prepares ballot ${n}${prepared.length > 0 ? ` at ${acceptorsInWords(prepared)}` : ''}, but receives no promise.`;
  return `${node} proposes ${value} in ballot ${n} with promises from ${acceptorsInWords(quorum)}. Its Accept ${accepting.length > 0 ? `reaches ${acceptorsInWords(accepting)}` : 'is delayed'}.`;
}

export function playBallot(recorder: WitnessRecorder, ballot: PlannedBallot): void {
  const { prepared, quorum, accepting } = ballot;
  const among = (rows: readonly number[], id: string): boolean => rows.map(acceptorId).includes(id);
  const node = startBallot(recorder, ballot);
  recorder.exchange(({ from, to, body: { type } }) => {
    if (type === 'Prepare') return among(prepared, to);
    if (type === 'Promise') return among(quorum, from);
    return type !== 'Accept' || among(accepting, to);
  });
  recorder.step(describeBallot(node, ballot));
}
