/** Lab scenarios for the consensus problem. */
import type { Scenario } from '../../engine/protocol.ts';

const flood = { rule: 'flood', inputs: '10 0 5 7 3' };

export const scenarios: readonly Scenario[] = [
  {
    id: 'five',
    title: 'Five values of X',
    says: 'Three processes propose 10, 0 and 5; two have no input yet. Select a process to make it propose, send, decide or halt.',
    nodes: { process: 5 },
  },
  {
    id: 'same',
    title: 'Equal inputs',
    says: 'Five processes, one opinion. It takes some skill to get this wrong. Try.',
    nodes: { process: 5 },
    options: { inputs: '5 5 5 5 5' },
  },
  {
    id: 'disagree',
    title: 'An irrevocable decision',
    says: 'P1 decided 10 and crashed after reaching only P2, which also decided 10. You decide for the others.',
    nodes: { process: 5 },
    settled: ['inputs', 'rule'],
    options: { inputs: '10 0 5 7 3' },
    held: true,
    script: ['P1 broadcasts', 'P1 decides 10', 'crash P1 after reaching P2', 'settle', 'P2 decides 10'],
  },
  {
    id: 'one-round',
    title: 'One round, one crash',
    says: 'Each process broadcasts its value and decides the highest. P1 crashed after its 10 reached only P2. Finish the round.',
    nodes: { process: 3 },
    settled: ['rule'],
    options: { ...flood, f: 0 },
    held: true,
    script: ['next round', 'crash P1 after reaching P2'],
  },
  {
    id: 'flood',
    title: 'Two rounds, one crash',
    says: 'The same crash, with a second round in which processes relay new values. Finish both rounds.',
    nodes: { process: 3 },
    settled: ['rule'],
    options: flood,
    held: true,
    script: ['next round', 'crash P1 after reaching P2'],
  },
  {
    id: 'chain',
    title: 'A chain of crashes',
    says: 'Twice, the only process that knows 10 crashes after reaching one other. Three rounds tolerate this.',
    nodes: { process: 4 },
    settled: ['rule'],
    options: { ...flood, f: 2 },
    held: true,
    script: ['next round', 'crash P1 after reaching P2', 'next round', 'crash P2 after reaching P3'],
  },
  {
    id: 'late',
    title: 'A late message',
    says: 'No process crashes, but P1’s messages arrive after the others have decided.',
    nodes: { process: 3 },
    settled: ['inputs', 'rule'],
    options: { ...flood, f: 0 },
    script: ['run until round of P1 is 1', 'delay Values P1->P2 by 200ms', 'delay Values P1->P3 by 200ms'],
  },
];
