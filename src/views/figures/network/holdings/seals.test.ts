import { expect, it } from 'vitest';
import { playLines } from '../../../../../tools/testing/scenes.ts';
import { pbft } from '../../../../protocols/pbft/pbft.ts';
import { latest, type Run, startRun } from '../../../../simulator/drivers/run.ts';
import { setupOf } from '../../../../simulator/drivers/setup.ts';
import { NO_MARKS } from '../../../shared/subject/marks.ts';
import { quorumsAt } from '../../../shared/subject/quorums-at.ts';
import { networkDisplay } from '../display.ts';
import { holdingsDisplay } from './display.ts';
import { layoutWithSeals } from './seals-layout.ts';
import { sealsOf } from './seals-shape.ts';

const SETUP = setupOf(pbft, { nodes: { server: 4, client: 2 }, held: true });
const LAYOUT = layoutWithSeals(876, 480, SETUP.cluster)!;
const ORDERED = [
  'submit X=1 to C1',
  'S1 receives REQUEST from C1',
  'every node receives PRE-PREPARE from S1',
];
const LIE = ['S1 becomes Byzantine and equivocates to S3 S4 C2', 'submit X=1 to C1', 'submit X=2 to C2'];

function runOf(...lines: readonly string[]): Run {
  const run = startRun(pbft, SETUP);
  playLines(run, lines);
  return run;
}

function ringOf(run: Run, index = latest(run).index, marks = NO_MARKS) {
  const { branch } = run;
  const moment = branch.moments[index]!;
  const quorums = quorumsAt(pbft.viewModel, branch, index);
  const ring = networkDisplay(moment.world, pbft.viewModel, LAYOUT, quorums);
  const { shapes } = holdingsDisplay(
    { ...pbft, moment, branch },
    LAYOUT,
    ring.nodeShapes,
    marks,
    12,
    true,
    sealsOf,
  );
  return { ...ring, quorums, at: (node: string) => shapes.find(({ id }) => id === node) };
}

it('fills a certificate with its signers, which then needs no outline', () => {
  expect(ringOf(runOf(...ORDERED)).at('S2')!.says).toContain('PREPARE: signed by S1 and S2, needs 3');
  const { at, quorums, loops } = ringOf(runOf(...ORDERED, 'S2 receives PREPARE from S4'));
  expect(at('S2')!.says).toContain('PREPARE: signed by S1, S2 and S4, a certificate');
  expect(quorums).toHaveLength(1);
  expect(loops).toEqual([]);
});

it('does not say how many it takes while a question is open', () => {
  const { at } = ringOf(runOf(...ORDERED), undefined, { ...NO_MARKS, hidesHints: true });
  expect(at('S2')!.says).toMatch(/signed by S1 and S2$/);
});

it('shows why the victim of a lying primary gets no certificate', () => {
  expect(ringOf(runOf(...LIE, 'settle')).at('S2')!.says).toMatch(
    /PREPARE: signed by S1 and S2, needs 3, while S[34] and S[34] signed another value/,
  );
});

it('leaves every seal in its slot as more arrive', () => {
  const run = runOf('submit X=1 to C1', 'settle');
  const rows = new Map<string, readonly string[]>();
  for (const { index } of run.branch.moments)
    for (const id of LAYOUT.ring)
      for (const { name, signers } of ringOf(run, index).at(id)?.seals?.certificates ?? []) {
        const before = rows.get(id + name) ?? [];
        expect(signers.slice(0, before.length)).toEqual(before);
        rows.set(id + name, signers);
      }
  expect([...rows.values()].map(({ length }) => length)).toEqual(Array(8).fill(4));
});

it('writes the signer on a vote, but the value where there are two', () => {
  const votesIn = (run: Run) =>
    run.branch.moments.flatMap(({ index }) =>
      ringOf(run, index).flights.filter(({ name }) => name === 'PREPARE'),
    );
  const honest = votesIn(runOf(...ORDERED));
  expect(new Set(honest.map(({ from, wording }) => `${from} ${wording.text}`))).toEqual(
    new Set(['S2 S2', 'S3 S3', 'S4 S4']),
  );
  expect(new Set(votesIn(runOf(...LIE, 'settle')).map(({ wording }) => wording.text))).toEqual(
    new Set(['X=1', 'X=2']),
  );
});
