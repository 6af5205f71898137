/** Says what the user's actions lead to, why, and whether anything was lost. */
import { absenceInWords } from '../../../simulator/checker/quorums/reach-in-words.ts';
import { absentees } from '../../../simulator/checker/quorums/reach.ts';
import { explainStall } from '../../../simulator/checker/timed/explain-stall.ts';
import { latest } from '../../../simulator/drivers/run.ts';
import { teachingOf } from '../../../engine/teaching.ts';
import { withVerb } from '../../../engine/words.ts';
import { decidesOnce } from '../../lab/workload.ts';
import { choiceIn, undecidedIn } from '../analysis/decided.ts';
import { RESTLESS } from '../analysis/forecast.ts';
import { indexOfViolation, type OutcomeQuery, outcomeOf, type RunOutcome } from '../analysis/outcome.ts';
import { isDrawnAsHeartbeat } from '../display-text.ts';
import { outdatedNote, pictureOf } from '../evidence-picture.ts';
import { explainProgress } from './progress/progress.ts';
import { offerOf, repairInWords } from './repair.ts';
import { earlierViolation, safetyOf } from './safety.ts';
import { explainKeyEvent } from '../answers/step.ts';
import { explainStuck, resultInWords } from './stuck.ts';
import { explainViolation } from './violation.ts';
import type { Explanation } from '../explanation.ts';
import { sentences, supposed } from '../phrases.ts';
import { decisionsInWords } from './progress/findings.ts';
import { outnumberedInWords } from './progress/recovery.ts';
import { rerunOffer } from './rerun.ts';

export interface ExplainedOutcome extends Explanation {
  readonly outcome: RunOutcome;
}

type Of<Kind> = Extract<RunOutcome, { kind: Kind }>;

function violated(
  { forecast, trial, at, index, violation, anyway }: Of<'violated'>,
  query: OutcomeQuery,
): Explanation {
  const found = {
    ...explainViolation((trial ?? forecast).run, index, violation, query.hidden),
    safety: undefined,
  };
  if (trial)
    return {
      ...found,
      headline: found.headline.replace(/is violated$/, 'would be violated by the next request'),
      reasons: supposed(trial, found.reasons),
      offer: offerOf([trial.probe!]),
      subject: pictureOf(at, {}),
    };
  const drawn = { ...found, since: index, subject: { ...found.subject, at } };
  if (index >= (query.cause?.index ?? 0)) {
    if (!anyway) return drawn;
    // The last action is not to blame, so the cause is that of the run without it.
    const same = latest(anyway).broken.find(({ property }) => property === violation.property)!;
    const { reasons } = explainViolation(
      anyway,
      indexOfViolation(anyway.branch, latest(anyway).index, same),
      same,
      query.hidden,
    );
    return {
      ...drawn,
      reasons: [found.reasons[0]!, reasons[1]!],
      advice: 'This also happens without your last action.',
    };
  }
  return {
    ...drawn,
    advice: 'The violation came before your last action.',
    offer: decidesOnce(forecast.run.protocol) ? rerunOffer(query) : undefined,
  };
}

