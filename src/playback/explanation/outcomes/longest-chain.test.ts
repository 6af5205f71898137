import { expect, it } from 'vitest';
import { falseClaims } from '../../../../tools/testing/claims/verify.ts';
import { testRandomRuns } from '../../../../tools/testing/random-runs.ts';
import { playLines } from '../../../../tools/testing/scenes.ts';
import { bundledLesson, labWhatIfs, lessonWhatIfs } from '../../../../tools/testing/what-ifs.ts';
import { protocolCalled } from '../../../protocols/index.ts';
import { act, latest, type Run, startRun } from '../../../simulator/drivers/run.ts';
import { setupOf } from '../../../simulator/drivers/setup.ts';
import { eventAt } from '../../../simulator/timeline/timeline.ts';
import { narrate } from '../../../views/narration/narration.ts';
import { describePicture } from '../../../views/description/description.ts';
import { details } from '../../../views/panels/inspector/display.ts';
import { legendOf } from '../../../views/panels/legend/display.ts';
import { NO_MARKS } from '../../../views/shared/subject/marks.ts';
import { readLogs } from '../../../views/shared/value/entries.ts';
import { answerTo, questionsAbout } from '../answers/questions.ts';
import type { Explanation } from '../explanation.ts';
import { explainOutcome } from './outcome.ts';

const protocol = (await protocolCalled('nakamoto'))!;

const FINALITY =
  /\b(final\w*|commit\w*|decide\w*|decision|chosen|permanent\w*|for good)\b|\bno\b[^.]* (is|be) lost|nothing (is|can be) lost|can(not| never) (be (lost|undone|replaced)|change)|can change that/i;

const textOf = ({ headline, reasons, safety, advice, offer, rule, subject }: Explanation): string =>
  [
    headline,
    ...reasons,
    safety?.says,
    advice,
    offer?.label,
    rule?.says,
    ...subject.nodes.map(({ label }) => label),
  ].join(' ');

/** The answers to Why?, and the words of the figure, at one moment. */
function wordsAt(run: Run, index: number): readonly string[] {
  const moment = run.branch.moments[index]!;
  const { world } = moment;
  const logs = readLogs({ moment, facts: protocol.facts, viewModel: protocol.viewModel }, NO_MARKS);
  const questions = world.nodes.flatMap(({ id }) => [
    ...questionsAbout(run, index, id).map((question) => question.id),
    `entry.1.${id}`,
  ]);
  return [
    ...[...questions, `event.${index}`].flatMap((id) => answerTo(run, index, id) ?? []).map(textOf),
    ...describePicture({ protocol, moment, marks: NO_MARKS }),
    narrate(protocol, eventAt(run.branch, index)!).happened,
    JSON.stringify(details(world, undefined, protocol, { kind: 'entry', node: 'M1', index: 1 })),
    ...[...logs.logs.keys()]
      .flatMap((id) => [1, 2, 3, 4].flatMap((at) => logs.entriesAt(id, at)))
      .flatMap(({ says, marks }) => [says, ...marks]),
    logs.decided?.word ?? '',
  ];
}

testRandomRuns(
  'what-ifs are true, and never call a block final',
  { all: 16, quick: 3 },
  ({ first, count }) => {
    for (const query of [
      ...lessonWhatIfs('nakamoto', count, first),
      ...labWhatIfs('nakamoto', count, first),
    ]) {
      const explained = explainOutcome(query);
      expect(falseClaims(explained, query), query.name).toEqual([]);
      for (const text of [
        textOf(explained),
        ...wordsAt(explained.outcome.forecast.run, explained.subject.at),
      ])
        expect(text, query.name).not.toMatch(FINALITY);
    }
  },
);

it('nor do the legend, the rules or the labels of the lesson', () => {
  const legend = legendOf(protocol.epoch, {
    logs: true,
    ledger: false,
    chains: protocol.followsLongestChain!,
  });
  const rules = Object.values(protocol.kinds.miner!.rules).map(({ says }) => says);
  const figures = bundledLesson('nakamoto').steps.flatMap(({ blocks }) =>
    blocks.filter(({ kind }) => kind === 'figure'),
  );
  expect(figures.length).toBeGreaterThan(10);
  expect(JSON.stringify([legend, rules, figures])).not.toMatch(FINALITY);
  expect(JSON.stringify(legendOf('term'))).toMatch(FINALITY);
});

it.each([
  [[], 'crash M2', 'The chain keeps growing without M2'],
  [['M1 finds a block'], 'drop Block M1->M2', 'M2 catches up'],
  [
    ['M1 finds a block', 'M4 finds a block', 'settle'],
    'M4 finds a block',
    'M1, M2 and M3 discard blocks of their chain',
  ],
  [[], 'partition M1 M2 | M3 M4', 'Common prefix is violated'],
])('after %j, explains “%s”', (before, action, headline) => {
  const run = startRun(
    protocol,
    setupOf(protocol, { nodes: { miner: 4 }, held: true, network: { latencyMax: 10 } }),
  );
  playLines(run, before);
  const start = latest(run).index;
  playLines(run, [action]);
  const cause = latest(run);
  const from = act(run, { kind: 'hold', held: false }).index;
  expect(explainOutcome({ run, start, from, cause }).headline).toBe(headline);
});
