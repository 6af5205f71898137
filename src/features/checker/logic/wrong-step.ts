/** The cause in a counterexample, and how the command line and the page word it. */
import { monitored } from '../../../simulator/drivers/monitor.ts';
import { latest, type Run } from '../../../simulator/drivers/run.ts';
import type { Counterexample, WrongStepReport } from './search-types.ts';

/** The first step of a run that breaks a lemma. */
export function wrongStepIn(run: Run): WrongStepReport | undefined {
  const wrong = latest(monitored(run)).monitor?.wrong[0];
  if (!wrong) return undefined;
  const { name, says: requires, cite } = run.protocol.lemmas!.all[wrong.lemma]!;
  return { ...wrong, name, requires, cite };
}

/** Whether the run only breaks a lemma, and violates no property. */
export const isSuspect = ({ property, wrongStep }: Counterexample): boolean => property === wrongStep?.lemma;

export const NO_HARM =
  'The search found no harm to the properties that it checked. But the proof no longer applies, so a longer or wider search may find some.';

export const ONLY_AUXILIARY =
  'This property is a step of the proof. The search did not reach a violation of the guarantees that rest on it.';
