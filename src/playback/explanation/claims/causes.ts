/** Claims about the rule that is off, or the assumption that a run exceeds. Their moment is the violation. */
import { teachingOf } from '../../../engine/teaching.ts';
import { labelsFor } from '../../../engine/weakenings.ts';
import { listInWords, plural } from '../../../engine/words.ts';
import { blameOf, type FaultKind } from '../actions.ts';
import { blameFor } from '../analysis/blame.ts';
import { type Departure, isBounded } from '../analysis/departures.ts';
import { shownBound } from '../display-text.ts';
import { present, weakeningInWords } from '../phrases.ts';
import { claimKind, type RunContext } from './claim.ts';
import type { Violated } from './safety.ts';
import { pastOf, targetsOf } from '../analysis/guarantees.ts';

const idsOf = (departures: readonly Departure[], kind: Departure['kind']): readonly string[] =>
  departures.flatMap((one) => (one.kind === kind ? one.id : []));

/** The bound of the protocol with all its rules, if the run exceeds it. */
function exceededBound({ protocol, moment, world }: RunContext): string | undefined {
  const bound = shownBound(protocol, { ...moment, world: { ...world, off: [] } });
  return bound?.holds === false ? bound.says : undefined;
}

const faultsInWords = ({ protocol }: RunContext, kind: FaultKind, ids: readonly string[]): string =>
  blameOf(kind).cause(listInWords(ids.toSorted()), ids.length > 1 ? 's' : '', protocol);

/** What the protocol assumes instead of these faults. */
function assumptionOf(context: RunContext, faults: readonly Departure[], liars: number): string | undefined {
  const { protocol, world } = context;
  const { assumes, hasTraitors } = teachingOf(protocol);
  const tolerated = protocol.tolerates?.(world.setup);
  const kind = faults.find((one) => !isBounded(protocol, one))?.kind;
  if (kind === 'lie')
    return tolerated === undefined
      ? (exceededBound(context) ?? 'The protocol assumes that nodes may stop but never lie.')
      : `This cluster tolerates ${tolerated === 0 ? 'no Byzantine replica' : plural(tolerated, 'Byzantine replica')}, and the run has ${liars}.`;
  if (kind) return kind === 'weakening' ? undefined : blameOf(kind).assumption?.(protocol);
  if (idsOf(faults, 'loss').length > 0 && (faults.length === 1 || !exceededBound(context))) return assumes;
  const isSilence = hasTraitors && faults.some((one) => one.kind !== 'lie');
  return present(isSilence && 'A missing message can mislead just like a lie.', exceededBound(context)).join(
    ' ',
  );
}

/** Unless a replay has shown a cause, it only says how the run departs from the protocol. */
export const blamed = claimKind(
  'blamed',
  (context, { violation }: Violated) => {
    const { departures, causes } = blameFor(context, context.index, violation);
    // Without the timeouts that start its elections, a script has no run at all, so they are blamed last.
    const others = (causes ?? departures).filter(({ kind }) => kind !== 'fire' || context.protocol.inRounds);
    const all = others.length > 0 ? others : (causes ?? departures);
    // Faults within the bound only expose a rule that is missing.
    const isExposed = idsOf(all, 'weakening').length > 0 && !exceededBound(context);
    const named = all.filter((one) => !isExposed || !isBounded(context.protocol, one));
    return named.length > 0 && { named, departures, isCause: causes !== undefined };
  },
  ({ named, departures, isCause, hidden }, context) => {
    const { protocol, world } = context;
    const opening = isCause ? 'The cause is' : 'This run has';
    const faults = listInWords(
      [...new Set(named.map(({ kind }) => kind))].flatMap((kind) =>
        kind === 'weakening' ? [] : faultsInWords(context, kind, idsOf(named, kind)),
      ),
    );
    const ids = idsOf(named, 'weakening');
    if (ids.length === 0)
      return present(
        `${opening} ${faults}.`,
        assumptionOf(context, named, idsOf(departures, 'lie').length),
      ).join(' ');
    // A lesson presents the switches under one label as one design.
    const labeled = labelsFor(
      protocol,
      idsOf(departures, 'weakening').filter((id) => hidden.includes(id)),
    ).flatMap((label) => (label.ids.some((id) => ids.includes(id)) ? label.ids : []));
    return `${opening} ${faults && `${faults} in `}${weakeningInWords(protocol, world, [...new Set([...ids, ...labeled])], hidden)}`;
  },
);

export const boundExceeded = claimKind(
  'bound exceeded',
  (context) => exceededBound(context) !== undefined,
  (_, context) => `The run exceeds what the algorithm promises. ${exceededBound(context)}`,
);

export const tooManyCrashes = claimKind(
  'too many crashes',
  (context) =>
    pastOf(context, context.index).some(
      ({ action, index }) =>
        action?.kind === 'crash' &&
        context.protocol.mayCrash?.(context.branch.moments[index - 1]!.world) === false,
    ),
  () =>
    'More replicas have crashed at once than the protocol tolerates, and a crash erases what is only in memory.',
);

export const commanded = claimKind(
  'commanded',
  ({ protocol, moment }) => moment.action?.kind === 'command' && teachingOf(protocol).idle !== undefined,
  () => 'No algorithm made this decision: the process did as it was told.',
);

export const knownFlaw = claimKind(
  'known flaw',
  ({ protocol }, { violation }: Violated) => protocol.unsafe?.includes(violation.property),
  (_, { protocol }) => teachingOf(protocol).whyUnsafe ?? 'The published protocol is known to have this flaw.',
);

/** It is made only where no other cause holds. A protocol may have assumptions that it does not declare. */
export const noRuleOff = claimKind(
  'no rule off',
  (context, { violation }: Violated) =>
    // A state that was set directly may be one that the rules never produce.
    blameFor(context, context.index, violation).departures.length === 0 &&
    targetsOf(pastOf(context, context.index), 'given').length === 0,
  () =>
    'As far as Parley can tell, the protocol should tolerate everything that happens in this run, so its rules are the likely cause.',
);
