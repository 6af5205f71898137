import { expect, it } from 'vitest';
import { playLines, runOf, scenesOf } from '../../../tools/testing/scenes.ts';
import { latest, type Run, startRun } from '../../simulator/drivers/run.ts';
import { setupOf } from '../../simulator/drivers/setup.ts';
import type { DecidedCell } from '../../engine/view-model.ts';
import type { Protocol } from '../../engine/protocol.ts';
import { NO_MARKS } from '../../views/shared/subject/marks.ts';
import { readLogs } from '../../views/shared/value/entries.ts';
import { pbft } from '../pbft/pbft.ts';
import { tangaroa } from '../tangaroa/tangaroa.ts';
import { type CommitHistory, committedRow } from './committed.ts';

const start = (protocol: Protocol): Run =>
  startRun(protocol, setupOf(protocol, { nodes: { server: 4, client: 1 }, held: true }));
const REQUEST = ['submit X=1 to C1', 'S1 hears ClientRequest from C1'];

function firstCellAfter(run: Run, ...lines: string[]): DecidedCell | undefined {
  playLines(run, lines);
  return committedRow(latest(run).world, latest(run).history).at(1);
}

it('PBFT commits when f + 1 correct replicas are prepared, before any executes', () => {
  const run = start(pbft);
  expect(
    firstCellAfter(run, ...REQUEST, 'every node hear PrePrepare from S1', 'S2 hears Prepare from S3'),
  ).toBeUndefined();
  expect(firstCellAfter(run, 'S3 hears Prepare from S2', '? executed of S3 is 0')?.text).toBe('X=1');
  expect(firstCellAfter(run, 'S3 turns traitor and lies')).toBeUndefined();
  expect(firstCellAfter(run, 'S4 hears Prepare from S2')?.text).toBe('X=1');
});

it('Tangaroa commits when a quorum has acknowledged, before any server executes', () => {
  const run = start(tangaroa);
  playLines(run, [
    'timeout S1',
    'settle',
    'fire election of S2',
    'fire election of S3',
    'settle',
    ...REQUEST,
  ]);
  expect(firstCellAfter(run, 'S2 hears AppendEntries from S1')).toBeUndefined();
  expect(firstCellAfter(run, 'S3 hears AppendEntries from S1', '? executed of S3 is 0')?.text).toBe('X=1');
});

it('does not mark a committed request as a conflict with a Byzantine primary', () => {
  const run = runOf(scenesOf(pbft).find(({ file }) => file.includes('collude'))!);
  const { entriesAt } = readLogs(
    { moment: latest(run), facts: pbft.facts, viewModel: pbft.viewModel },
    NO_MARKS,
  );
  expect(entriesAt('S1', 1)[0]).toMatchObject({ text: 'X=1' });
  expect(entriesAt('S3', 1)).toMatchObject([{ text: 'X=2' }]);
  expect(entriesAt('S3', 1)[0]!.marks).not.toContain('conflict');
});

it('marks a committed request as lost when a new view replaces it', () => {
  const scene = scenesOf(pbft).find(({ off }) => off === 'BSW-CARRY')!;
  expect([false, true].map((isOn) => firstCellAfter(runOf(scene, isOn))?.lost)).toEqual([true, false]);
});

it.each([pbft, tangaroa])('$title executes only committed requests in its safe scenes', (protocol) => {
  for (const scene of scenesOf(protocol)) {
    const run = runOf(scene, true);
    if (latest(run).broken.length > 0) continue;
    for (const { world, history } of run.branch.moments)
      if (world.off.length === 0)
        expect(committedRow(world, history).through, scene.file).toBeGreaterThanOrEqual(
          (history as CommitHistory).requests.length,
        );
  }
});
