/** How a member starts, and the command that makes it suspect others. */
import { note, start } from '../../engine/effect.ts';
import { BIRMAN, onBoot, onCommand, update, withAll } from './context.ts';
import { askToJoin } from './heartbeats.ts';
import { outside } from './install.ts';

export const startupRules = {
  'G.0': onBoot({
    cite: BIRMAN,
    then: (c) => [
      ...(c.self.began
        ? [update(outside({ ...c.self, log: [] })), ...askToJoin(c)]
        : [update({ began: true })]),
      start('beat'),
      start('patience'),
    ],
  }),

  'G.1': onCommand({
    cite: BIRMAN,
    when: ({ command }) => command.startsWith('suspect '),
    then: ({ self, command, peers }) => {
      const named = peers.filter((id) => command.split(' ').includes(id));
      return [
        update({ suspects: withAll(self.suspects, named) }),
        ...named.map((about) => note('suspects', { about })),
      ];
    },
  }),
};
