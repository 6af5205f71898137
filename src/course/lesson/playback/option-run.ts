/** The what-if run that makes an option of a question true, where the lesson gives one. */
import { act, forkRun, type Run } from '../../../simulator/drivers/run.ts';
import type { Protocol } from '../../../engine/protocol.ts';
import { AFTER, readActions } from '../language/claim-expression.ts';
import type { Option } from '../lesson.ts';
import type { Playback } from './playback.ts';
import type { Question } from '../questions.ts';

/** The actions of an incorrect option's `possible` line, or of a correct option's `after …:` claim. */
export const branchActionsOf = ({ right, claim, possible }: Option): string | undefined =>
  right ? AFTER.exec(claim?.text ?? '')?.[2] : possible?.actions.text;

/** Runs these actions from the moment of the question. `id` is the id of the new line. */
export function optionRun(
  protocol: Protocol,
  { stops: allStops, branch, beside }: Playback,
  { step, block }: Pick<Question, 'step' | 'block'>,
  option: Option,
  id = 1,
): Run | undefined {
  const text = branchActionsOf(option);
  const stops = allStops.filter((stop) => stop.step === step);
  const asked = stops.find(({ asks }) => asks === block);
  if (text === undefined || !asked || beside) return undefined;
  const scripted = forkRun({ protocol, branch }, asked.to, id);
  const sides = [{ run: scripted, since: stops[0]!.from }];
  const actions = readActions(text, sides);
  if (!actions.ok) return undefined;
  actions.play(sides);
  // Links and the presenter view replay only user actions, and a script may deliver messages out of order.
  const run = forkRun({ protocol, branch }, asked.to, id);
  for (const { action, world } of scripted.branch.moments.slice(asked.to + 1))
    act(run, action!, 'user', world.now);
  return run;
}
