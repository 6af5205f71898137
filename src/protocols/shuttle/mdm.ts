/**
 * The MDM, which periodically puts a sample on the bus. It always sends 1, but the signal level can be
 * degraded.
 */
import { send, set, start } from '../../engine/effect.ts';
import type { Context } from '../../engine/rule.ts';
import { bareRulesFor } from '../kit/rule-text.ts';
import { samplesOf } from './signal.ts';
import type { MdmState, ShuttleBody } from './state.ts';

type Self = Context<MdmState, ShuttleBody>;

const { onBoot, onTimer } = bareRulesFor<MdmState, ShuttleBody>();

const INCIDENT = 'NASA DASHlink, System Agreement Failures';

/** The delay before the first sample, as a fraction of the interval. */
const START_DELAY = 0.1;

const hasMore = ({ self, options }: Self, taken: number): boolean =>
  self.next + taken < samplesOf(options).length;

export const mdmRules = {
  'BX.1': onBoot({
    cite: INCIDENT,
    then: (c) => (hasMore(c, 0) ? [start('sample', c.self.next === 0 ? START_DELAY : 1)] : []),
  }),

  'BX.2': onTimer('sample', {
    cite: `${INCIDENT}: a shared bus`,
    then: (c) => {
      const { level } = samplesOf(c.options)[c.self.next]!;
      return [
        ...c.idsOf('computer').map((to) => send(to, { type: 'Signal', sample: c.self.next, level } as const)),
        set<MdmState>({ next: c.self.next + 1 }),
        ...(hasMore(c, 1) ? [start('sample')] : []),
      ];
    },
  }),
};
