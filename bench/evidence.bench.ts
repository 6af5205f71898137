/** Time to find the evidence of a key event, and what every node waits for, at the end of a long run. */
import { act, advance, latest } from '../src/drivers/run.ts';
import { leadersOf } from '../src/engine/facts.ts';
import { workloadOf } from '../src/lab/workload.ts';
import { openScenario } from '../src/player/scenario.ts';
import { allProtocols } from '../src/protocols/index.ts';
import { explainedEventAt } from '../src/timeline/evidence.ts';
import { waitsAt } from '../src/timeline/waits.ts';
import { cpuSeconds, type Figure, median, report } from './measure.ts';

const MOMENTS = 20_000;
const AFTER_CRASH = 1000;

const protocols = await allProtocols();

const figuresOf = (name: string, times: readonly number[]): readonly Figure[] => [
  { figure: `${name}, median`, ours: median(times), unit: 'ms CPU' },
  {
    figure: `${name}, slowest`,
    ours: Math.max(...times),
    unit: 'ms CPU',
    target: { is: 'at most', number: 100 },
  },
];

const [evidence, waits]: [number[], number[]] = [[], []];
for (const id of ['raft', 'multi-paxos', 'vr', 'pbft']) {
  const protocol = protocols[id]!;
  const { run } = openScenario(protocol, protocol.scenarios[0]!);
  advance(run, Infinity, MOMENTS, workloadOf(protocol));
  const from = latest(run).index - AFTER_CRASH;
  act(run, { kind: 'crash', node: leadersOf(protocol.facts, latest(run).world)[0]!.id });
  act(run, protocol.requests(latest(run).world)[0]!);
  advance(run, Infinity, AFTER_CRASH, workloadOf(protocol));
  for (let index = from; index <= latest(run).index; index++) {
    let isKeyEvent = false;
    const took = cpuSeconds(() => (isKeyEvent = explainedEventAt(protocol, run.branch, index) !== undefined));
    if (isKeyEvent) evidence.push(took * 1000);
    waits.push(cpuSeconds(() => waitsAt(protocol, run.branch, index)) * 1000);
  }
}

report([
  ...figuresOf(`evidence of ${evidence.length} key events`, evidence),
  ...figuresOf('waits of all nodes', waits),
]);
