/** The author's sentences about an event, with the names of the reader's own run. */
import type { NodeId } from '../../../engine/world.ts';
import { forkRun, type Run } from '../../../simulator/drivers/run.ts';
import type { Moment } from '../../../simulator/timeline/timeline.ts';
import { readClaim } from '../language/claim-expression.ts';
import type { Sides } from '../language/sides.ts';
import { type Inline, plain, type TaskClaim } from '../lesson.ts';

/** The node that acts at a moment. */
export const actorAt = ({ action, message }: Moment): NodeId | undefined =>
  action && 'node' in action ? action.node : message?.to;

/** What `{node}` and `{sender}` stand for. */
interface RemarkNames {
  readonly node: NodeId | undefined;
  readonly sender?: NodeId | undefined;
}

const withNames = (text: string, { node = '', sender = '' }: RemarkNames): string =>
  text.replaceAll('{node}', node).replaceAll('{sender}', sender);

const namedIn = (text: readonly Inline[], names: RemarkNames): readonly Inline[] =>
  text.map(
    (piece) =>
      ({
        ...piece,
        text: typeof piece.text === 'string' ? withNames(piece.text, names) : namedIn(piece.text, names),
      }) as Inline,
  );

function firstRemark(
  claims: readonly TaskClaim[],
  sides: Sides,
  names: RemarkNames,
): readonly Inline[] | undefined {
  const found = claims.find(({ text }) => {
    const claim = readClaim(withNames(text, names), sides);
    return claim.ok && claim.test(sides, sides) === true;
  });
  return found && namedIn(found.feedback!, names);
}

/** The sentence of the first claim that holds for the events from a moment up to moment `to`. */
export function remarkOn(
  claims: readonly TaskClaim[],
  run: Run,
  moment: Moment,
  to = moment.index,
): readonly Inline[] | undefined {
  const sides = [{ run: forkRun(run, to, 0), since: Math.max(0, moment.index - 1) }];
  return firstRemark(claims, sides, { node: actorAt(moment), sender: moment.message?.from });
}

export interface NodeLabel {
  readonly node: NodeId;
  readonly label: string;
}

/** For each node, the words of the first claim that holds for it at moment `index`. Events count from moment `since`. */
export function nodeLabels(
  claims: readonly TaskClaim[],
  run: Run,
  since: number,
  index: number,
): readonly NodeLabel[] {
  const sides = [{ run: forkRun(run, index, 0), since }];
  return run.branch.moments[index]!.world.setup.cluster.ids.flatMap((node) => {
    const remark = firstRemark(claims, sides, { node });
    return remark ? { node, label: plain(remark) } : [];
  });
}
