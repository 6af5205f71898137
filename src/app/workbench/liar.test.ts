import { expect, it } from 'vitest';
import { adversaryOf } from '../../engine/equivocation.ts';
import { openRun } from '../../playback/lab/open-run.ts';
import { workloadOf } from '../../playback/lab/workload.ts';
import { allProtocols } from '../../protocols/index.ts';
import { act, advance, latest, type Run } from '../../simulator/drivers/run.ts';
import { liarActions, lieIn } from './liar.ts';

const protocols = await allProtocols();
const lab = (id: string) =>
  openRun(protocols[id]!, { protocol: id, scenario: '', options: '', userActions: '' }).run;
function makeLie(run: Run, node: string) {
  for (const action of liarActions(adversaryOf(run.protocol), latest(run).world, node)) act(run, action);
}
const delivered = ({ branch }: Run, from: string, type?: string) =>
  branch.moments.flatMap(({ action, message }) =>
    action?.kind === 'deliver' && message!.from === from && (!type || message!.body.type === type)
      ? [message!.body]
      : [],
  );

it.each(['generals', 'signed'].flatMap((id) => [false, true].map((isLate) => ({ id, isLate }))))(
  'the commander of $id sends two orders (after its messengers have left: $isLate)',
  ({ id, isLate }) => {
    const run = lab(id);
    for (const node of Object.keys(latest(run).world.byzantine)) act(run, { kind: 'turn', node, way: '' });
    if (isLate) while (latest(run).world.inFlight.length === 0) advance(run, Infinity, 1);
    makeLie(run, 'C');
    advance(run, Infinity, 200);
    expect(new Set(delivered(run, 'C').map((body) => JSON.stringify(body))).size).toBe(2);
  },
);

it('a primary gives one sequence number to two requests', () => {
  const run = lab('pbft');
  makeLie(run, 'S1');
  advance(run, Infinity, 400, workloadOf(run.protocol));
  const first = delivered(run, 'S1', 'PrePrepare').filter((body) => 'n' in body && body.n === 1);
  expect(new Set(first.map((body) => JSON.stringify(body))).size).toBe(2);
});

it('a second liar tells the stories of the first, and leaves its audience', () => {
  const run = lab('pbft');
  act(run, { kind: 'turn', node: 'S1', way: 'equivocates to S3 S4' });
  makeLie(run, 'S3');
  expect(latest(run).world.byzantine).toEqual({ S1: 'equivocates to S4', S3: 'equivocates to S4' });
});

it('a lieutenant is offered no lie that needs the loyal commander’s signature', () => {
  const run = lab('signed');
  for (const node of Object.keys(latest(run).world.byzantine)) act(run, { kind: 'turn', node, way: '' });
  act(run, { kind: 'turn', node: 'L1', way: 'honest' });
  const relay = () => latest(run).world.inFlight.find(({ from }) => from === 'L1');
  while (!relay() && advance(run, Infinity, 1));
  const canLie = () => lieIn(adversaryOf(run.protocol), latest(run).world, relay()!, 'EAT') !== undefined;
  expect(canLie()).toBe(false);
  act(run, { kind: 'turn', node: 'C', way: 'honest' });
  expect(canLie()).toBe(true);
});
