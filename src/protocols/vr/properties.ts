/** The safety properties of Viewstamped Replication, and the situations that a search should reach. */
import type { Property, Sometimes } from '../../engine/property.ts';
import type { World } from '../../engine/world.ts';
import { durability, newLoss } from '../kit/durability.ts';
import { propertyOf, serversOf } from '../kit/judging.ts';
import { noStaleReads } from '../kit/reads.ts';
import { serviceProperties } from '../kit/service.ts';
import type { VrHistory } from './history.ts';
import { VR } from './shared-steps.ts';
import type { ReplicaState } from './state.ts';

export const properties: Readonly<Record<string, Property<VrHistory>>> = {
  ...serviceProperties(VR),
  LATEST: noStaleReads('LATEST', `${VR} §6`),
  KEPT: {
    appliesWhen: {
      says: 'a view starts after an operation has been committed',
      test: ({ fired }, _is, { committed }) =>
        committed.length > 0 && fired.some(({ notes }) => notes.some(({ what }) => what === 'leads')),
    },
    ...propertyOf<VrHistory>(
      'KEPT',
      {
        name: 'Durability',
        cite: `${VR} §8.1`,
        says: 'A new view starts with every operation that was committed in an earlier view.',
      },
      (event, is, was) => newLoss(event, is.omissions, was.omissions),
    ),
  },
  HELD: {
    ...durability<VrHistory>(
      'HELD',
      `${VR} §8.2`,
      'Some replica holds each committed operation, and no replica replaces it in the view of its commitment or a later one.',
    ),
    name: 'No lost operations',
  },
};

const someReplica =
  (test: (state: ReplicaState) => boolean) =>
  (world: World): boolean =>
    serversOf(world).some(({ up, state }) => up && test(state as ReplicaState));

export const sometimes: Readonly<Record<string, Sometimes>> = {
  executed: { says: 'an operation is executed', test: someReplica(({ executed }) => executed > 0) },
  viewChange: { says: 'a view change completes', test: someReplica(({ lastNormal }) => lastNormal > 0) },
  carried: {
    says: 'an operation survives a view change',
    test: someReplica(({ log, lastNormal }) => (log.at(1)?.view ?? lastNormal) < lastNormal),
  },
  recovered: {
    says: 'a replica recovers after a crash',
    test: someReplica(({ nonce, status }) => nonce > 1 && status === 'normal'),
  },
};
