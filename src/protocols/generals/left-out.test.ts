import { describe, expect, it } from 'vitest';
import { checkClaims } from '../../course/lesson/checks/check-claims.ts';
import { readLesson } from '../../course/lesson/read.ts';
import { generals } from './generals.ts';
import { signed } from './signed.ts';

describe.each([
  [generals, 'RETREAT'],
  [signed, 'ATTACK'],
])('$id', (protocol, decision) => {
  async function problemsOf(actions: readonly string[], claims: readonly string[] = ['IC1']) {
    const head = `---\nprotocol: ${protocol.id}\ncluster: { nodes: [C, L1, L2, L3] }\n---\n## A run\n`;
    const parsed = await readLesson(
      [head, '```do', ...actions, '```', '```check', ...claims, '```'].join('\n'),
    );
    const { problems } = parsed.ok ? checkClaims(parsed.lesson, protocol) : parsed;
    return problems.map(({ message }) => message);
  }

  it('runs as three generals do when a lieutenant is left out', async () => {
    const actions = ['leave out L3', 'L2 turns traitor and says RETREAT', 'finish'];
    const claims = ['4 messages were sent', 'L3 has not decided', `the loyal decide ${decision}`];
    expect(await problemsOf(actions, claims)).toEqual([]);
  });

  it('includes the lieutenant again after a reset', async () => {
    const claims = ['9 messages were sent', 'L3 decides ATTACK'];
    expect(await problemsOf(['leave out L3', 'reset', 'finish'], claims)).toEqual([]);
  });

  it.each([
    [['leave out C'], 'only a lieutenant'],
    [['begin', 'leave out L3'], 'only before round 1'],
    [['leave out L3', 'leave out L2'], 'L3 is left out already'],
  ])('refuses %j', async (actions, message) => {
    expect(await problemsOf(actions)).toEqual([expect.stringContaining(message)]);
  });
});
