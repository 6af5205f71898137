/** `parley explore`: runs the model checker and prints the counterexample. See docs/reference/model-checker.md. */
import { FINER_FAULTS, PROGRESS } from '../../features/checker/logic/search-types.ts';
import { withLemmas } from '../../simulator/drivers/monitor.ts';
import { openRun } from '../../playback/lab/open-run.ts';
import { BUDGETS, DEFAULT_BOUNDS } from '../../features/checker/logic/exhaustive/bounds.ts';
import {
  type Search,
  searching,
  type SearchOutcome,
  type Start,
} from '../../features/checker/logic/search.ts';
import { latest, type Run } from '../../simulator/drivers/run.ts';
import type { Guide, Protocol } from '../../engine/protocol.ts';
import { didYouMean } from '../../engine/spelling.ts';
import { messageOf } from '../../engine/words.ts';
import { indexOf } from '../../engine/world.ts';
import { allProtocols, protocolCalled, protocols } from '../../protocols/index.ts';
import {
  inDigits,
  outcomeAsJson,
  printLemmas,
  printOutcome,
  progressLine,
} from '../../features/checker/node/checker-output.ts';
import {
  type Arguments,
  type Command,
  EXIT,
  InputError,
  onlyPositional,
  UsageError,
} from '../../node/command.ts';
import type { LoadedExercise } from '../../features/build/node/load-exercise.ts';
import { describeError } from '../project/bundle.ts';
import { loadProtocols, type UserProtocol } from '../project/load-protocols.ts';
import { protocolFilesAround } from '../project/sources.ts';
import { guidesFor, requireKnown, searchOf } from '../../features/checker/node/search-request.ts';
import { isScript } from '../../node/files/folders.ts';
import { withLinkedSeed } from '../../stored/links/lab-link.ts';

const USAGE = `PROTOCOL [options]

Searches for a run that violates a safety property, or makes no progress. Exits with 3 if it finds one.
If the protocol has lemmas, it also names the first wrong step, even if no harm comes of it.
  PROTOCOL          a protocol or your file for an exercise (.ts or .js), or an id:
                    ${Object.keys(protocols)
                      .join(', ')
                      .replace(/(.{55,}?,) /g, `$1\n${' '.repeat(20)}`)};
                    or all: every protocol with all rules on, then with each safety switch off
  --scenario ID     the starting scenario; default: small clusters with random options
  --nodes N         the number of servers (or acceptors, processes, participants)
  --clients N       the number of clients
  --options TEXT    protocol options as in a link: preVote:true,repair:own-term
  --off SWITCH      turn a rule off; repeatable
  --at NODE         turn it off at this node only
  --seek PROPERTY   the property to check, or ${PROGRESS}; default: what the switch protects,
                    or all safety properties; repeatable
  --progress        also check that requests complete and a leader settles once faults end
  --partial-partition   the same, while a partial partition lasts
  --punctual        timers expire exactly on time, as leases assume; random search only
  --faults LIST     the same, with these faults too: ${FINER_FAULTS.join(',')}
  --search KIND     random, exhaustive or both (default)
  --seed N          the random seed; default 1
  --seconds S       time limit; default 20
  --states N        limit on distinct states; default 5000000
  --no-guides       do not use the guides written for particular switches
  --unreduced       exhaustive search without reductions, one message per step
  --depth, --epoch, --flights, --${BUDGETS.join(', --')} N
                    bounds of the exhaustive search; defaults: ${Object.entries(DEFAULT_BOUNDS)
                      .map(([name, bound]) => `${name} ${bound}`)
                      .join(', ')}
  --lemmas          list the protocol's lemmas, and do not search
  --strict          exit with 4 for a wrong step that led to no violation; default: 0
  --json            print the result as one JSON object`;

/** Opens runs strictly: what the lab would ignore in a link is an error here. */
function openIn(protocol: Protocol): (start: Start) => Run {
  return (start) => {
    const { run, warnings } = openRun(
      protocol,
      withLinkedSeed(protocol, { protocol: protocol.id, ...start }),
    );
    if (warnings.length > 0) throw new Error(warnings.join(' '));
    return run;
  };
}

function runSearch(
  protocol: Protocol,
  search: Search,
  guides: readonly Guide[],
  showsProgress: boolean,
): SearchOutcome {
  const steps = searching(protocol, search, openIn(protocol), guides);
  let lastSecond = -1;
  let step = steps.next();
  for (; !step.done; step = steps.next()) {
    if (!showsProgress || Math.floor(step.value.seconds) <= lastSecond) continue;
    lastSecond = Math.floor(step.value.seconds);
    console.error(progressLine(step.value));
  }
  return step.value;
}

/** A printed trace shows the nodes' fields, which some view models load on demand. */
const withFields = async (protocol: Protocol): Promise<Protocol> => ({
  ...protocol,
  viewModel: { ...protocol.viewModel, ...(await protocol.viewModel.lazy?.load()) },
});

