/** Describes the scope of a search, identically for the command line, JSON and the browser. */
import { listInWords, plural } from '../../../engine/words.ts';
import type { Protocol } from '../../../engine/protocol.ts';
import type { Bounds } from './exhaustive/bounds.ts';
import { type Coverage, FAULT_TYPES, type FaultType, type TimedCoverage } from './coverage.ts';
import { optionsInWords } from './options-in-words.ts';
import { type ExhaustiveCoverage, PROGRESS, type Search, type SearchProgress } from './search-types.ts';
import { fieldsKeptBy, type Unexercised } from './unexercised.ts';

export interface ScopeSection {
  readonly title: string;
  readonly rows: readonly (readonly [label: string, text: string])[];
}

const FAULT_NAMES: Readonly<Record<FaultType, string>> = {
  reordering: 'message delay and reordering',
  loss: 'message loss',
  duplication: 'message duplication',
  partition: 'partitions',
  crash: 'crashes',
  restart: 'restarts',
  byzantine: 'Byzantine behavior',
};

const boundNames = ({ epoch }: Protocol): Readonly<Record<keyof Bounds, string>> => ({
  depth: 'steps',
  epoch,
  flights: 'messages in flight',
  crashes: 'crashes',
  duplicates: 'duplicates',
  losses: 'losses',
  requests: 'new requests',
  adminCommands: 'admin commands',
  lies: 'Byzantine actions',
});

const faultList = (faults: readonly FaultType[]): string =>
  faults.map((fault) => FAULT_NAMES[fault]).join(', ');

function coverageRows(
  protocol: Protocol,
  { clusters, options, faults, randomChoices }: Coverage,
): ScopeSection['rows'] {
  // To the nodes, a partition is a pattern of lost and delayed messages.
  const coversPartitions = faults.includes('loss') && faults.includes('reordering');
  const missing = FAULT_TYPES.filter(
    (fault) => !faults.includes(fault) && !(fault === 'partition' && coversPartitions),
  );
  return [
    [clusters.length === 1 ? 'Cluster' : 'Clusters', clusters.toSorted().join('; ')],
    ['Options', optionsInWords(protocol, options) || 'defaults'],
    ['Faults explored', faultList(faults) || 'none'],
    [
      'Not explored',
      [faultList(missing), randomChoices === 'fixed' && 'other outcomes of random choices']
        .filter(Boolean)
        .join(', '),
    ],
    ['Random choices', randomChoices === 'varied' ? 'varied from run to run' : ''],
  ];
}

/** What must follow the claim that the exhaustive search checked every state. */
export const withChoicesFixed = ({ explored }: Pick<SearchProgress, 'explored'>): string =>
  explored.exhaustive?.randomChoices ? ', but for only one outcome of each random choice' : '';

function lemmasInWords({ lemmas }: Coverage): string {
  if (lemmas === undefined) return '';
  return lemmas > 0
    ? `${lemmas}, checked at every step`
    : 'not checked, because the start has a given state or a fault that the proof excludes';
}

function boundRows(
  protocol: Protocol,
  { bounds, limitedBy, workload, faults, model, startsAfter, pending, hasEpochs }: ExhaustiveCoverage,
): ScopeSection['rows'] {
  const names = boundNames(protocol);
  const relevant = (Object.keys(names) as (keyof Bounds)[]).filter(
    (bound) =>
      (bound !== 'epoch' || hasEpochs) &&
      (bound !== 'lies' || faults.includes('byzantine') || protocol.tolerates) &&
      (bound !== 'adminCommands' || 'adminCommands' in protocol),
  );
  const isBounded = (bound: keyof Bounds): boolean => Number.isFinite(bounds[bound]);
  const adversary =
    model === 'message-set'
      ? 'Byzantine nodes are chosen at the start. They omit any messages, and construct messages from a finite selection.'
      : 'Byzantine nodes choose from a finite selection of behaviors and messages.';
  return [
    [
      'Start',
      startsAfter === 0
        ? 'the initial state'
        : `after ${plural(startsAfter, 'step')}${pending.length > 0 ? `, with ${pending.join(', ')} already waiting for a result` : ''}`,
    ],
    [
      'Bounds',
      relevant
        .filter(isBounded)
        .map((bound) => `${names[bound]} ≤ ${bounds[bound]}`)
        .join(', '),
    ],
    [
      'Unbounded',
      relevant
        .filter((bound) => !isBounded(bound))
        .map((bound) => names[bound])
        .join(', '),
    ],
    ['Runs cut off by', limitedBy.map((bound) => names[bound]).join(', ')],
    ['New commands', workload.join(', ') || 'none'],
    ['Adversary', faults.includes('byzantine') ? adversary : ''],
  ];
}

function timedRows(
  protocol: Protocol,
  { runs, clusters, options, progress, safety }: TimedCoverage,
): ScopeSection['rows'] {
  const lasting = progress?.length ? `, except that some runs kept ${listInWords(progress.toSorted())}` : '';
  return [
    ['Extent', plural(runs, 'run')],
    [clusters.length === 1 ? 'Cluster' : 'Clusters', clusters.toSorted().join('; ')],
    ['Options', optionsInWords(protocol, options) || 'defaults'],
    ['Progress', progress ? `checked after random faults had ended${lasting}` : ''],
    ['Safety', safety ? `checked under ${listInWords(safety.toSorted()) || 'no fault'}` : ''],
  ];
}

