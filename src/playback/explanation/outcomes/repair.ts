/** Puts a repair into words, or the reason why there is none. */
import { obstacleAt } from '../../../simulator/checker/quorums/reach.ts';
import type { Action } from '../../../engine/action.ts';
import type { Protocol } from '../../../engine/protocol.ts';
import { listInWords, withVerb } from '../../../engine/words.ts';
import type { NodeId, World } from '../../../engine/world.ts';
import type { Repair } from '../analysis/repair.ts';
import type { Explanation, OfferedMove } from '../explanation.ts';
import { capitalized } from '../phrases.ts';

function remedyInWords(action: Action, targets: string): string {
  switch (action.kind) {
    case 'restart':
    case 'resume':
      return `${action.kind} ${targets}`;
    case 'heal':
      return 'heal the network';
    case 'hold':
      return 'let the timers run';
    case 'clock':
      return `correct the clock of ${targets}`;
    case 'turn':
      return `make ${targets} correct`;
    case 'switch':
      return 'switch the rule back on';
    case 'command':
      return `request ${action.command} at ${targets}`;
    default:
      return 'make the network reliable';
  }
}

const targetsOf = (actions: readonly Action[]): readonly NodeId[] =>
  actions.flatMap((action) => ('node' in action ? (action.node ?? []) : [])).sort();

/** `Restart S1 and S2, and restore all links`. */
const actionsInWords = (actions: readonly Action[]): string =>
  capitalized(
    [...new Map(actions.map((action) => [action.kind, action])).values()]
      .map((action) =>
        remedyInWords(action, listInWords(targetsOf(actions.filter(({ kind }) => kind === action.kind)))),
      )
      .map((remedy, i, { length }) => (i > 0 && i === length - 1 ? `and ${remedy}` : remedy))
      .join(', '),
  );

export const offerOf = (actions: readonly Action[]): OfferedMove => ({
  label: actionsInWords(actions),
  actions,
});

export function repairInWords(
  protocol: Protocol,
  world: World,
  repair: Repair,
): Pick<Explanation, 'offer' | 'advice'> {
  if (repair.kind === 'unknown') return {};
  if (repair.kind === 'found') {
    const { actions, alternatives } = repair;
    return {
      offer: offerOf(actions),
      advice: repair.isUnsafe
        ? 'That restores progress, but this run may then violate safety. Try it to see why.'
        : alternatives.length > 0
          ? `Restarting ${targetsOf(alternatives).join(' or ')} also works.`
          : undefined,
    };
  }
  const absent = 'absent' in repair.blockage ? repair.blockage.absent : [];
  const those = (kind: string): readonly NodeId[] =>
    absent.flatMap(({ node, obstacle }) => (obstacle === kind ? node : []));
  const [recovering, inactive] = [those('recovering'), those('inactive')];
  const hasFaults = world.cuts.some(Boolean) || world.nodes.some(({ id }) => obstacleAt(protocol, world, id));
  const reason =
    recovering.length > 0
      ? `${withVerb(recovering, 'has lost its', 'have lost their')} state. A restarted replica can only recover from a majority that still has it, and no such majority is left.`
      : inactive.length > 0
        ? `A crash erases what a process has sent, so it could contradict itself. That is why this protocol does not let ${listInWords(inactive)} rejoin.${world.cuts.some(Boolean) ? ' Nor does it send again the messages that the partition has lost.' : ''}`
        : `${hasFaults ? 'Even with every fault repaired, the' : 'The'} protocol does not send the missing messages again.`;
  return { advice: `No repair can help. ${reason}` };
}
