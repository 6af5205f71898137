/** Writes the recording page's sample: four tests of the built-in Raft, which all pass in spite of two bugs. */
import { writeFileSync } from 'node:fs';
import { advance, act, latest, type Run, startRun } from '../../src/simulator/drivers/run.ts';
import { setupOf } from '../../src/simulator/drivers/setup.ts';
import { linksBetween } from '../../src/engine/action.ts';
import { raft } from '../../src/protocols/raft/raft.ts';
import type { RecordingLine } from '../../src/features/recorder/logic/format.ts';
import { exported } from './export.ts';
import { recordingText } from './text.ts';

const wait = (run: Run, ms: number): unknown => advance(run, latest(run).world.now + ms);
const submit = (run: Run, command: string): unknown => act(run, { kind: 'command', node: 'S1', command });

function test(name: string, play: (run: Run) => void): readonly RecordingLine[] {
  const run = startRun(
    raft,
    setupOf(raft, {
      nodes: { server: 3 },
      network: { latencyMin: 10, latencyMax: 10 },
      timeouts: { S1: [150], S2: [290], S3: [300] },
    }),
  );
  for (const rule of ['SW-TRUNC-ALWAYS', 'SW-VOTE-DISK']) act(run, { kind: 'switch', rule, on: false });
  wait(run, 240);
  play(run);
  wait(run, 150);
  return [...exported(name, run.branch.moments)];
}

const lines = [
  test('TestFirstElection', () => undefined),
  test('TestSlowNetwork', (run) => {
    submit(run, 'X=1');
    const slow = latest(run).world.inFlight.findLast(
      ({ to, body }) => to === 'S2' && JSON.stringify(body).includes('X=1'),
    )!;
    act(run, { kind: 'delay', message: slow.id, by: 150 });
    submit(run, 'Y=2');
    wait(run, 100);
  }),
  test('TestRestart', (run) => {
    act(run, { kind: 'crash', node: 'S3' });
    wait(run, 60);
    act(run, { kind: 'restart', node: 'S3' });
  }),
  test('TestLeaderCutOff', (run) => {
    act(run, { kind: 'cut', links: linksBetween(['S1'], ['S2', 'S3']) });
    submit(run, 'X=1');
    wait(run, 400);
    act(run, { kind: 'heal' });
  }),
];

writeFileSync('src/features/recorder/sample.jsonl', recordingText(lines.flat()));
