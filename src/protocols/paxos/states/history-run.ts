/** Runs the acceptors' histories on the engine, step for step. */
import type { Message } from '../../../engine/world.ts';
import { type NotFound, type Planned, rowsWhere } from '../../kit/states/model.ts';
import type { WitnessRecorder } from '../../kit/states/witness.ts';
import type { PaxosBody } from '../state.ts';
import { acceptorId, acceptorsInWords, rowsOf } from './acceptors.ts';
import type { HistoryStep } from './histories.ts';
import { ballotsOf, type History, quorumIn } from './illegal-step.ts';
import { describeBallot, type PlannedBallot, startBallot } from './moves.ts';

function isRequestOf({ n, value }: HistoryStep, row: number, { to, body }: Message): boolean {
  const request = body as PaxosBody;
  return (
    to === acceptorId(row) && request.type === (value === null ? 'Prepare' : 'Accept') && request.n === n
  );
}

/** Delivers each acceptor's next requests, as far as they have been sent. Says whether all were answered as listed. */
function takeSteps(recorder: WitnessRecorder, remaining: readonly HistoryStep[][]): boolean {
  for (const [row, steps] of remaining.entries())
    for (let [step] = steps; step; [step] = steps) {
      const wanted = step;
      const request = recorder.world.inFlight.find((one) => isRequestOf(wanted, row, one));
      if (!request) break;
      steps.shift();
      if (steps.some((later) => isRequestOf(later, row, request)))
        recorder.perform({ kind: 'duplicate', message: request.id });
      recorder.perform({ kind: 'deliver', message: request.id });
      const { np, na, va } = rowsOf(recorder.world)[row]!;
      const isGranted = np === step.n && (step.value === null || (na === step.n && va === step.value));
      if (isGranted === step.isRefused) return false;
    }
  return true;
}

function playSteps(
  recorder: WitnessRecorder,
  ballot: PlannedBallot,
  remaining: readonly HistoryStep[][],
): boolean {
  const proposer = startBallot(recorder, ballot);
  const before = remaining.map((steps) => steps.filter(({ isRefused }) => isRefused).length);
  if (!takeSteps(recorder, remaining)) return false;
  for (const row of ballot.quorum) {
    const promise = recorder.world.inFlight.find(
      ({ from, body }) => from === acceptorId(row) && body.type === 'Promise',
    );
    if (!promise) return false;
    recorder.perform({ kind: 'deliver', message: promise.id });
  }
  if (!takeSteps(recorder, remaining)) return false;
  // A request that will be refused stays in flight until its receiver has promised a higher ballot.
  for (const message of recorder.world.inFlight)
    if (!remaining.some((steps, row) => steps.some((step) => isRequestOf(step, row, message))))
      recorder.perform({ kind: 'drop', message: message.id });
  const refusing = rowsWhere(
    remaining,
    (steps, row) => steps.filter(({ isRefused }) => isRefused).length < before[row]!,
  );
  const refusals =
    refusing.length > 0 ? ` Earlier requests arrive too late at ${acceptorsInWords(refusing)}.` : '';
  recorder.step(describeBallot(proposer, ballot) + refusals);
  return true;
}

/** Expects complete histories without an illegal step. `unused` is a value that none of them has. */
export function planHistories(
  histories: readonly History[],
  phase1: number,
  unused: string,
): Planned | NotFound {
  const ballots: PlannedBallot[] = [];
  for (const n of ballotsOf(histories)) {
    const value = histories.flat().find((step) => step.n === n && step.value !== null)?.value ?? null;
    const quorum = value === null ? [] : quorumIn(histories, n, value, phase1);
    if (!quorum)
      return {
        kind: 'not found',
        says: `Ballot ${n} needs a vote that is not listed. Give the history of every acceptor.`,
      };
    const granting = (wanted: string | null): readonly number[] =>
      rowsWhere(histories, (history) =>
        history.some((step) => step.n === n && step.value === wanted && !step.isRefused),
      );
    const accepting = value === null ? [] : granting(value);
    ballots.push({ n, value: value ?? unused, prepared: granting(null), quorum, accepting });
  }
  return {
    kind: 'planned',
    script(recorder) {
      const remaining = histories.map((history) => [...history]);
      return (
        ballots.every((ballot) => playSteps(recorder, ballot, remaining)) && remaining.flat().length === 0
      );
    },
  };
}