function open({ forecast, trial, at, repair, isRestless }: Of<'open'>): Explanation {
  const last = trial ?? forecast;
  const { run, unserved: waiting, isIdle, isLive, from, events } = last;
  const { protocol, branch } = run;
  const { world } = latest(run);
  const rest = {
    kind: 'open',
    subject: pictureOf(at, {}),
    ...(repair.kind === 'found' && repairInWords(protocol, world, repair)),
  } as const;
  if (isRestless) {
    const deposal = explainKeyEvent(run, at)!;
    const losers = events.flatMap(({ kind, subject }) => (kind === 'lost election' ? subject! : []));
    const rivals = [...new Set(losers)].filter(
      (id) => !events.some(({ kind, subject }) => kind === 'elected' && subject === id),
    );
    const cause =
      rivals.length > 0
        ? `${withVerb(rivals, 'hears', 'hear')} from no leader in time and cannot win, but each new attempt raises the ${protocol.epoch} and deposes the leader.`
        : explainStall(
            protocol,
            { waiting, leaders: RESTLESS, isIdle, moments: branch.moments.slice(from) },
            undefined,
          ).stall.why;
    return {
      ...deposal,
      kind: 'open',
      headline: 'One leader after another is deposed',
      reasons: sentences(
        sentences(
          outnumberedInWords(protocol, branch.moments[from]!.world),
          world.network.loss > 0 &&
            `The network loses ${Math.round(100 * world.network.loss)}% of the messages.`,
          cause,
        ).join(' '),
        `Here ${deposal.reasons[0]}`,
        'Requests can succeed only between the elections.',
      ),
    };
  }
  if (!isLive && !isIdle) {
    const leaders = events.filter(({ kind }) => kind === 'elected').length;
    const { what, why, kind } = explainStall(
      protocol,
      { waiting, leaders, isIdle, moments: branch.moments.slice(from) },
      undefined,
    ).stall;
    return {
      ...rest,
      headline: 'No result so far',
      reasons: supposed(last, sentences(what, why, kind === 'bound' && 'It may still succeed later.')),
    };
  }
  const { ids } = world.setup.cluster;
  const undecided = decidesOnce(protocol) ? undecidedIn(protocol, world) : [];
  const witness = undecided[0] ?? ids[0]!;
  const absent = absentees(protocol, world, witness, ids);
  return {
    ...rest,
    headline:
      undecided.length > 0
        ? `${withVerb(undecided, 'has', 'have')} not decided yet`
        : decidesOnce(protocol)
          ? 'Nobody is left to decide'
          : 'Nothing has happened yet',
    reasons: sentences(
      absent.length > 0 && `${absenceInWords(absent, witness)}.`,
      resultInWords(forecast),
      isIdle
        ? ((undecided.length > 0 ? teachingOf(protocol).idle : undefined) ??
            'No message can arrive and no timer is running, so nothing happens until you act.')
        : 'No node has reached a result so far.',
    ),
  };
}

/** The protocol had finished before the last action. */
function tooLate({ forecast: { run }, at }: RunOutcome, query: OutcomeQuery): Explanation {
  const rest = { kind: 'unchanged', offer: rerunOffer(query), subject: pictureOf(at, {}) } as const;
  const earlier = earlierViolation(run, query.hidden);
  if (earlier)
    return {
      ...rest,
      headline: `Nothing changes: ${earlier.headline}`,
      reasons: ['That happened before you acted, and no fault can undo it.', ...earlier.reasons],
      safety: undefined,
    };
  const choice = choiceIn(run);
  const chosen = choice === undefined ? undefined : explainKeyEvent(run, choice);
  if (chosen)
    return {
      ...chosen,
      ...rest,
      headline: `Nothing changes: ${chosen.headline.replace(/ is chosen$/, ' was already chosen')}`,
      reasons: [...chosen.reasons, 'A chosen value is final, so a later fault cannot affect it.'],
      subject: pictureOf(at, { nodes: chosen.subject.nodes, messages: chosen.subject.messages }),
    };
  const decisions = decisionsInWords(run.protocol, latest(run).world, ['had decided', 'had decided']);
  return {
    ...rest,
    headline: 'Nothing changes: the result was already settled',
    reasons: [
      `${decisions ?? 'The last round had ended'} before your last action.`,
      decisions
        ? 'A decision is final, so a later fault cannot affect it.'
        : 'No running node has anything left to do.',
    ],
  };
}

function inWords(outcome: RunOutcome, query: OutcomeQuery): Explanation {
  if (outcome.kind === 'violated') return violated(outcome, query);
  if (outcome.kind === 'stuck') return explainStuck(outcome);
  if (outcome.kind === 'open') return open(outcome);
  return outcome.kind === 'unchanged' && outcome.isLate
    ? tooLate(outcome, query)
    : explainProgress(outcome, query);
}

export function explainOutcome(query: OutcomeQuery): ExplainedOutcome {
  const outcome = outcomeOf(query);
  const words = inWords(outcome, query);
  // A heartbeat's fields are beside the point here.
  const messages = words.subject.messages.map((one) =>
    !decidesOnce(query.run.protocol) && isDrawnAsHeartbeat(query.run.protocol, one)
      ? { ...one, label: 'heartbeat' }
      : one,
  );
  return {
    ...words,
    reasons: sentences(
      ...words.reasons,
      outdatedNote(words.subject, outcome.forecast.run.branch.moments[outcome.at]!.world),
    ),
    subject: { ...words.subject, messages },
    outcome,
    safety: 'safety' in words ? words.safety : safetyOf(outcome, query.hidden),
  };
}