async function exploreOne(protocol: Protocol, args: Arguments): Promise<number> {
  if (args.has('lemmas')) {
    printLemmas(protocol);
    return EXIT.ok;
  }
  const off = args.all('off');
  requireKnown(protocol, 'switch', off, Object.keys(protocol.switches));
  requireKnown(protocol, 'property', args.all('seek'), [...Object.keys(protocol.properties), PROGRESS]);
  const search = searchOf(protocol, off, args);
  try {
    const { cluster } = latest(openIn(protocol)(search.start)).world.setup;
    if (search.offAt !== undefined) indexOf(cluster, search.offAt);
  } catch (error) {
    throw new UsageError(messageOf(error));
  }
  const { usable, skipped } = await guidesFor(protocol, off, args);
  const outcome = runSearch(protocol, search, usable, !args.has('json'));
  if (args.has('json')) console.log(outcomeAsJson(outcome, search));
  else printOutcome(await withFields(protocol), search, outcome, openIn(protocol), skipped);
  if (outcome.found) return EXIT.violation;
  return outcome.suspect && args.has('strict') ? EXIT.wrongStep : EXIT.ok;
}

/** Searches every built-in protocol with all rules on, and then with each safety switch off. */
async function exploreAll(args: Arguments): Promise<number> {
  let exit: number = EXIT.ok;
  for (const protocol of await Promise.all(Object.values(await allProtocols()).map(withLemmas))) {
    const harmful = Object.keys(protocol.switches).filter((id) => protocol.switches[id]!.breaks.length > 0);
    for (const off of [[], ...harmful.map((one) => [one])]) {
      const search = searchOf(protocol, off, args);
      const outcome = runSearch(protocol, search, (await guidesFor(protocol, off, args)).usable, false);
      const { found, progress } = outcome;
      const isExpected =
        off.length > 0
          ? found?.independent === false
          : !found || protocol.unsafe?.includes(found.property) === true;
      const what = found
        ? `${found.property} in ${found.length} steps with ${found.cluster}${found.shortest ? ' (shortest)' : ''}${found.guide ? ', along a guide' : ''}`
        : `${outcome.suspect ? 'a wrong step, but no violation' : 'nothing'}: ${inDigits(progress.walks)} walks, ${inDigits(progress.states)} states to depth ${progress.depth}`;
      console.log(
        `${isExpected ? '✓' : '✗'} ${protocol.id} ${off[0] ?? 'with all rules on'}: ${what}, ${progress.seconds.toFixed(1)} s`,
      );
      if (outcome.suspect && off.length === 0 && args.has('strict')) exit ||= EXIT.wrongStep;
      if (!found) printOutcome(await withFields(protocol), search, outcome, openIn(protocol), []);
      if (isExpected) continue;
      exit = off.length === 0 ? EXIT.violation : exit || EXIT.failed;
      if (found) printOutcome(await withFields(protocol), search, outcome, openIn(protocol), []);
    }
  }
  return exit;
}

/** The protocol in a file, or the one with this id in the project around the current folder. */
async function userProtocol(name: string): Promise<UserProtocol | LoadedExercise> {
  if (isScript(name)) {
    const [only, other] = await loadProtocols(name);
    if (other) throw new InputError(`${name} exports several protocols; put each in its own file`);
    return only!;
  }
  for (const file of protocolFilesAround('.')) {
    const found = (await loadProtocols(file)).find(({ protocol }) => protocol.id === name);
    if (found) return found;
  }
  const hint = didYouMean(name, Object.keys(protocols)) ?? 'for your own protocol, name its file';
  throw new UsageError(`there is no protocol "${name}" (${hint})`);
}

const typed = (type: Command['options'][string], names: readonly string[]): Command['options'] =>
  Object.fromEntries(names.map((name) => [name, type]));

export const explore: Command = {
  usage: USAGE,
  options: {
    ...typed('string', ['scenario', 'options', 'off', 'at', 'seek', 'search', 'faults']),
    ...typed('number', ['nodes', 'clients', 'seed', 'seconds', 'states', ...Object.keys(DEFAULT_BOUNDS)]),
    ...typed('boolean', [
      'json',
      'strict',
      'lemmas',
      'no-guides',
      'unreduced',
      'progress',
      'partial-partition',
      'punctual',
    ]),
  },
  async run(args) {
    const name = onlyPositional(args, 'protocol');
    if (name === undefined) throw new UsageError('which protocol?');
    if (name === 'all' && args.has('lemmas'))
      throw new UsageError('--lemmas needs one protocol, such as raft');
    if (name === 'all') return exploreAll(args);
    const builtIn = await protocolCalled(name);
    if (builtIn) return exploreOne(await withLemmas(builtIn), args);
    const loaded = await userProtocol(name);
    if ('exercise' in loaded) return exploreOne(loaded.protocol, args);
    const { protocol, bundle, warnings } = loaded;
    for (const warning of warnings) console.error(`warning: ${warning}`);
    return exploreOne(protocol, args).catch((error: unknown) => {
      throw error instanceof InputError ? error : new InputError(describeError(bundle, error));
    });
  },
};
