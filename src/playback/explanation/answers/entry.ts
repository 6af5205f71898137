/** Explains whether a log entry is committed. The evidence is the logs as they are. */
import { isMetBy } from '../../../engine/quorum.ts';
import { teachingOf } from '../../../engine/teaching.ts';
import type { Scene } from '../claims/claim.ts';
import {
  type Cell,
  committedWith,
  copies,
  copiesAreNotEnough,
  displaced,
  disputed,
  mayBeReplaced,
  mistaken,
  needsOwnEpoch,
  status,
  unaware,
} from '../claims/entries.ts';
import { rationale, weakenedRule } from '../claims/steps.ts';
import { pictureOf } from '../evidence-picture.ts';
import { citedRule, type Outline } from '../explanation.ts';

/** The node must have an entry there, and the protocol must say what is committed. */
export function explainEntry(scene: Scene, cell: Cell): Outline {
  const { commitRule, majorityIsNotEnough } = teachingOf(scene.protocol);
  const headline = status(scene, cell)!;
  const { holders, needs, isCommitted, isOnQuorum } = headline.terms;
  const rule = citedRule(scene.protocol, commitRule);
  const reasons = isCommitted
    ? [
        disputed(scene, cell) ??
          committedWith(scene, cell) ??
          (commitRule !== undefined &&
            (weakenedRule(scene, { ...cell, rule: commitRule }) ??
              (isMetBy(needs, holders) && rationale(scene, { ...cell, rule: commitRule })))),
        unaware(scene, cell),
      ]
    : [
        displaced(scene, cell) ?? needsOwnEpoch(scene, cell) ?? copiesAreNotEnough(scene, cell),
        mistaken(scene, cell) ?? mayBeReplaced(scene, cell),
      ];
  return {
    kind: 'answer',
    headline: [headline],
    reasons: [copies(scene, cell), ...reasons],
    rule: rule && isOnQuorum && majorityIsNotEnough ? { ...rule, step: majorityIsNotEnough[0] } : rule,
    subject: pictureOf(scene.index, { entries: holders.map((node) => ({ node, indexes: [cell.position] })) }),
  };
}
