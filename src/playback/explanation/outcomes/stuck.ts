/** Explains a run that is stuck: the stall, what has been achieved despite it, and the repair. */
import { absenceInWords } from '../../../simulator/checker/quorums/reach-in-words.ts';
import { absentees } from '../../../simulator/checker/quorums/reach.ts';
import { highestEpoch } from '../../../simulator/checker/timed/time-scale.ts';
import { latest } from '../../../simulator/drivers/run.ts';
import { leadersOf } from '../../../engine/facts.ts';
import { isActive } from '../../../engine/node-faults.ts';
import type { Protocol } from '../../../engine/protocol.ts';
import { type NodeId, nodeOf, type World } from '../../../engine/world.ts';
import { decidesOnce } from '../../lab/workload.ts';
import { nodesIn } from '../../../views/shared/subject/marks.ts';
import { keyEventText } from '../../../views/narration/key-event-text.ts';
import { choiceIn } from '../analysis/decided.ts';
import type { Forecast } from '../analysis/forecast.ts';
import type { RunOutcome } from '../analysis/outcome.ts';
import { isDrawn } from '../display-text.ts';
import { pictureOf } from '../evidence-picture.ts';
import { repairInWords } from './repair.ts';
import { stallInWords } from './stall.ts';
import { explainKeyEvent } from '../answers/step.ts';
import type { Explanation } from '../explanation.ts';
import { sentences, supposed } from '../phrases.ts';
import { decisionsInWords, staleLeaderInWords, tellingEvent } from './progress/findings.ts';

/** What a protocol that decides once has achieved. */
export function resultInWords({ run }: Forecast): string | undefined {
  if (!decidesOnce(run.protocol)) return undefined;
  const choice = choiceIn(run);
  if (choice !== undefined)
    return `The value ${explainKeyEvent(run, choice)!.headline}, and that cannot change.`;
  return decisionsInWords(run.protocol, latest(run).world, ['has decided', 'have decided'])?.concat('.');
}

/** The figure shows a second crown. */
function rivalInWords({ facts, epoch: word }: Protocol, world: World, waiter: NodeId): string | undefined {
  const leaders = leadersOf(facts, world).filter(({ id }) => isActive(nodeOf(world, id)));
  const [own, rival] = [leaders.find(({ id }) => id === waiter), leaders.find(({ id }) => id !== waiter)];
  if (!own || !rival) return undefined;
  return rival.epoch > own.epoch
    ? `${rival.id} has taken over in ${word} ${rival.epoch}, which ${waiter} has not heard.`
    : `${rival.id} still believes that it leads ${word} ${rival.epoch}, but it has been replaced.`;
}

/** The nodes that have stopped, but that the stall does not depend on. */
function bystandersInWords(protocol: Protocol, world: World, said: readonly string[]): string | false {
  const { ids } = world.setup.cluster;
  const named = nodesIn(said.join(' '), ids);
  const others = ids.filter(
    (id) => !named.includes(id) && !isActive(nodeOf(world, id)) && isDrawn(protocol, world, id),
  );
  return (
    others.length > 0 && `Besides that, ${absenceInWords(absentees(protocol, world, others[0]!, others))}.`
  );
}

export function explainStuck({
  forecast,
  trial,
  at,
  attempt,
  blockage,
  repair,
}: Extract<RunOutcome, { kind: 'stuck' }>): Explanation {
  const last = trial ?? forecast;
  const { protocol, branch } = last.run;
  const { world, index } = latest(last.run);
  const { label, reasons, headline, rule } = stallInWords(last.run, index, blockage, last.unserved);
  const isGeneral = blockage.kind === 'no quorum' && blockage.isGeneral;
  const isPartial = 'isStranded' in blockage || (blockage.kind === 'no quorum' && !isGeneral);
  const event = isPartial ? tellingEvent(forecast, at) : undefined;
  const isRetrying =
    blockage.kind === 'no quorum' &&
    blockage.isElecting &&
    highestEpoch(protocol, world) > highestEpoch(protocol, branch.moments[forecast.from]!.world);
  const title = trial
    ? headline
        .replace(/ gets no/, '’s next request would get no')
        .replace(/ is blocked$/, ' would be blocked')
    : headline;
  const result = resultInWords(forecast);
  const [stall, ...more] = supposed(last, reasons);
  // The projector shows only the first reason.
  const said = sentences(
    sentences(
      result,
      result && isGeneral && 'The messages for that were sent before the faults.',
      stall,
    ).join(' '),
    ...more,
    !result && event && `Meanwhile, ${keyEventText(protocol, branch, event)}`,
    'isStranded' in blockage
      ? staleLeaderInWords(protocol, world)
      : 'node' in blockage && event?.kind !== 'elected' && rivalInWords(protocol, world, blockage.node),
    isRetrying && `The ${protocol.epoch} number rises whenever an attempt times out.`,
  );
  return {
    kind: 'stuck',
    headline: event?.kind === 'elected' ? `${event.subject} is elected, but ${title}` : title,
    reasons: sentences(...said, bystandersInWords(protocol, world, said)),
    rule,
    ...repairInWords(protocol, world, repair),
    subject: pictureOf(at, {
      messages:
        attempt?.messages ?? (event && explainKeyEvent(forecast.run, event.index))?.subject.messages ?? [],
      nodes:
        'node' in blockage
          ? [{ node: blockage.node, label: trial ? label?.replace(/^waits/, 'would wait') : label }]
          : [],
    }),
  };
}
