import { expect, it } from 'vitest';
import { allProtocols } from '../../../protocols/index.ts';
import { suggestedGoalOf } from './suggested-goals.ts';

const protocols = await allProtocols();

it.each(Object.values(protocols))('$id suggests only violations that their rule prevents', (protocol) => {
  const goal = suggestedGoalOf(protocol);
  expect(goal !== undefined).toBe(Object.values(protocol.switches).some(({ breaks }) => breaks.length > 0));
  for (const { rule, property } of goal ? [goal] : [])
    expect(protocol.switches[rule]!.breaks).toContain(property);
});
