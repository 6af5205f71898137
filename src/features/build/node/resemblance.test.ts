import { readFileSync } from 'node:fs';
import { transformSync } from 'esbuild';
import { expect, it } from 'vitest';
import { paxos } from '../logic/paxos/paxos.ts';
import { raft } from '../logic/raft/raft.ts';
import { withStubs } from '../logic/staged-source.ts';
import { resemblanceOf } from './resemblance.ts';

it.each([raft, paxos])(
  'notices a renamed and reformatted reference of $name, but not the given code',
  (exercise) => {
    const { stages, starter } = exercise;
    for (const [i, { reference }] of stages.entries()) {
      const { code } = transformSync(reference, {
        loader: 'ts',
        minifyIdentifiers: true,
        minifyWhitespace: true,
      });
      expect(resemblanceOf(exercise, code)).toMatch(/^Close to/);
      expect(resemblanceOf(exercise, reference)).toContain(`stage ${i + 1}: 100%`);
    }
    expect(resemblanceOf(exercise, withStubs(starter, stages))).toBeUndefined();
  },
);

it.each(['raft-batches', 'raft-no-op', 'raft-pre-vote', 'paxos-nacks'])('has no note on %s', (design) => {
  const source = readFileSync(`tools/exercises/designs/${design}.ts`, 'utf8');
  expect(resemblanceOf(design.startsWith('raft') ? raft : paxos, source)).toBeUndefined();
});
