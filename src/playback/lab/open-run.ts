/** Builds a run from a URL's scenario, seed, options and user actions. */
import { atOnce, growing, MOST_MOMENTS, type Replay, replaying } from '../../simulator/drivers/replay.ts';
import { latest, type Run } from '../../simulator/drivers/run.ts';
import { splitScenarioActions } from '../../simulator/drivers/scenario-actions.ts';
import type { Protocol, Scenario } from '../../engine/protocol.ts';
import type { Options } from '../../engine/world.ts';
import { messageOf } from '../../engine/words.ts';
import { createPlayer, type Player, type PlayerRules } from '../player/player.ts';
import { openScenario, protocolOptionsOf } from '../player/scenario.ts';
import { readUserActions } from '../../simulator/timeline/user-actions.ts';
import { type OpenSetup, openSetup, readSetup } from './open-setup.ts';

/** The warning for a link that could be replayed only in part. */
export const partialReplayWarning = (why: string): string =>
  `The link could not be played to its end: ${why}.`;

/** Untrusted run parameters from a URL. */
export interface RunParams {
  readonly protocol: string;
  readonly scenario: string;
  readonly seed?: number | undefined;
  readonly options: string;
  readonly userActions: string;
  /** The moment to show; undefined: the end. */
  readonly at?: number | undefined;
  readonly why?: string | undefined;
  readonly rev?: string | undefined;
}

/** A run, replayed as far as possible. */
export interface OpenRun extends OpenSetup {
  readonly scenario: Scenario;
  readonly seed: number;
  readonly options: Options;
  /** The whole script, if the run branches within it. */
  readonly script?: Run | undefined;
  /** Warnings about the URL. */
  readonly warnings: readonly string[];
}

/** Parses options, dropping those that the scenario fixes with a warning for each. */
function choiceFor(
  protocol: Protocol,
  scenario: Scenario,
  text: string,
): { readonly options: Options; readonly warnings: readonly string[] } {
  try {
    const asked = Object.entries(readSetup(protocol, text));
    const usual = protocolOptionsOf(protocol, scenario);
    const isSettled = ([name, value]: (typeof asked)[number]): boolean =>
      scenario.settled?.includes(name) === true && value !== usual[name];
    return {
      options: Object.fromEntries(asked.filter((one) => !isSettled(one))),
      warnings: asked
        .filter(isSettled)
        .map(
          ([name]) =>
            `“${protocol.options[name]!.label}” was not changed, because the scenario “${scenario.title}” depends on it.`,
        ),
    };
  } catch (error) {
    return { options: {}, warnings: [`An option in this link was ignored: ${messageOf(error)}.`] };
  }
}

/** Replays a run incrementally. Invalid parts produce warnings, and the rest still opens. */
export function* opening(protocol: Protocol, params: RunParams): Replay<OpenRun> {
  const warnings: string[] = [];
  if (params.protocol !== protocol.id)
    warnings.push(`This copy of Parley does not know the protocol “${params.protocol.slice(0, 40)}”.`);
  const wanted = protocol.scenarios.find(({ id }) => id === params.scenario);
  if (!wanted && params.scenario !== '')
    warnings.push(`There is no scenario “${params.scenario.slice(0, 40)}”, so the default one is shown.`);
  const scenario = wanted ?? protocol.scenarios[0]!;
  const seed = params.seed ?? scenario.seed ?? 1;
  const choice = choiceFor(protocol, scenario, params.options);
  warnings.push(...choice.warnings);
  let { options } = choice;
  let opened: OpenSetup;
  try {
    opened = openSetup(protocol, scenario, seed, options);
  } catch (error) {
    warnings.push(`The setup in this link is invalid: ${messageOf(error)}. The default setup is shown.`);
    options = {};
    opened = openScenario(protocol, scenario, { seed });
  }
  const { start, origin } = opened;
  const { from, actions } = splitScenarioActions(params.userActions);
  const upTo = (end: number): Run => ({
    protocol,
    branch: {
      id: 0,
      moments: opened.run.branch.moments.slice(0, end + 1),
      forked: undefined,
      ...(end < start && { firstFork: end }),
    },
  });
  const script = from < start ? upTo(Infinity) : undefined;
  const run = upTo(from);
  warnings.push(...originNotices(origin));
  try {
    const warning = yield* replaying(run, readUserActions(latest(run).world.setup.cluster, actions));
    if (warning) warnings.push(partialReplayWarning(warning));
  } catch (error) {
    warnings.push(
      `The actions in this link cannot be read: ${messageOf(error)}. The scenario is shown from its start.`,
    );
  }
  return { run, script, scenario, seed, options, start, origin, warnings };
}

/** A notice if the link's starting state is not the result of a run. */
export const originNotices = (origin: OpenRun['origin']): readonly string[] =>
  origin && origin.kind !== 'reached'
    ? [
        `The starting state was set directly, because ${origin.kind === 'impossible' ? 'no run produces it' : 'no run was found that produces it'}.`,
      ]
    : [];

/** Opens a run without pausing. */
export const openRun = (protocol: Protocol, params: RunParams): OpenRun => atOnce(opening(protocol, params));

/** Opens a player at the requested moment, by default the last. */
export function* openingPlayer(
  protocol: Protocol,
  params: RunParams,
  rules: PlayerRules = {},
): Replay<Omit<OpenRun, 'run'> & { readonly player: Player }> {
  const { run, script, warnings, ...opened } = yield* opening(protocol, params);
  const { at = latest(run).index } = params;
  const stopped = yield* growing(run, Math.min(at, MOST_MOMENTS));
  const warning =
    stopped ?? (at > MOST_MOMENTS ? `a link can show at most ${MOST_MOMENTS} events` : undefined);
  const player = createPlayer(script ?? run, Math.min(at, latest(script ?? run).index), {
    ...rules,
    starts: [opened.start],
  });
  if (script)
    player.adopt(
      { protocol, branch: { ...run.branch, id: 1, forked: { branch: 0, index: run.branch.firstFork! } } },
      at,
    );
  if (params.why) player.store.setState({ why: params.why });
  return {
    ...opened,
    warnings: [...warnings, ...(warning === undefined ? [] : [partialReplayWarning(warning)])],
    player,
  };
}
