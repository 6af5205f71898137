import { expect, it } from 'vitest';
import { protocolCalled } from '../../protocols/index.ts';
import { openLabMoment } from './lab-moment.ts';
import { pack } from '../../playback/links/short-link.ts';

const LINK = '#/lab/raft/three?seed=5&at=12';

it.each([LINK, `https://course.example/parley/${LINK} `, pack(LINK)])(
  'opens %s at its moment',
  async (link) => {
    const { run, index } = await openLabMoment(link, protocolCalled);
    expect([index, run.protocol.id, run.branch.moments[index]!.world.setup.seed]).toEqual([12, 'raft', 5]);
  },
);

it.each([
  ['#/lesson/raft-one-leader', 'not a link to the lab'],
  ['#/lab/rfat/three', 'no protocol "rfat"'],
])('refuses %s', async (link, message) => {
  await expect(openLabMoment(link, protocolCalled)).rejects.toThrow(message);
});
