/** Says whether anything has been lost in a run whose outcome is not itself a violation. */
import { latest, type Run } from '../../../simulator/drivers/run.ts';
import { keepsLogs, type CommittedLog, entryAt, isSameValue, type LogFacts } from '../../../engine/facts.ts';
import { teachingOf } from '../../../engine/teaching.ts';
import { withVerb } from '../../../engine/words.ts';
import { decidesOnce } from '../../lab/workload.ts';
import { indexOfViolation, type RunOutcome } from '../analysis/outcome.ts';
import { committedText, committedWord } from '../display-text.ts';
import { explainViolation } from './violation.ts';
import type { Explanation } from '../explanation.ts';
import { weakeningInWords } from '../phrases.ts';

/** The most important violation in a run, of the properties that are not `hidden`. */
export function earlierViolation(run: Run, hidden: readonly string[] = []): Explanation | undefined {
  const { broken, index } = latest(run);
  // A protocol lists its guarantees before the invariants of their proofs.
  const ids = Object.keys(run.protocol.properties);
  const [first] = broken
    .filter(({ property }) => !hidden.includes(property))
    .sort((a, b) => ids.indexOf(a.property) - ids.indexOf(b.property));
  const found = first && explainViolation(run, indexOfViolation(run.branch, index, first), first, hidden);
  return found && { ...found, headline: found.headline.replace(/is violated$/, 'was already violated') };
}

/** How many of the latest committed entries are looked for. Any replica that has those has the earlier ones too. */
const LATEST = 20;

/** The position of a committed entry that no log or snapshot has there. */
function missingEntry(decided: CommittedLog, logs: readonly (LogFacts | undefined)[]): number | undefined {
  for (let position = decided.through; position > Math.max(0, decided.through - LATEST); position--) {
    const entry = decided.at(position);
    if (
      entry &&
      !logs.some(
        (log) => log && (position < log.first || isSameValue(entryAt(log, position)?.value, entry.value)),
      )
    )
      return position;
  }
  return undefined;
}

export function safetyOf(
  { kind, forecast }: RunOutcome,
  hidden: readonly string[] | undefined,
): Explanation['safety'] {
  const { protocol } = forecast.run;
  const { facts, commitment } = protocol;
  const moment = latest(forecast.run);
  const { world, history, broken } = moment;
  if (broken.length > 0) {
    const earlier = earlierViolation(forecast.run, hidden);
    // The lesson has yet to reveal the violation.
    if (!earlier && world.off.length > 0)
      return {
        holds: false,
        says: 'This step runs a weakened protocol, so its results can be wrong.',
        because: `The cause is ${weakeningInWords(protocol, world.off, hidden)}`,
      };
    return (
      earlier && {
        holds: false,
        says: `${earlier.headline} before you acted.`,
        because: earlier.reasons[1]!,
      }
    );
  }
  const decided = keepsLogs(facts, world) ? commitment?.log(world, history) : undefined;
  const word = committedWord(protocol, moment);
  const gone = decided && missingEntry(decided, world.nodes.map(facts.log));
  if (gone !== undefined)
    return {
      holds: false,
      says: `${committedText(protocol, moment, gone)} was ${word}, but no replica holds it at that position any more.`,
    };
  const discarders = [
    ...new Set(forecast.events.flatMap((event) => (event.kind === 'deleted' ? event.subject! : []))),
  ];
  const says = decided
    ? `No ${word} entry is lost.${discarders.length > 0 ? ` ${withVerb(discarders, 'discards', 'discard')} entries that conflict with the leader’s log and were never ${word}.` : ''}`
    : decidesOnce(protocol)
      ? 'No two correct nodes disagree.'
      : 'No safety property is violated.';
  const risk = world.off.find((id) => protocol.switches[id]!.breaks.length > 0);
  const prefix =
    kind === 'stuck' && !teachingOf(protocol).stalled ? `Stuck, but safe${risk ? ' so far' : ''}. ` : '';
  return {
    holds: true,
    says: prefix + says,
    ...(risk && {
      because: `This run uses ${weakeningInWords(protocol, [risk], hidden)}`,
    }),
  };
}
