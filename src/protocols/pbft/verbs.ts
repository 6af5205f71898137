/** Lesson actions for PBFT. */
import type { VerbSpec } from '../../engine/protocol.ts';
import { verb } from '../kit/phrases.ts';
import { askVerb } from '../kit/replicas.ts';

export const verbs: readonly VerbSpec[] = [
  askVerb,
  verb(
    'run the new view',
    'Needs a NEW-VIEW in flight. Drops the VIEW-CHANGEs that missed it, and delivers all other messages.',
    (driver) => {
      if (!driver.world.inFlight.some(({ body }) => body.type === 'NewView'))
        throw new Error('no NEW-VIEW is in flight');
      driver.dropAll(({ body }) => body.type === 'ViewChange');
      driver.runUntil(({ inFlight }) => inFlight.length === 0);
    },
  ),
];
