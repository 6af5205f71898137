/** The safety properties of PBFT. */
import type { Property } from '../../engine/property.ts';
import { durability } from '../kit/durability.ts';
import { noStaleReads } from '../kit/reads.ts';
import { serviceProperties } from '../kit/service.ts';
import type { PbftHistory } from './history.ts';

/** A forged result may belong to a request that is never executed, so only the clients' history can expose it. */
const withForgedResults = (correctReplies: Property<PbftHistory>): Property<PbftHistory> => ({
  ...correctReplies,
  judge(event, is, was) {
    const found = correctReplies.judge(event, is, was);
    const { impossible } = is.clients;
    if (found || !impossible || impossible === was.clients.impossible) return found;
    const { client, command, response } = impossible;
    return {
      property: 'TOLD',
      says: `${client} accepted ${response}, which cannot be the result of its request ${command}.`,
      nodes: [client],
    };
  },
});

export function propertiesOf(cite: string): Readonly<Record<string, Property<PbftHistory>>> {
  const common = serviceProperties(cite);
  return {
    ...common,
    TOLD: withForgedResults(common.TOLD!),
    READ: noStaleReads('READ', 'Castro & Liskov 1999 §5.1'),
    KEPT: durability(
      'KEPT',
      'Castro & Liskov 1999 §4.5.1',
      'A committed request keeps its sequence number in every later view.',
    ),
  };
}
