/** A passage that names a procedure which can lose a real cluster's data also names what makes it safe. */
import { describe, expect, it } from 'vitest';
import { lessonCalled } from '../../src/stored/editions/lesson-called.ts';

const SAFEGUARDS: readonly (readonly [risk: string, procedure: RegExp, safeguard: RegExp])[] = [
  [
    'an old member joins a restored cluster',
    /etcdutl snapshot restore/,
    /a new .{0,40}--initial-cluster-token/,
  ],
  ['a wiped server votes as its old peer', /wiped Consul server|Consul treat a wiped/, /Remove the old peer/],
  ['a replacement votes as the dead peer', /Autopilot does this/, /at a new address/],
  ['a restarted survivor gives no snapshot', /Delete nothing/, /before you restart a survivor/i],
  ['the data of a restarted survivor is given up', /snapshot without a quorum/, /member\/snap\/db.*can lack/],
  ['intact disks go through a recovery', /IP address/, /(reachable at|bring back) the(ir)? old/],
  ['a separate cluster is wiped', /clusters never merge/, /back (that )?up/i],
];

describe.each(['raft-operations', 'raft-operations.1.3.0'])('%s', (id) => {
  it.each(SAFEGUARDS)('warns before %s', async (_, procedure, safeguard) => {
    const { steps } = (await lessonCalled(id))!;
    const passages = steps
      .flatMap(({ blocks }) => blocks.map((block) => JSON.stringify(block)))
      .filter((passage) => procedure.test(passage));
    expect(passages).not.toEqual([]);
    for (const passage of passages) expect(passage).toMatch(safeguard);
  });
});