/** One section for each kind of search that ran. */
export function scopeOf(
  protocol: Protocol,
  { explored, walks, steps, states, depth, best }: SearchProgress,
): readonly ScopeSection[] {
  const { random, exhaustive, timed } = explored;
  const sections: ScopeSection[] = timed
    ? [{ title: 'Runs with punctual timers', rows: timedRows(protocol, timed) }]
    : [];
  if (random)
    sections.push({
      title: 'Random search',
      rows: [
        [
          'Extent',
          `${plural(walks - (timed?.runs ?? 0), 'run')}${timed ? '' : `, ${plural(steps, 'step')}`}; the bounds do not apply`,
        ],
        ...coverageRows(protocol, random),
        ['Lemmas', lemmasInWords(random)],
      ],
    });
  if (exhaustive) {
    const extent = exhaustive.complete
      ? `complete within the bounds${withChoicesFixed({ explored })}`
      : exhaustive.unconfirmed > 0
        ? 'inconclusive'
        : `stopped after depth ${depth}`;
    // After a violation, the search lowers its bound to one step less than that run has.
    const seeksShorter = exhaustive.model !== 'message-set' && best === exhaustive.bounds.depth + 1;
    sections.push({
      title: 'Exhaustive search',
      rows: [
        ['Goal', seeksShorter ? `a violation in fewer than the ${plural(best, 'step')} already found` : ''],
        ['Extent', `${plural(states, 'state')}, ${extent}`],
        ...coverageRows(protocol, exhaustive),
        ...boundRows(protocol, exhaustive),
      ],
    });
  }
  return sections.map(({ title, rows }) => ({ title, rows: rows.filter(([, text]) => text !== '') }));
}

/** Why no request completed in a search, and what would help. */
function remedyFor(protocol: Protocol, coverage: Coverage | ExhaustiveCoverage, depth: number): string {
  const isExhaustive = 'bounds' in coverage;
  if (isExhaustive && !coverage.complete)
    return `It stopped after depth ${depth}. Allow more time or states, or fewer faults, so that it gets deeper.`;
  if (
    isExhaustive &&
    coverage.limitedBy.length > 0 &&
    (coverage.requested || coverage.limitedBy.includes('depth'))
  )
    return `Runs were cut off by the bound on ${listInWords(coverage.limitedBy.map((bound) => boundNames(protocol)[bound]))}.`;
  if (coverage.requested) return isExhaustive ? 'None can complete within these bounds.' : 'Allow more time.';
  return `None was submitted. Check that the cluster has a client or proposer${isExhaustive ? ', and allow new requests' : ''}.`;
}

function unexercisedWarnings(protocol: Protocol, { switches, properties }: Unexercised): readonly string[] {
  return [
    ...switches.map((id) => {
      const isAboutCrashes = Object.values(protocol.kinds).some((kind) => fieldsKeptBy(kind, id).length > 0);
      const [reason, remedy] = isAboutCrashes
        ? ['no crash lost anything because of it', 'Allow crashes, or search longer.']
        : [
            'no rule consulted it',
            'Its rule may belong to an option that is off, or need other requests or faults.',
          ];
      return `The switch “${protocol.switches[id]?.says.replace(/\.$/, '') ?? id}” was never exercised: it is off, but ${reason}. ${remedy}`;
    }),
    ...properties.map((id) => {
      const { name, appliesWhen } = protocol.properties[id]!;
      return `“${name}” had nothing to judge. It applies when ${appliesWhen!.says}, which never happened.`;
    }),
  ];
}

/** Reasons why finding no violation may mean less than it seems. */
export function warningsOf(
  protocol: Protocol,
  { explored: { random, exhaustive, timed }, depth, unexercised }: SearchProgress,
  { seek, search, partialPartition }: Pick<Search, 'seek' | 'search' | 'partialPartition'>,
): readonly string[] {
  const warnings: string[] = [];
  if (seek.includes(PROGRESS) && !timed?.progress)
    warnings.push(
      `Progress was not checked, because ${protocol.inRounds ? 'this protocol ends after its last round anyway' : 'the protocol does not define `waiting`'}.`,
    );
  if (partialPartition && timed?.progress?.length === 0)
    warnings.push(
      'No partial partition was kept, because no link between servers could be cut without losing the quorum.',
    );
  if (timed && timed.unreported > 0)
    warnings.push(
      `${plural(timed.unreported, 'run')} made no progress with the rule on either. This search reports only stalls that the missing rule causes, so switch it on again to see the others.`,
    );
  if (search === 'exhaustive' && !exhaustive)
    warnings.push(
      'Exhaustive search did not run. It supports neither punctual timers, nor progress, nor a node with a fault of its own.',
    );
  for (const [name, coverage] of [
    ['random', random],
    ['exhaustive', exhaustive],
  ] as const) {
    if (!coverage) continue;
    if (coverage.completed === false)
      warnings.push(
        `No request completed in the ${name} search, so it says little about safety. ${remedyFor(protocol, coverage, depth)}`,
      );
    if (protocol.tolerates && !coverage.faults.includes('byzantine'))
      warnings.push(`No node was Byzantine in the ${name} search.`);
    if (coverage.error !== null)
      warnings.push(`The ${name} search abandoned runs in which a rule threw an error: ${coverage.error}.`);
  }
  if (unexercised && (random ?? exhaustive ?? timed))
    warnings.push(...unexercisedWarnings(protocol, unexercised));
  if (exhaustive && exhaustive.unconfirmed > 0)
    warnings.push(
      `The exhaustive search met ${plural(exhaustive.unconfirmed, 'possible violation')} that the simulator could not reproduce.`,
    );
  if (!protocol.waiting && Object.keys(protocol.sometimes).length === 0)
    warnings.push(
      'The checker cannot tell whether any request completed: the protocol defines neither `waiting` nor `sometimes`.',
    );
  return warnings;
}
