import { describe, expect } from 'vitest';
import { testRandomRuns } from '../../../tools/testing/random-runs.ts';
import {
  CORE_LESSONS,
  labWhatIfs,
  lessonWhatIfs,
  type SampledWhatIf,
} from '../../../tools/testing/what-ifs.ts';
import { act, advance, forkRun, latest, type Run, tick } from '../../simulator/drivers/run.ts';
import { entryAt } from '../../engine/facts.ts';
import { isActive } from '../../engine/node-faults.ts';
import { nodeOf } from '../../engine/world.ts';
import { decidesOnce } from '../lab/workload.ts';
import { protocols } from '../../protocols/index.ts';
import type { Moment } from '../../simulator/timeline/timeline.ts';
import { forecastOf, probesOf } from './analysis/forecast.ts';
import { explainOutcome } from './outcomes/outcome.ts';
import type { Explanation } from './explanation.ts';
import { answerTo, questionsAbout } from './answers/questions.ts';

const SEEDS = { all: Number(process.env.PARLEY_WHAT_IFS ?? 24), quick: 2 };
/** Well beyond what a forecast simulates. */
const LONG = 2500;

function checkWordsAndEvidence(
  { subject, headline, reasons, safety, advice, offer, rule }: Explanation,
  run: Run,
  name: string,
) {
  const text = [
    headline,
    ...reasons,
    safety?.says,
    advice,
    offer?.label,
    rule?.says,
    ...subject.nodes.map(({ label }) => label),
  ]
    .filter(Boolean)
    .join(' ');
  expect.soft(text, name).not.toMatch(/no exceeded assumption|undefined|NaN|\[object| {2}|^ | [.,]/);
  expect.soft(reasons.length, name).toBeGreaterThan(0);
  for (const { message, sent } of subject.messages) {
    expect.soft(sent.index, name).toBeLessThanOrEqual(subject.at);
    expect
      .soft(
        run.branch.moments[sent.index]!.world.inFlight.map(({ id }) => id),
        name,
      )
      .toContain(message.id);
  }
}

const isAbort = ({ fired, world }: Moment) =>
  world.setup.protocol === 'two-phases' &&
  fired.some(({ notes }) => notes.some(({ what }) => what === 'aborted'));

/** Runs on, with a new request if nobody waits, and tells whether those who wait get their results. */
function makesProgress(run: Run, only?: readonly string[]): boolean {
  const { facts, waiting } = run.protocol;
  const waiters = ({ world }: Moment) =>
    (waiting?.(world) ?? []).filter(
      (id) => isActive(nodeOf(world, id)) && !(id in world.byzantine) && (only?.includes(id) ?? true),
    );
  const committed = () =>
    Math.max(
      ...latest(run).world.nodes.map((node) =>
        node.id in latest(run).world.byzantine ? 0 : (facts.log(node)?.committed ?? 0),
      ),
    );
  const before = committed();
  let asked = waiters(latest(run));
  let left = asked;
  for (let n = 0; n < (decidesOnce(run.protocol) ? LONG / 4 : LONG); n++) {
    const isIdle = !tick(run);
    if (asked.length === 0 && (isIdle || n % 50 === 0)) {
      const probe = probesOf(run, latest(run).world).find(({ node }) => only?.includes(node) ?? true);
      if (probe) left = asked = waiters(act(run, probe));
      else if (isIdle) return false;
    } else if (isIdle) return false;
    if (isAbort(latest(run))) {
      if (only) return false;
      asked = [];
      continue;
    }
    left = left.filter((id) => waiters(latest(run)).includes(id));
    if (asked.length === 0 ? committed() > before : only ? left.length < asked.length : left.length === 0)
      return true;
  }
  return false;
}

function check(query: SampledWhatIf) {
  const explained = explainOutcome(query);
  const { outcome, offer } = explained;
  const { run, workload } = query;
  const name = `${query.name} → ${explained.headline}`;
  advance(run, Infinity, outcome.at - query.from, workload);
  expect.soft(latest(run).index, name).toBe(outcome.at);
  checkWordsAndEvidence(explained, run, name);

  const last = outcome.trial ?? outcome.forecast;
  if (outcome.kind === 'violated') {
    expect.soft(latest(outcome.trial?.run ?? run).broken, name).toContainEqual(outcome.violation);
  } else if (outcome.kind === 'stuck') {
    const continued = forkRun(last.run, latest(last.run).index, 1);
    expect
      .soft(
        makesProgress(continued, last.unserved.length > 0 ? last.unserved : undefined),
        `${name} is stuck`,
      )
      .toBe(false);
    if (offer) {
      const repaired = forkRun(run, outcome.at, 1);
      for (const action of offer.actions) act(repaired, action);
      expect.soft(makesProgress(repaired), `${name}: ${offer.label}`).toBe(true);
    }
  }
  const isServing =
    (outcome.kind === 'unchanged' || outcome.kind === 'recovers') && !decidesOnce(run.protocol);
  if (isServing && probesOf(run, latest(run).world).length > 0)
    expect.soft(makesProgress(forkRun(run, outcome.at, 1)), `${name} goes on`).toBe(true);
  if (outcome.kind === 'unchanged' && isServing && latest(run).world.network.loss === 0) {
    const later = forecastOf(run, outcome.at, undefined, 5).events.map(({ kind }) => kind);
    expect
      .soft(
        later.filter((kind) => kind === 'elected' || kind === 'installed'),
        `${name} lasts`,
      )
      .toEqual([]);
  }
  // Only VR keeps its log in memory alone.
  if (run.protocol.id !== 'vr' && latest(last.run).broken.length === 0)
    expect.soft(explained.safety?.holds, name).toBe(true);
  if (explained.safety?.holds) expect.soft(latest(run).broken, name).toEqual([]);

  const { index, world } = latest(run);
  const { id } = world.nodes[index % world.nodes.length]!;
  const log = run.protocol.facts.log(nodeOf(world, id));
  const entries = log && entryAt(log, log.last) ? [`entry.${log.last}.${id}`] : [];
  const events = outcome.forecast.events.filter((event) => event.index <= index).slice(-2);
  for (const question of [
    ...questionsAbout(run, index, id).map((one) => one.id),
    ...entries,
    ...events.map((event) => `event.${event.index}`),
  ])
    checkWordsAndEvidence(answerTo(run, index, question)!, run, `${name}, ${question}`);
}

describe('explanations agree with the run after random crashes, partitions and pauses', () => {
  for (const id of CORE_LESSONS)
    testRandomRuns(`of the lesson ${id}`, SEEDS, ({ first, last }) =>
      lessonWhatIfs(id, last)
        .slice(first - 1)
        .forEach(check),
    );
  for (const id of Object.keys(protocols))
    testRandomRuns(`of the lab of ${id}`, SEEDS, ({ first, last }) =>
      labWhatIfs(id, last)
        .slice(first - 1)
        .forEach(check),
    );
});
