/** What the lab suggests trying. */
import type { Protocol, Scenario } from '../../engine/protocol.ts';
import { teachingOf } from '../../engine/teaching.ts';

/** These assume nothing about the protocol. */
const GENERAL = [
  'Crash a node, and restart it later. What has it forgotten?',
  'Partition the network. Which side makes progress?',
  'Pause, click a message and drop it. Does the protocol recover?',
];

/** `isCustom`: the cluster or its state differs from the scenario's. */
export function promptsOf(protocol: Protocol, scenario: Scenario, isCustom: boolean): readonly string[] {
  if (isCustom) return GENERAL;
  const own = teachingOf(protocol).lab;
  return own?.scenarios.includes(scenario.id) ? own.prompts : [scenario.says, ...GENERAL].filter(Boolean);
}
