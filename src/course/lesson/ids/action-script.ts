/** A lesson without its text: everything that determines which simulated moment each stop shows. */
import { stopOutlinesOf, setupBlockCount } from '../stops.ts';
import { digest } from './digest.ts';
import type { Block, ChallengeBlock, Lesson, Step } from '../lesson.ts';

/** The kind of a block, followed by its lines. */
export type ActionBlock = readonly [kind: 'do' | 'given', ...lines: string[]];

/** The blocks that contain actions. */
export const actionsIn = (blocks: readonly Block[]): readonly ActionBlock[] =>
  blocks.flatMap((block): ActionBlock[] =>
    block.kind === 'do' || block.kind === 'given'
      ? [[block.kind, ...block.lines.map(({ text }) => text)]]
      : [],
  );

/** The actions that run before a step opens, and those of each of its stops. */
export function actionsOf(step: Step): {
  readonly setup: readonly ActionBlock[];
  readonly stops: readonly (readonly ActionBlock[])[];
} {
  const opening = setupBlockCount(step);
  const skipped = (step.skippedSteps ?? []).flatMap(({ blocks }) => blocks);
  return {
    setup: actionsIn([...skipped, ...step.blocks.slice(0, opening)]),
    stops: stopOutlinesOf(step, 0).map(({ blocks: [from, to] }) =>
      actionsIn(step.blocks.slice(Math.max(from, opening), to)),
    ),
  };
}

/** What decides the effect of a challenge's moves. */
export function challengeScript(challenge: ChallengeBlock): readonly unknown[] {
  const {
    nodes,
    only,
    targets,
    routine,
    rule,
    begin,
    claims,
    never = [],
    forbidden = [],
    sequel = [],
  } = challenge;
  const lines = [begin, claims, never, forbidden, sequel].map((part) => part.map(({ text }) => text));
  return [nodes, only, targets, routine, rule?.switches, rule?.flaws, lines];
}

/** Released hashes leave challenges out, so only one with `Harm:` counts. */
const challengesOf = ({ blocks }: Step): readonly unknown[] =>
  blocks.flatMap((block) => (block.kind === 'challenge' && block.harm ? challengeScript(block) : []));

/** A hash that changes when a stop is added, moved or given other actions, but not when text is reworded. */
export function scriptHash({ protocol, cluster, beside, steps }: Lesson): string {
  const second = beside && [beside.protocol, beside.nodes, beside.options, beside.off];
  const script = steps.map((step) => [step.id, step.stops, actionsOf(step), ...challengesOf(step)]);
  return digest(JSON.stringify([protocol, Object.entries(cluster).sort(), second, script]), 5);
}
