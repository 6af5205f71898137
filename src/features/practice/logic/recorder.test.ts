import { expect, it } from 'vitest';
import type { Body } from '../../../engine/world.ts';
import { raft } from '../../../protocols/raft/raft.ts';
import { Recorder } from './recorder.ts';

const campaign = () => Recorder.start<unknown, Body>(raft, ['S1', 'S2', 'S3']).do('timeout S1');
const routes = ({ world }: Recorder<unknown, Body>) =>
  world.inFlight.map(({ from, to }) => `${from}>${to}`).sort();

it('delivers and drops only what is named, and a fork leaves the original alone', () => {
  const recorder = campaign().deliver('RequestVote', ['S2']).deliver('RequestVote', ['S1']);
  expect(
    [recorder.fork().drop(), recorder.fork().drop(['S1']), recorder.fork().dropFrom('S2'), recorder].map(
      routes,
    ),
  ).toEqual([[], ['S2>S1'], ['S1>S3'], ['S1>S3', 'S2>S1']]);
  expect(() => recorder.do('jump')).toThrow('jump: ');
});

it('files each action once, under the step or paragraph that follows it', () => {
  const { steps } = campaign()
    .step('The start', 'logs')
    .do('crash S2')
    .explain('One.')
    .explain('Two.')
    .step('End', 'logs', true).solution;
  expect(steps).toMatchObject([
    {
      id: 'the-start',
      show: ['network', 'logs'],
      blocks: [
        { lines: [{ text: 'timeout S1' }] },
        { kind: 'prose' },
        { lines: [{ text: 'crash S2' }] },
        { kind: 'prose' },
      ],
    },
    { show: ['logs'], focus: 'logs', blocks: [] },
  ]);
});
