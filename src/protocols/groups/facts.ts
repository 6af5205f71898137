/** What the states and events of a process group mean. */
import type { Declarations } from '../../engine/declarations.ts';
import type { KeyEventFinder } from '../../engine/facts.ts';
import { newLogEntries } from './properties.ts';
import type { MemberState } from './state.ts';

export const memberFacts: Declarations<MemberState> = {
  role: ({ view, closed }) => (view.n === 0 ? 'outside' : closed ? 'blocked' : 'member'),
  // The coordinator of a view change leads until that change ends.
  leads: ({ view, next }) => view.n > 0 && view.members.length > 0 && view.by !== '' && next !== null,
  isElecting: ({ view, closed }) => closed || view.n === 0,
  epoch: ({ view }) => view.n,
  log: ({ log }, isUp) => ({
    first: 1,
    last: log.length,
    entry(index) {
      const line = log[index - 1];
      if (!line) return undefined;
      return {
        value: line.isView ? line.view.n : line.text,
        epoch: line.view.n,
        // A crash resets the history to its initial value, which is then no installed view.
        isConfiguration: isUp && line.isView === true,
      };
    },
  }),
};

export const keyEvent: KeyEventFinder = (event) => {
  const began = newLogEntries(event)?.lines.findLast(({ isView, view }) => isView && view.n > 0)?.view;
  return began && { kind: 'installed', epoch: began.n, value: began.members };
};
