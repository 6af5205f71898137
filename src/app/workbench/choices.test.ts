import { describe, expect, it, vi } from 'vitest';
import { courseChallenges } from '../../../tools/course/challenges.ts';
import { isListed } from '../../../tools/testing/listed-moves.ts';
import { createLessonPlayer } from '../../playback/player/lesson-player.ts';
import { allProtocols } from '../../protocols/index.ts';
import { choicesOf } from './choices.ts';
import { playMove } from './task-input.ts';

const protocols = await allProtocols();
const challenges = courseChallenges();

function open({ lesson, stopIndex }: (typeof challenges)[number]) {
  vi.stubGlobal('matchMedia', () => ({ matches: true }));
  const beside = lesson.beside && { protocol: protocols[lesson.beside.protocol]! };
  const lessonPlayer = createLessonPlayer(lesson, protocols[lesson.protocol]!, beside);
  lessonPlayer.go(stopIndex);
  return lessonPlayer.player;
}

describe('the list of moves', () => {
  it.each(challenges)('has a solution of $id, and names no two moves alike', (one) => {
    const player = open(one);
    for (const { move } of one.challenge.weak.solution) {
      const names = choicesOf(player).flatMap(({ choices }) => choices.map(({ name }) => name));
      expect(names).toEqual([...new Set(names)]);
      expect(isListed(player, move), JSON.stringify(move)).toBe(true);
      expect(playMove(player, move)).toBe(true);
      player.finish();
    }
  });

  it('offers no command to a follower, which would only reject it', () => {
    const player = open(challenges.find(({ id }) => id === 'raft-log-repair/append')!);
    const { protocol } = player;
    const { world } = player.moment();
    const followers = world.nodes.filter((node) => protocol.facts.node(node, world).role === 'follower');
    const listed = choicesOf(player).filter(({ node }) => followers.some(({ id }) => id === node));
    const kinds = listed.flatMap(({ choices }) => choices.map(({ actions }) => actions[0]!.kind));
    expect(kinds).toContain('fire');
    expect(kinds).not.toContain('command');
  });
});
