/** Four of the five atomic commitment properties of Bernstein, Hadzilacos and Goodman. */
import type { Property } from '../../engine/property.ts';
import { listInWords } from '../../engine/words.ts';
import { propertyOf } from '../kit/judging.ts';
import { participantsOf } from './nodes.ts';
import { type CommitHistory, justDecided } from './history.ts';
import { pastTense } from './state.ts';

const BHG = 'Bernstein, Hadzilacos and Goodman 1987 §7.3';

export const properties: Readonly<Record<string, Property<CommitHistory>>> = {
  AC1: propertyOf(
    'AC1',
    {
      name: 'Agreement',
      cite: `${BHG}, AC1`,
      says: 'All nodes that decide reach the same decision, including those that crash later.',
    },
    (event, _, { decided }) => {
      const now = justDecided(event);
      const other = now && decided.find(({ by, outcome }) => by !== now.by && outcome !== now.outcome);
      return (
        other && {
          says: `${now.by} has ${pastTense(now.outcome)}, and ${other.by} has ${pastTense(other.outcome)}.`,
          nodes: [now.by, other.by],
        }
      );
    },
  ),
  AC2: propertyOf(
    'AC2',
    {
      name: 'Irrevocability',
      cite: `${BHG}, AC2`,
      says: 'A node never reverses its decision, even after a crash.',
    },
    (event, _, { decided }) => {
      const now = justDecided(event);
      const earlier = now && decided.find(({ by, outcome }) => by === now.by && outcome !== now.outcome);
      return (
        earlier && {
          says: `${now.by} had ${pastTense(earlier.outcome)}, and now has ${pastTense(now.outcome)}.`,
          nodes: [now.by],
        }
      );
    },
  ),
  AC3: propertyOf(
    'AC3',
    {
      name: 'Commit validity',
      cite: `${BHG}, AC3`,
      says: 'A node commits only if all participants voted yes.',
    },
    (event, { yes }) => {
      const now = justDecided(event);
      if (now?.outcome !== 'commit') return undefined;
      const missing = participantsOf(event.after)
        .map(({ id }) => id)
        .filter((id) => !yes.includes(id));
      return missing.length === 0
        ? undefined
        : {
            says: `${now.by} has committed, but ${listInWords(missing)} never voted yes.`,
            nodes: [now.by, ...missing],
          };
    },
  ),
  AC4: propertyOf(
    'AC4',
    {
      name: 'Abort validity',
      cite: `${BHG}, AC4`,
      says: 'If all vote yes and there is no crash, message loss or timeout, no node aborts.',
      open: (_, { abortReason }) =>
        abortReason === null
          ? undefined
          : abortReason === 'no'
            ? 'a participant voted no'
            : 'a failure occurred',
    },
    (event, { abortReason }) => {
      const now = justDecided(event);
      return now?.outcome === 'abort' && abortReason === null
        ? { says: `${now.by} has aborted without a failure or a no vote.`, nodes: [now.by] }
        : undefined;
    },
  ),
};
