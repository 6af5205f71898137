/** The PBFT client, which waits for f + 1 matching replies. */
import { quorumClientOf } from '../kit/client-kinds.ts';
import { withText } from '../kit/rule-text.ts';
import { earlyClientRules } from './optimizations.ts';
import { assumedFaults } from './quorums.ts';
import { CL } from './shared-steps.ts';
import { earlyClientText } from './text/optimizations.ts';

const basicClient = quorumClientOf(`${CL} §4.1`, (c) =>
  c.isEnabled('BSW-REPLIES') ? assumedFaults(c, c.idsOf('server').length) + 1 : 1,
);

/** A client that also handles tentative and read-only replies. */
export const client = {
  ...basicClient,
  rules: {
    ...withText(earlyClientRules, earlyClientText),
    ...basicClient.rules,
  },
};
