/** What the lab suggests trying, and when a suggestion has been followed. */
import type { Protocol, Scenario } from '../../engine/protocol.ts';
import { type LabPrompt, teachingOf } from '../../engine/teaching.ts';
import { nodeOf } from '../../engine/world.ts';
import type { Run } from '../../simulator/drivers/run.ts';
import type { RunKeyEvent } from '../../simulator/timeline/key-events.ts';

/** These assume nothing about the protocol. */
const GENERAL: readonly LabPrompt[] = [
  { text: 'Crash a node, and restart it later. What has it forgotten?', steps: ['crash', 'restart'] },
  { text: 'Partition the network. Which side makes progress?', steps: ['cut'] },
  { text: 'Pause, click a message and drop it. Does the protocol recover?', steps: ['drop'] },
];

/** `isCustom`: the cluster or its state differs from the scenario's. */
export function promptsOf(protocol: Protocol, scenario: Scenario, isCustom: boolean): readonly LabPrompt[] {
  if (isCustom) return GENERAL;
  const own = teachingOf(protocol).lab;
  return own?.scenarios.includes(scenario.id) ? own.prompts : [scenario.says, ...GENERAL].filter(Boolean);
}

/** Every step of a prompt that this key event counts as. */
export function stepsAt({ protocol, branch }: Run, { kind, index }: RunKeyEvent): readonly string[] {
  const { action, by } = branch.moments[index]!;
  if (by !== 'user' || !action) return [kind];
  if (!('node' in action) || action.node === undefined) return [kind, action.kind];
  const { world } = branch.moments[index - 1]!;
  const node = nodeOf(world, action.node);
  const role = protocol.facts.node(node, world).leads ? 'leader' : 'follower';
  const names = node.kind === 'client' ? [node.kind] : [node.kind, role];
  return [kind, action.kind, ...names.map((name) => `${action.kind} ${name}`)];
}

/** The lists have an entry for each prompt. */
export interface PromptProgress {
  readonly shown: number;
  readonly isFollowed: readonly boolean[];
  /** How many of its steps have happened since the suggestion on screen appeared. */
  readonly taken: readonly number[];
}

export const NO_PROGRESS: PromptProgress = { shown: 0, isFollowed: [], taken: [] };

/** Once the suggestion on screen has been followed, the next one that has not takes its place. */
export function afterSteps(
  prompts: readonly LabPrompt[],
  before: PromptProgress,
  steps: readonly string[],
): PromptProgress {
  const wanted = prompts.map((prompt) => (typeof prompt === 'string' ? [] : prompt.steps));
  const taken = wanted.map((own, i) => {
    const count = before.taken[i] ?? 0;
    return count + Number(steps.includes(own[count] ?? ''));
  });
  const isWhole = (i: number): boolean => taken[i]! > 0 && taken[i] === wanted[i]!.length;
  const isFollowed = prompts.map((_, i) => before.isFollowed[i] === true || isWhole(i));
  if (!isWhole(before.shown)) return { ...before, isFollowed, taken };
  const later = prompts.map((_, i) => (before.shown + 1 + i) % prompts.length);
  return { shown: later.find((i) => !isFollowed[i]) ?? later[0]!, isFollowed, taken: [] };
}

/** The user asks for another suggestion, even one that has been followed. */
export const skipped = (prompts: readonly LabPrompt[], progress: PromptProgress): PromptProgress => ({
  ...progress,
  shown: (progress.shown + 1) % prompts.length,
  taken: [],
});
