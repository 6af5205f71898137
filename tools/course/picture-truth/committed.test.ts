/** Runs in which the picture, the properties and the text could easily disagree on what is committed. */
import { expect, it } from 'vitest';
import type { Protocol } from '../../../src/engine/protocol.ts';
import { explainPresent } from '../../../src/playback/explanation/outcomes/present.ts';
import { lastAction, outcomeAt } from '../../../src/playback/explanation/situation.ts';
import { openRun } from '../../../src/playback/lab/open-run.ts';
import { readRoute, type RouteOf } from '../../../src/playback/links/route.ts';
import { multiPaxos } from '../../../src/protocols/multi-paxos/multi-paxos.ts';
import { raft } from '../../../src/protocols/raft/raft.ts';
import { vr } from '../../../src/protocols/vr/vr.ts';
import { advance, latest, type Run, startRun } from '../../../src/simulator/drivers/run.ts';
import { setupOf } from '../../../src/simulator/drivers/setup.ts';
import { logsDisplay } from '../../../src/views/figures/network/logs/display.ts';
import { NO_MARKS } from '../../../src/views/shared/subject/marks.ts';
import { readLogs } from '../../../src/views/shared/value/entries.ts';
import { falseClaims } from '../../testing/claims/verify.ts';
import { playLines } from '../../testing/scenes.ts';

function played(protocol: Protocol, script: string): Run {
  const run = startRun(protocol, setupOf(protocol, { nodes: { server: 3 }, held: true }));
  playLines(run, script.split('; '));
  return run;
}

const opened = (protocol: Protocol, link: string) => openRun(protocol, readRoute(link) as RouteOf<'lab'>);

const marksAt = (run: Run, node: string, index: number) =>
  readLogs({ ...run.protocol, moment: latest(run) }, NO_MARKS).entriesAt(node, index)[0]!.marks;

it('reports the loss of a green entry that no leader knew to be committed', () => {
  const run = played(
    raft,
    'switch off SW-UPTODATE; elect S1; settle; write a to S1; deliver AppendEntries S1->S2; drop all',
  );
  expect([marksAt(run, 'S2', 1), latest(run).broken]).toEqual([['committed'], []]);
  playLines(run, ['crash S1', 'elect S3', 'write b to S3', 'settle']);
  expect(latest(run).broken.map(({ says }) => says)).toEqual(
    expect.arrayContaining([
      'Entry 1, a (term 1), is committed, but S3, leader of term 2, does not have it.',
      'S2 discards a, which is committed at index 1.',
    ]),
  );
  expect(marksAt(run, 'S2', 1)).toContain('violation');
});

it('keeps a lost slot out of the folds of a long log', () => {
  const { run } = opened(
    multiPaxos,
    '#/lab/multi-paxos/three?do=0.0.hold.yes~1.0.switch.PSW-VALUE.off~2.0.fire.S1.election~9.48%2E97218809090555.command.S1.a~11.63%2E638678218238056.drop.S1>S3%232~12.63%2E638678218238056.drop.S2>S1%231~13.63%2E638678218238056.fire.S3.election~20.122%2E33348148036748.command.S3.b~25.157%2E74836040707305.command.S3.c~30.201%2E16546990675852.command.S3.d~35.241%2E86151529708877.command.S3.e~40.277%2E96116060903296.command.S3.f~45.313%2E53927549161017.command.S3.g~50.356%2E2641521911137.command.S3.h~55.391%2E9623169382103.command.S3.i~60.431%2E0302623519674.command.S3.j~65.461%2E7269664183259.command.S3.k~70.495%2E7920823255554.command.S3.l~75.540%2E3035523341969.command.S3.m~80.575%2E6560929846019.command.S3.n~85.608%2E3609216809273.fire.S3.heartbeat&at=88&rev=6',
  );
  advance(run, Infinity, 2);
  const { rows } = logsDisplay({
    ...multiPaxos,
    ...{ moment: latest(run), branch: run.branch, marks: NO_MARKS, quorums: [] },
    size: { width: 700, height: 400 },
  });
  const { slots } = rows.find(({ id }) => id === 'S3')!;
  expect(slots.some(({ stripes }) => stripes)).toBe(true);
  expect(slots[0]).toMatchObject({ index: 1, isEntry: true, isCommitted: false });
});

it('does not draw an operation green because its retry is committed in a later view', () => {
  const { run, start } = opened(
    vr,
    '#/lab/vr/three?do=7.60%2E01688542077318.command.C2.X%3D2~9.71%2E89145159581676.cut.S1>S2.S2>S1.S1>S3.S3>S1.S1>C1.C1>S1.S1>C2.C2>S1~196.1571%2E8914515958168.wait.1571%2E8914515958168~197.1571%2E8914515958168.heal&at=198&rev=6',
  );
  expect([marksAt(run, 'S1', 2), marksAt(run, 'S2', 2).includes('committed')]).toEqual([['conflict'], true]);
  expect(outcomeAt({ run, index: latest(run).index, start }).headline).toContain('its uncommitted X=2');
});

it('explains why a read may miss a green write that has had no reply', () => {
  const { run, start } = opened(
    raft,
    '#/lab/raft/two-clients?o=reads%3Aread-index%2Clease%3A100%2Cnoop%3Atrue&do=0.0.hold.yes~1.0.fire.S1.election~18.67%2E63682947680354.command.C1.X%3D1.S1~29.139%2E9681459888816.pause.S1~30.139%2E9681459888816.cut.S1>S2.S2>S1.S1>S3.S3>S1.S1>S4.S4>S1.S1>S5.S5>S1.S1>C2.C2>S1.C1>S2.S2>C1.C1>S3.S3>C1.C1>S4.S4>C1.C1>S5.S5>C1.C1>C2.C2>C1~31.339%2E9681459888816.wait.339%2E9681459888816~32.339%2E9681459888816.fire.S2.lull~33.339%2E9681459888816.fire.S3.lull~34.339%2E9681459888816.fire.S4.lull~35.339%2E9681459888816.fire.S5.lull~36.339%2E9681459888816.fire.S2.election~52.419%2E05501063074917.command.C2.X%3D2.S2~54.438%2E4916862687096.cut.C2>S2.S2>C2~63.480%2E22566904244013.resume.S1~64.480%2E22566904244013.command.C1.X%3F.S1&at=67&rev=6',
  );
  const reason =
    'X=2 is already committed, but C2 had no reply when C1 began to read. The read overlaps that write, so linearizability allows the older value.';
  const { index: from } = latest(run);
  const outcome = outcomeAt({ run, index: from, start });
  expect(outcome.reasons).toContain(reason);
  expect(falseClaims(outcome, { run, start, from, cause: lastAction(run.branch, start, from) })).toEqual([]);
  advance(run, Infinity, outcome.subject.at - from);
  expect(explainPresent(run, latest(run).index, start).reasons).toContain(reason);
});
