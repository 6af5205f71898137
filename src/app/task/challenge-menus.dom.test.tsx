// @vitest-environment dom
/** Along every listed solution, a node's menu has the next move, and nothing that the challenge would refuse. */
import { expect, it, vi } from 'vitest';
import { courseChallenges } from '../../../tools/course/challenges.ts';
import { all, show, text, withCleanPage } from '../../../tools/testing/dom.ts';
import { listedSolutions } from '../../course/lesson/task/task.ts';
import type { Action } from '../../engine/action.ts';
import { nodeOf } from '../../engine/world.ts';
import { NodeMenu } from '../workbench/NodeMenu.tsx';
import { movesAllowedBy, playMove } from '../workbench/task-input.ts';
import { taskPlayerFor } from './task-player.ts';

withCleanPage();

it.each(courseChallenges())('$id can be solved from its menus', async ({ challenge: { weak } }) => {
  for (const solution of listedSolutions(weak)) {
    const player = taskPlayerFor(weak);
    for (const { move } of solution) {
      const { world, index } = player.moment();
      if (weak.isDone(player.run().branch, index)) break;
      if ('node' in move) {
        const act = vi.fn<(action: Action) => void>();
        const props = { player, world, act, node: nodeOf(world, move.node), allows: movesAllowedBy(player) };
        await show(<NodeMenu key={index} {...props} onAsk={undefined} onClose={vi.fn()} state={null} />);
        expect(all('.node-menu button:disabled')).toEqual([]);
        if (move.kind === 'turn')
          expect(text('.node-menu')).toMatch(/Make it (lie|a traitor)|Choose its lies/);
        else {
          for (const button of all('.node-menu > button')) button.click();
          // The menu makes up a command of its own.
          expect(act.mock.calls.flat()).toContainEqual(
            move.kind === 'command' ? expect.objectContaining({ kind: 'command' }) : move,
          );
        }
      }
      expect(playMove(player, move)).toBe(true);
      player.finish();
    }
    player.close();
  }
});
