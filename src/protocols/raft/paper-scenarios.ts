/** Lab scenarios from the figures and examples of the Raft paper and dissertation. */
import type { Scenario } from '../../engine/protocol.ts';

/**
 * Splits a script. Before each election it expires recent leader contact, so that the script also works with
 * leader stickiness.
 */
const lines = (text: string): readonly string[] =>
  text
    .split(';')
    .map((line) => line.trim())
    .flatMap((line) => (line.startsWith('elect ') ? ['end stickiness of every node', line] : [line]));

/** Figure 8 up to (c): an entry of term 2 on a majority, and a leader of term 4. */
const FIGURE_8 = `elect S1; settle; write a to S1; settle; beat S1; crash S1; restart S1; elect S1; drop all;
  write b to S1; replicate S1 -> S2; drop all; crash S1; elect S5 with S3 S4; drop all; write c to S5; drop all;
  crash S5; restart S1; elect S1; elect S1 with S2 S3; drop all; replicate S1 -> S2; replicate S1 -> S3; drop all`;

export const paperScenarios: readonly Scenario[] = [
  {
    id: 'figure-7',
    title: 'Log inconsistencies (Figure 7)',
    says: 'S1 can start an election for term 8. The others hold the paper’s logs (a) to (f).',
    nodes: { server: 7 },
    settled: ['voters'],
    held: true,
    script:
      lines(`elect S1; settle; write a to S1; write b to S1; write c to S1; settle; beat S1; elect S7; drop all;
      write d to S7; write e to S7; write f to S7; drop all; crash S7; restart S7; elect S7; drop all;
      write g to S7; write h to S7; write i to S7; write j to S7; write k to S7; drop all; crash S7; elect S6; drop all;
      write l to S6; replicate S6 -> S1; replicate S6 -> S2; replicate S6 -> S3; replicate S6 -> S4; replicate S6 -> S5; crash S3; write m to S6;
      replicate S6 -> S1; replicate S6 -> S2; replicate S6 -> S4; replicate S6 -> S5; drop all; write n to S6; write o to S6; drop all; crash S6;
      elect S1; drop all; write p to S1; write q to S1; replicate S1 -> S2; replicate S1 -> S4; replicate S1 -> S5; drop all;
      crash S1; restart S1; elect S4;
      drop all; write r to S4; write s to S4; replicate S4 -> S1; replicate S4 -> S2; replicate S4 -> S5; write t to S4; replicate S4 -> S1;
      replicate S4 -> S5; drop all; write u to S4; drop all; crash S4; restart S6; elect S5; drop all; write v to S5;
      write w to S5; drop all; crash S5; restart S3; restart S4; restart S5; restart S7`),
  },
  {
    id: 'figure-8',
    title: 'On a majority, but not committed (Figure 8)',
    says: 'Entry 2 is on S1, S2 and S3, but from an earlier term. Crash S1 and restart S5. Does it survive?',
    nodes: { server: 5 },
    settled: ['voters'],
    held: true,
    script: lines(FIGURE_8),
  },
  {
    id: 'figure-8-three',
    title: 'Figure 8 with three servers',
    says: 'x, from term 1, is on a majority. S2 has a conflicting entry from term 2.',
    nodes: { server: 3 },
    settled: ['voters'],
    held: true,
    script:
      lines(`elect S1; write x to S1; drop all; crash S1; elect S2 with S3; write y to S2; drop all; crash S2;
      restart S1; elect S1 with S3; elect S1 with S3; replicate S1 -> S3; drop all`),
  },
  {
    id: 'old-leader',
    title: 'A stale leader',
    says: 'S1 leads term 1 in a minority partition, and S3 leads term 2. Heal the network.',
    nodes: { server: 5, client: 2 },
    settled: ['voters'],
    held: true,
    script: lines(`elect S1; settle; write a to S1; settle; beat S1; partition S1 S2 C1 | S3 S4 S5 C2;
      write b to S1; settle; elect S3; settle; write c to S3; settle; release timers`),
  },
  {
    id: 'unsent',
    title: 'Crashed before sending',
    says: 'Only S1 has stored b. Whether b survives depends on who is elected.',
    nodes: { server: 3 },
    held: true,
    script: lines('elect S1; settle; write a to S1; settle; beat S1; write b to S1; drop all; crash S1'),
  },
  {
    id: 'unanswered',
    title: 'Crashed before replying',
    says: 'S1 applied C1’s request and crashed before replying. C1 will retry.',
    nodes: { server: 3, client: 1 },
    options: { noop: true },
    settled: ['voters'],
    held: true,
    script:
      lines(`elect S1; settle; ask C1 to write ctr at S1; deliver ClientRequest C1->S1; replicate S1 -> S2; crash S1;
      drop all; elect S2 with S3; replicate S2 -> S3; drop all; release timers`),
  },
  {
    id: 'joint',
    title: 'Joint consensus',
    says: 'The configuration changes from S1, S2 and S3 to S3, S4 and S5, which removes the leader.',
    nodes: { server: 5 },
    options: { voters: 3 },
    held: true,
    script: lines(
      'elect S1; settle; write X=3 to S1; write Y=8 to S1; settle; beat S1; change members to S3 S4 S5 at S1',
    ),
  },
  {
    id: 'one-in-one-out',
    title: 'The single-server change bug',
    says: 'Disable SW-SS3. If S1 adds S5 and S2 removes S1, their majorities can be disjoint.',
    nodes: { server: 5 },
    options: { voters: 4, membership: 'single', catchUp: false },
    held: true,
    script: lines('elect S1; settle'),
  },
  {
    id: 'disturber',
    title: 'A disruptive removed server',
    says: 'S1 does not know that it is being removed. Its election will disrupt the others, unless they use leader stickiness.',
    nodes: { server: 4 },
    options: { membership: 'single' },
    settled: ['voters'],
    held: true,
    script: lines('elect S4; settle; write a to S4; settle; beat S4; remove S1 at S4; drop all'),
  },
  {
    id: 'far-behind',
    title: 'Installing a snapshot',
    says: 'S1 has compacted entries that S3 lacks, so it sends its snapshot in chunks.',
    nodes: { server: 3 },
    options: { chunk: 2 },
    held: true,
    script:
      lines(`elect S1; settle; crash S3; write a=1 to S1; write b=2 to S1; write c=3 to S1; write d=4 to S1;
      write e=5 to S1; settle; snapshot S1; write f=6 to S1; settle; restart S3; heartbeat S1`),
  },
  {
    id: 'stale-read',
    title: 'Reading from a stale leader',
    says: 'x is now 2, but S1 does not know. C2 is about to read x from S1.',
    nodes: { server: 5, client: 2 },
    options: { reads: 'read-index', noop: true },
    held: true,
    script:
      lines(`elect S1; settle; ask C1 to write x=1 at S1; settle; beat S1; partition S1 S2 C2 | S3 S4 S5 C1;
      elect S3; settle; ask C1 to write x=2 at S3; settle; ask C2 to read x at S1`),
  },
];
