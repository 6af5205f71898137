/** Runs in which a count at one node, or a stock sentence, would say something false. */
import { expect, it } from 'vitest';
import { playLines } from '../../../tools/testing/scenes.ts';
import { linkedWhatIf } from '../../../tools/testing/what-ifs.ts';
import { correctionNotice } from '../../stored/links/corrections.ts';
import { raft } from '../../protocols/raft/raft.ts';
import { monitored, withLemmas } from '../../simulator/drivers/monitor.ts';
import { act, advance, latest, startRun } from '../../simulator/drivers/run.ts';
import { setupOf } from '../../simulator/drivers/setup.ts';
import { explainOutcome } from './outcomes/outcome.ts';

it.each([
  [
    'two traitors, and a switch that changes nothing',
    'generals/loyal?do=0.0.switch.GSW-SENDER.off~1.0.turn.L1.says%20RETREAT~2.0.turn.L2.says%20RETREAT',
    /The cause is the traitors L1 and L2\. 4 generals tolerate 1 traitor; there are 2\.$/,
  ],
  [
    'a traitor that becomes loyal, and decides as it would have anyway',
    'generals/lieutenant?do=1.0.turn.L3.',
    /^L1, L2 and L3 decide ATTACK, with or without your change\./,
  ],
  [
    'an early timer',
    'generals/loyal?do=0.0.fire.L1.round',
    /The cause is the early timeout of L1\. Synchronous rounds assume[^.]*\.$/,
  ],
  [
    'a miner that equivocates',
    'nakamoto/four?do=1.0.turn.M4.equivocates%20to%20M1%20M3',
    /^The chain keeps growing\. If the run went on, the longest chain would gain \d+ blocks[^.]*\.$/,
  ],
  [
    'a miner that equivocates beside an attacker',
    'nakamoto/double-spend?seed=8&workload=off&do=110.20901%2E063379083604.cut.M4>M3~144.29042%2E215683331477.turn.M3.equivocates%20to%20M1%20M4',
    /^The chain keeps growing\. If the run went on, the longest chain would gain \d+ blocks[^.]*\.$/,
  ],
  [
    'one cut between miners',
    'nakamoto/four?workload=off&do=29.2320%2E152.cut.M2>M4.M4>M2',
    /^The chain keeps growing\. If the run went on, the longest chain would gain \d+ blocks[^.]*\.$/,
  ],
  [
    'one cut between the remaining miners',
    'nakamoto/four?workload=off&do=170.22676%2E873126911807.crash.M4~230.34425%2E936.cut.M2>M3.M3>M2',
    /^The chain keeps growing\. If the run went on, the longest chain would gain \d+ blocks[^.]*\.$/,
  ],
  [
    'a liar and a crashed leader',
    'multi-paxos/five?seed=2&o=server:6,client:1,gaps:wait&workload=off&do=67.567%2E769071245566.turn.S2.equivocates%20to%20S1%20S4%20S6~102.860%2E6392716774717.drop.S4>S3%2314~121.1016%2E3599326787516.switch.PSW-ORDER.off~138.1149%2E461843780242.crash.S4',
    /^S1 takes over from S4\. S4 is down/,
  ],
  [
    'a liar before the first election',
    'multi-paxos/five?seed=16&o=client:1,phase1:every%20slot&workload=on&do=3.178%2E5148067730479.turn.S4.equivocates%20to%20S1%20S3%20C1~8.193%2E98824438033625.auto.C1.X%3D1',
    /^S3 is elected, with or without/,
  ],
  [
    'a one-way cut from a primary',
    'pbft/four?workload=on&do=1.0.cut.S1>S2',
    /^Requests are still served after the cut\. S2 misses the new entries\.$/,
  ],
  [
    'a crash after that cut',
    'pbft/four?workload=on&do=1.0.cut.S1>S2~2.0.crash.S3',
    /cannot complete.*S2 is unable to hear from S1, and S3 is down/,
  ],
  [
    'a one-way cut from a leader',
    'tangaroa/four?seed=17&o=server:6,client:2&workload=on&do=20.306%2E6639574980363.auto.C1.X%3D1~47.339%2E66244465624914.cut.S5>S2',
    /^Requests are still served after the cut\. S2 misses the new entries\.$/,
  ],
  [
    'a one-way cut without a leader',
    'leaderless/four?seed=38&o=server:4&workload=off&do=10.34%2E860557820647955.cut.S2>S4',
    /^S2 decides A, with or without the cut\. S2 accepts A[^.]*\.$/,
  ],
  [
    'a replica that only one client loses',
    'register/three?workload=on&do=1.0.cut.C1>S1.S1>C1',
    /^C1 carries on without S1\..*still reaches S2 and S3\.$/,
  ],
  [
    'a one-way cut from a client',
    'register/five?seed=48&workload=on&do=6.25%2E03827418666333.disk.S5.nosync~29.89%2E82417904771864.cut.C1>S5',
    /^C1 carries on without S5\..*S3 and S4\.$/,
  ],
  [
    'a cut during a write',
    'two-phases/three?seed=43&o=client:2&workload=on&do=7.64%2E19219383969903.cut.S2>C1.C1>S2',
    /^C1 carries on without S2\..*S1 and S3\. S2 misses/,
  ],
  [
    'a quorum of six replicas',
    'pbft/four?o=server:6&do=1.0.crash.S5~2.0.crash.S6',
    /needs 5 of the 6.*Any two quorums share a correct replica, so waiting for one/,
  ],
  [
    'a quorum of nine replicas',
    'pbft/four?o=server:9&do=1.0.crash.S7~2.0.crash.S8~3.0.crash.S9',
    /needs 7 of the 9.*Any two quorums share a correct replica, so waiting for one/,
  ],
  [
    'a liar where only crashes are counted',
    'consensus/five?o=rule:flood&workload=on&do=0.0.turn.P1.equivocates%20to%20P2%20P4',
    /P2 decides 10\.$/,
  ],
  [
    'a liar among six processes',
    'consensus/five?seed=19&o=process:6,inputs:10%200%205%207%203,rule:flood&workload=on&do=5.100.turn.P6.equivocates%20to%20P1%20P3%20P5',
    /P1 decides 10\.$/,
  ],
  [
    'a crash that matters, and a cut that does not',
    'tickets/two?workload=off&do=0.0.crash.M1~1.0.cut.M1>M2.M2>M1.M1>Ben.Ben>M1.Ana>M2.M2>Ana.Ana>Ben.Ben>Ana',
    /Ana would wait for a reply, but M1 is down\. M1 puts/,
  ],
  [
    'a client that healing does not help',
    'two-phases/three?workload=on&do=13.240.auto.C2.X%3D8~18.282%2E4854077817872.cut.S2>S1.S1>S2.S2>C1.C1>S2.S3>S1.S1>S3.S3>C1.C1>S3.C2>S1.S1>C2.C2>C1.C1>C2~26.480.auto.C1.X%3D9~32.630.cut.S3>S1.S1>S3.S3>S2.S2>S3.S3>C2.C2>S3.C1>S1.S1>C1.C1>S2.S2>C1.C1>C2.C2>C1~36.720.auto.C2.X%3D10~45.960.auto.C1.X%3D11~53.1200.auto.C2.X%3D12~62.1440.auto.C1.X%3D13~70.1680.auto.C2.X%3D14~79.1920.auto.C1.X%3D15~80.1920.heal.S1>S2.S2>S1.S1>S3.S3>S1.S1>C1.C1>S1.S1>C2.C2>S1',
    /^C1’s request cannot complete.*S2 and S3 are cut off from C1\. C1 needs 2/,
  ],
  [
    'a client that keeps aborting',
    'two-phases/three?workload=on&do=13.240.auto.C2.X%3D8~21.320%2E8777780411765.crash.S2~27.480.auto.C1.X%3D9~38.720.auto.C2.X%3D10~49.960.auto.C1.X%3D11~52.993%2E0742202000692.cut.S1>C2.C2>S1',
    /^C2’s request cannot complete\. S1 is cut off from C2, and S2 is down/,
  ],
  [
    'a transaction that nobody has begun',
    'two-phase-commit/bare?o=patience:5000&do=0.0.crash.P3',
    /C waits for the outcome\. No message can arrive/,
  ],
  [
    'a silent server that still commits',
    'multi-paxos/three?o=server:1&workload=on&do=20.0.turn.S1.stays%20silent',
    /^(No new request can|C1’s request cannot) complete/,
  ],
  [
    'a client that counts replies',
    'tickets/three?o=believe:3&workload=on&do=0.0.crash.M3',
    /that it needs, but M3 is down\.$/,
  ],
  [
    'a client whose retry is not yet due',
    'tangaroa/seven?seed=9232&o=clientRetry:5000&workload=on&do=0.0.crash.S7',
    /^Not everything has succeeded so far, with or without S7’s crash\. C1 is still waiting\.$/,
  ],
  [
    'a crash beside two faults that each suffice',
    'generals/s2?seed=5421&o=m:0,order:EAT&do=1.0.fire.L2.round~6.104.crash.C',
    /The cause is the traitor C and the early timeout of L2\./,
  ],
  [
    'a request that completes before the stall',
    'two-phases/three?seed=1546&o=server%3A6%2Cwrites%3A4&workload=on&do=6.31%2E445094952359796.crash.S2~25.240.auto.C2.X%3D8~48.480.auto.C1.X%3D9~59.538%2E9896184485406.crash.S6~71.720.auto.C2.X%3D10~92.960.auto.C1.X%3D11~113.1200.auto.C2.X%3D12~132.1334%2E7036428004503.cut.C2>S4',
    /^C2’s later requests cannot complete/,
  ],
  [
    'a liar that has no part in a stall',
    'groups/five?seed=4911&o=member%3A6&workload=on&do=0.0.auto.P1.m1~12.60.turn.P3.stays%20silent~50.130%2E38697906769812.delay.P5>P4%231.50~67.142%2E26159402634948.cut.P6>P1',
    /P1 is unable to hear from P6\.$/,
  ],
  [
    'a cut between two clients',
    'register/five?seed=2328&o=server%3A1&workload=on&do=10.240.auto.C3.X%3D9~15.480.auto.C1.X%3D10~18.541%2E3123842934147.cut.C1>C3.C3>C1',
    /No message has to cross the cut/,
  ],
  [
    'a cut that stands in for a lie',
    'generals/s1?seed=5395&o=m%3A3%2Corder%3AEAT&workload=off&do=7.130.cut.L1>C.C>L1.L1>L2.L2>L1',
    /^IC2 validity is violated, with or without the cut/,
  ],
  [
    'elections that have not ended',
    'tangaroa/seven?seed=9503&o=server%3A5%2Cclient%3A3%2CelectionMin%3A20%2CclientRetry%3A5000&workload=on&do=10.42%2E112363694701344.crash.S1~30.87%2E87663590628654.restart.S1',
    /^One leader after another is deposed/,
  ],
  [
    'a process without an input',
    'consensus/one-round?seed=8692&o=inputs%3A10%200%20%3F%205%20%3F%3F%2Cf%3A6%2CroundTime%3A10&workload=on&do=8.31%2E302507920190692.switch.CSW-SAME.off~9.31%2E302507920190692.hold.no~13.51%2E30250792019069.cut.P1>P2.P2>P1.P1>P3.P3>P1',
    /its own input, if it has one/,
  ],
  [
    'a view change that another replica passes on',
    'vr/seven?seed=572&o=answers%3Aprepare&workload=on&do=0.0.auto.C1.X%3D1~14.55%2E69030803069472.command.C1.X%3D2~71.259%2E6903080306947.auto.C2.X%3D3~87.299%2E9029828906059.deliver.S5>C2%230~108.374%2E6154879153066.fire.S3.patience',
    /S3 has raised its view to 1 by timing out/,
  ],
  [
    'a repair while a block is on its way',
    'nakamoto/double-spend?seed=3790&o=miner%3A3%2Cshare%3A99%2Cconfirmations%3A10&workload=off&do=19.2223%2E030606399592.cut.M3>M1~52.6048%2E10699648005.heal.M1>M3.M3>M1',
    /^The chain keeps growing/,
  ],
  [
    'a lost relay of a signed order',
    'signed/three?seed=2358&o=m%3A3&workload=off&do=4.30.cut.L2>L1~16.330.cut.L1>L2~21.430.heal',
    /all loyal lieutenants see the same orders/,
  ],
  [
    'a rejected command beside an earlier request',
    'raft/figure-7?seed=3430&o=server%3A6%2Cclient%3A6%2Cbatch%3A1&workload=on&do=260.1070%2E069270179607.auto.C1.X%3D1~263.1430%2E069270179607.auto.C2.X%3D2~266.1790%2E069270179607.auto.C3.X%3D3~269.2150%2E069270179607.auto.C4.X%3D4~272.2510%2E069270179607.auto.C5.X%3D5~275.2870%2E069270179607.auto.C6.X%3D6~278.2906%2E4282442936674.cut.S3>S2~279.2906%2E4282442936674.hold.no~281.3080%2E6938456632197.heal~283.3086%2E4282442936674.command.S4.X%3D7',
    /^S1 is elected, with or without the command\. S4 rejects the command/,
  ],
  [
    'a cut that no message crosses',
    'detector/one?seed=505&workload=off&do=5.25.crash.P~7.50.restart.P~96.490.cut.W1>P',
    /^The cut affects no result so far/,
  ],
  [
    'a crash of a member with a slow link',
    'groups/five?seed=7612&o=member%3A7&workload=on&do=0.0.auto.P1.m1~20.72%2E90671365801245.slow.300.P2>P6.P6>P2~38.81%2E1982339899987.switch.RSW-VIEW.off~75.134%2E41922094672918.crash.P2',
    /^View 2 is installed[^.]*\. P2 is down\./,
  ],
  [
    'a second broadcast',
    'broadcast/two?seed=7481&workload=on&do=0.0.auto.N1.meet~3.59%2E401567936874926.drop.N2>N1%230~6.225%2E98678584676236.command.N2.meet',
    /N2 already has a value, so it sends nothing/,
  ],
  [
    'a run that rests only later',
    'shuttle/launch?seed=6520&o=computer%3A3&workload=off&do=0.0.cut.MDM>GPC1~1.0.hold.no~31.272%2E75780654978007.heal',
    /The run comes to rest, and then/,
  ],
  [
    'a switch in the middle of a round',
    'ben-or/coin?seed=3168&o=inputs%3A1%200%200&workload=off&do=1.21%2E984853744506836.cut.P2>P1~4.30%2E29049896635115.switch.OSW-WAIT.off',
    /decides without waiting for the others/,
  ],
  [
    'a repaired log that goes on growing',
    'raft/figure-8-three?seed=2802&o=client%3A4%2Csessions%3A2%2Cmembership%3Asingle&workload=on&do=35.221%2E15345716802403.auto.C1.X%3D1~48.399%2E2511729924008.auto.C2.X%3D2~50.759%2E2511729924008.auto.C3.X%3D3~61.1119%2E2511729924008.auto.C4.X%3D4~72.1479%2E2511729924008.auto.C1.X%3D5~78.1839%2E2511729924008.auto.C3.X%3D6~84.2199%2E251172992401.auto.C4.X%3D7~90.2559%2E251172992401.auto.C1.X%3D8~100.2675%2E731043204665.restart.S2~101.2675%2E731043204665.hold.no',
    /S2 replaces y with the leader’s entries/,
  ],
  [
    'one more cut in a bare quorum',
    'leaderless/seven?seed=9338&o=round%3A10&workload=off&do=8.20.cut.S1>S3.S3>S1.S4>S3.S3>S4.S5>S3.S3>S5.S6>S3.S3>S6.S7>S3.S3>S7.S1>S2.S2>S1.S4>S2.S2>S4.S5>S2.S2>S5.S6>S2.S2>S6.S7>S2.S2>S7.S3>S2.S2>S3~18.20%2E11967775877565.cut.S5>S6',
    /S6 is unable to hear from S5/,
  ],
  [
    'the timeouts of a silent replica',
    'vr/three?seed=3463&o=client%3A8%2Canswers%3Aprepare%2Cprepare%3Aenough%2Cidle%3A1000&workload=on&do=6.58%2E409715870860964.turn.S2.stays%20silent~8.144.auto.C2.X%3D2~33.461%2E59398212935776.delay.S1>S3%233.50',
    /^One leader after another is deposed(?!.*S2 keeps)/,
  ],
  [
    'a repair that saves an election',
    'raft/stale-read?seed=1020&o=server%3A8%2Cbatch%3A1%2Creads%3Alog&workload=off&do=105.362%2E7892719877418.heal~106.362%2E7892719877418.hold.no',
    /^x\? is committed, \d+ ms sooner/,
  ],
  [
    'a request at the limit of the forecast',
    'multi-paxos/three?seed=6596&o=server%3A8%2Cclient%3A6%2Cheartbeat%3A5%2Cgaps%3Await&workload=on&do=26.188%2E66940617235377.auto.C1.X%3D1~71.226%2E664284940809.pause.S2',
    /^S5 carries on without S2/,
  ],
  [
    'a client that reaches no machine',
    'tickets/three?seed=8944&o=clientRetry%3A20&workload=on&do=0.0.auto.Ana.15~26.105%2E14309357851744.cut.M1>M2.M2>M1.M3>M2.M2>M3.Ana>M2.M2>Ana.Ben>M2.M2>Ben~27.105%2E14309357851744.drop.M1>M2%231~38.240.auto.Ben.16~54.315%2E6453671492636.cut.Ana>M1.M1>Ana.Ana>M2.M2>Ana.Ana>M3.M3>Ana.Ana>Ben.Ben>Ana',
    /are cut off from Ana\.$/,
  ],
  [
    'a one-way cut that becomes complete',
    'detector/one?seed=7391&o=every%3A500&workload=off&do=14.2070.cut.P>W1~24.4500.cut.P>W1.W1>P',
    /P is cut off from W1\./,
  ],
  [
    'a replica that only has to learn the decision',
    'byzantine-paxos/seven?seed=441&o=server%3A6%2Cround%3A5000&workload=off&do=8.28%2E746172338724136.cut.S1>S2.S2>S1.S1>S3.S3>S1.S1>S4.S4>S1.S1>S5.S5>S1.S1>S6.S6>S1~51.5057%2E111328872852.deliver.S3>S5%231~157.60035%2E60882717837.turn.S3.stays%20silent',
    /^S1 cannot learn the outcome(?!.*needs 5)/,
  ],
  [
    'a slow link beside an earlier crash',
    'multi-paxos/gap?seed=9497&o=electionMin%3A2000%2Cresend%3A2000&workload=off&do=38.682%2E2921903692186.slow.250.S3>C1.C1>S3',
    /^A new request would take(?!.*first ask S1)/,
  ],
  [
    'a group that is split in half',
    'groups/five?seed=9833&o=member%3A4&workload=on&do=0.0.auto.P1.m1~22.120.cut.P2>P1.P1>P2.P2>P4.P4>P2.P3>P1.P1>P3.P3>P4.P4>P3~41.180.auto.P2.m2~81.300.clock.P2.2',
    /^No new view can be installed.*only itself and P4\.$/,
  ],
  [
    'a crash during a view change',
    'groups/five?seed=4857&o=order%3Atotal&workload=off&do=2.60.switch.RSW-FLUSH.off~12.76%2E04609979782254.cut.P5>P1~19.82%2E59976369328797.crash.P2',
    /P2 is down(?!.*FlushOK)/,
  ],
  [
    'a copy that restarts a timer',
    'detector/three?seed=1811&workload=off&do=4.20.duplicate.P>W1%232',
    /gets the Heartbeat again, and neither/,
  ],
  [
    'a third copy',
    'tickets/three?seed=4784&o=believe%3A1&workload=on&do=0.0.auto.Ana.15~3.53%2E4502218849957.duplicate.M1>Ana%230~4.53%2E4502218849957.duplicate.M1>Ana%230',
    /gets the ClientReply again/,
  ],
  [
    'a traitor who needs one of two other faults',
    'generals/hurts?seed=27&o=lieutenants%3A4&workload=off&do=15.130.crash.L1~20.207%2E5876010581851.drop.L2>L1%230~38.298%2E60719976364635.drop.L4>L2%231',
    /The cause is the traitor L3, the crash of L1 and message loss/,
  ],
  [
    'a crash beside a short timeout',
    'two-phases/three?seed=6647&o=client%3A4%2Cpatience%3A20&workload=on&do=11.240.auto.C2.X%3D8~22.480.auto.C3.X%3D9~33.720.auto.C4.X%3D10~44.960.auto.C1.X%3D11~55.1200.auto.C2.X%3D12~62.1252%2E7208914561197.crash.S3',
    /^(?!.*S3 is down).*That run works if “Client timeout” is 150/,
  ],
  [
    'a cut beside a liar',
    'groups/five?seed=4359&o=member%3A6%2Corder%3Atotal&workload=on&do=0.0.auto.P1.m1~16.71%2E31241145543754.deliver.P3>P5%230~36.85%2E49458659719676.turn.P1.equivocates%20to%20P2%20P4%20P6~85.180.auto.P2.m2~119.208%2E71887186076492.cut.P1>P5.P5>P1.P2>P5.P5>P2.P4>P5.P5>P4.P6>P5.P5>P6.P1>P3.P3>P1.P2>P3.P3>P2.P4>P3.P3>P4.P6>P3.P3>P6.P5>P3.P3>P5',
    /^Not everything has succeeded so far, with or without the cut\. P1 is Byzantine/,
  ],
  [
    'a lost Yes beside a No',
    'two-phase-commit/no-vote?seed=6062&workload=off&do=5.98%2E00533341709524.drop.P1>C%230',
    /P2 voted no, so C aborts/,
  ],
  [
    'a lost vote of an earlier ballot',
    'leaderless/seven?seed=4660&o=round%3A10&workload=off&do=19.22%2E96268651727587.drop.S7>S2%231~44.30%2E263058356940746.drop.S4>S5%233',
    /decide C, with or without the loss/,
  ],
  [
    'a healed one-way link',
    'tickets/three?seed=7581&o=believe%3A1%2CclientRetry%3A20&workload=on&do=0.0.auto.Ana.15~30.240.auto.Ben.16~31.240.cut.Ben>M1~44.313%2E32893673796207.drop.Ben>M2%232~64.364%2E4634491112083.heal',
    /^M1 is connected to Ben again/,
  ],
  [
    'an election that does not last',
    'tangaroa/seven?seed=4748&o=server%3A4%2CelectionMin%3A20%2Cheartbeat%3A1000&workload=on&do=13.53%2E10773875610903.cut.S2>S1.S1>S2.S2>S3.S3>S2.S2>S4.S4>S2.S2>C1.C1>S2',
    /^Not everything has succeeded so far, with or without the cut.*That run works if/,
  ],
  [
    'a crash on a slow network',
    'pbft/seven?seed=2840&o=server%3A9%2Cclient%3A2%2Cenough%3A3f%2Canswers%3Aprepare&workload=on&do=27.39%2E107480817940086.network.200.200.0.0~51.45%2E14457982033491.crash.S7',
    /is deposed, with or without S7’s crash/,
  ],
  [
    'a cut beside a missing input',
    'leader/three?seed=9974&o=process%3A5%2Cinputs%3A10%200%205%20%3F%203%2Cneed%3Aall&workload=off&do=1.32%2E549908817745745.cut.P4>P1.P1>P4.P4>P2.P2>P4.P4>P3.P3>P4.P4>P5.P5>P4~28.600.slow.400.P2>P4.P4>P2',
    /^(?!.*cut off).*That run works if “Quorum” is majority/,
  ],
  [
    'what a group needs its quorum for',
    'groups/five?seed=8595&o=order%3Acausal&workload=on&do=0.0.auto.P1.m1~13.71%2E34161435533315.cut.P5>P2',
    /needs 3 of the 5 members for a new view/,
  ],
  [
    'a client that regains its quorum',
    'two-phases/three?seed=8389&o=server%3A8%2Cwrites%3A4&workload=on&do=4.21%2E45042735617608.cut.S1>S8.S8>S1.S1>C2.C2>S1.S2>S8.S8>S2.S2>C2.C2>S2.S3>S8.S8>S3.S3>C2.C2>S3.S4>S8.S8>S4.S4>C2.C2>S4.S5>S8.S8>S5.S5>C2.C2>S5.S6>S8.S8>S6.S6>C2.C2>S6.S7>S8.S8>S7.S7>C2.C2>S7.C1>S8.S8>C1.C1>C2.C2>C1~17.70%2E1496407436207.command.C1.X%3D8~39.162%2E62167708482593.heal',
    /^C1 is connected to S8 and C2 again/,
  ],
  [
    'a crash of the last computer',
    'shuttle/launch?seed=4271&o=computer%3A2&workload=off&do=0.0.crash.GPC2~1.0.hold.no~21.472%2E5902527482249.crash.GPC1',
    /^GPC1’s crash affects no other node/,
  ],
  [
    'a suspicion at the limit of the forecast',
    'detector/three?seed=2751&o=every%3A500%2Cmore%3A1&workload=off&do=32.2017%2E895066785859.pause.W1~117.10024%2E48908509803.disk.W3.nosync~189.16011%2E23678828124.drop.P>W1%2332',
    /^The loss affects no result/,
  ],
  [
    'a missing proposal',
    'leaderless/four?seed=5424&o=round%3A10&workload=off&do=27.35%2E9755503712222.crash.S3',
    /decide D instead of C\. S3 is down\./,
  ],
  [
    'a network that is both slow and lossy',
    'two-phases/five?seed=1583&o=server%3A7%2Cwrites%3A3&workload=off&do=4.25%2E95003102440387.network.20.40.0%2E3.0~21.89%2E55529307946563.network.100.100.0%2E3.0~23.91%2E18179384153336.duplicate.S2>C1%231',
    /takes up to 100 ms each way and loses 30%/,
  ],
  [
    'a timeout beyond the limit of the forecast',
    'detector/three?seed=7969&o=every%3A5%2Cpatience%3A2000%2Cmore%3A500&workload=off&do=52.75%2E64666228252463.cut.P>W2.W2>P.W1>W2.W2>W1.W3>W2.W2>W3~63.86%2E56534418114461.heal~136.179%2E0234285511542.cut.P>W1.W1>P.P>W2.W2>P.P>W3.W3>P.W1>W3.W3>W1.W2>W3.W3>W2',
    /no result so far\..*same results as without the cut, so far/,
  ],
  [
    'a view that a replica only passes through',
    'vr/seven?seed=8861&o=client%3A4&workload=on&do=0.0.auto.C1.X%3D1~29.144%2E59812186658382.clock.S3.10~72.204.auto.C2.X%3D2~143.252%2E22039774162695.clock.S3.0%2E1',
    /^S3 learns that X=2 is committed, but/,
  ],
  [
    'a lost vote in a fast ballot',
    'paxos/servers?seed=304&o=phase2%3A29%2Clearn%3Aall%2Cfast%3Atrue&workload=off&do=26.70%2E26438348321244.crash.S5~30.71%2E00710400007665.drop.S5>S2%230',
    /^S4’s Accepted makes up for the loss(?!.*needs 3)/,
  ],
  [
    'a restart after the last sample',
    'shuttle/sound?seed=1964&o=diode%3Acracked&workload=off&do=85.489%2E8841169234365.switch.RM-TIE.off~95.504%2E8255154802464.crash.MDM~97.505%2E1749739884399.restart.MDM',
    /MDM has no samples left/,
  ],
  [
    'a liar on a lossy network',
    'vr/seven?seed=2605&o=client%3A3%2Cpatience%3A5000&workload=on&do=0.0.auto.C1.X%3D1~31.149%2E13449371885508.crash.C1~40.204.auto.C2.X%3D2~83.408.auto.C3.X%3D3~119.531%2E8015866968781.pause.S2~128.586%2E3241746667773.turn.S1.equivocates%20to%20S2%20S4%20S6%20C1%20C3',
    /^Not everything has succeeded so far\. S1 is Byzantine/,
  ],
  [
    'a command with a short timeout',
    'two-phases/three?seed=2270&o=server%3A9%2Cwrites%3A4%2Cpatience%3A20&workload=on&do=13.41%2E953074620105326.crash.S3~30.240.auto.C2.X%3D8~58.480.auto.C1.X%3D9~59.480.command.C1.X%3D10',
    /^(?!.*S3 is down).*“Client timeout” is 150/,
  ],
  [
    'a stale leader without a quorum',
    'tangaroa/four?seed=7321&o=client%3A1&workload=off&do=67.390%2E03060308191925.crash.S2~115.791%2E6881872345693.cut.S3>S1.S1>S3.S3>S2.S2>S3.S3>S4.S4>S3.S3>C1.C1>S3~119.794%2E099774573464.cut.S1>S2.S2>S1.S3>S2.S2>S3.S4>S2.S2>S4.S1>C1.C1>S1.S3>C1.C1>S3.S4>C1.C1>S4.S2>C1.C1>S2',
    /it can reach only itself and S1\.$/,
  ],
  [
    'a change after which requests first succeed',
    'two-phases/five?seed=8004&o=server%3A4%2Cpatience%3A20&workload=on&do=7.47%2E61177944485098.crash.C2~15.240.auto.C3.X%3D8~29.480.auto.C1.X%3D9~43.720.auto.C3.X%3D10~57.960.auto.C1.X%3D11~71.1200.auto.C3.X%3D12~78.1240%2E367603590712.switch.QSW-ABORT.off.C1',
    /^Requests are served after/,
  ],
  [
    'a crash of a miner with a private chain',
    'nakamoto/double-spend?seed=7858&o=confirmations%3A3&workload=off&do=16.2540%2E88.crash.M1~25.5039%2E317556183942.crash.M4',
    /chain of the others would gain 7 blocks/,
  ],
  [
    'a copy that the network loses',
    'raft/seven?seed=9967&o=voters%3A3&workload=on&do=5.195%2E65762678114697.auto.C1.X%3D1~25.321%2E97288154019043.duplicate.S2>S3%232',
    /^Nothing changes\. What was under way/,
  ],
  [
    'a cut before a later round',
    'shuttle/tie?seed=7194&workload=off&do=112.152%2E9602108541876.cut.GPC2>MDM.MDM>GPC2.GPC2>GPC1.GPC1>GPC2.GPC2>GPC3.GPC3>GPC2.GPC2>GPC4.GPC4>GPC2~113.152%2E9602108541876.hold.no',
    /Otherwise, GPC1, GPC3 and GPC4 would get its next Reading/,
  ],
  [
    'a quorum that includes a liar',
    'pbft/two-faces?seed=8167&workload=on&do=4.16%2E651562582701445.forge.S1.S3.ViewChange%201%20with%20(Prepare%20X%3D2%20at%201%20in%20view%200%20from%20S1)~59.282%2E2638285406865.auto.C1.X%3D3~73.481%2E0278508751653.cut.S1>S4.S4>S1.S1>C2.C2>S1.S2>S4.S4>S2.S2>C2.C2>S2.S3>S4.S4>S3.S3>C2.C2>S3.C1>S4.S4>C1.C1>C2.C2>C1',
    /still a quorum, counting the Byzantine S1/,
  ],
  [
    'a watcher that suspects and trusts in turn',
    'detector/three?seed=9035&o=watcher%3A6%2Cevery%3A500%2Cmore%3A1&workload=off&do=46.1536%2E2957676099613.cut.W1>P.P>W1.W2>P.P>W2.W3>P.P>W3.W4>P.P>W4.W5>P.P>W5.W6>P.P>W6~85.4010%2E3602619905723.network.5.30.0.0%2E3~92.4509%2E075842725579.cut.P>W4.W4>P.W1>W4.W4>W1.W2>W4.W4>W2.W3>W4.W4>W3.W6>W4.W4>W6.P>W5.W5>P.W1>W5.W5>W1.W2>W5.W5>W2.W3>W5.W5>W3.W6>W5.W5>W6.W4>W5.W5>W4',
    /^No result so far, with or without the cut\. W1, [^.]* are still waiting\.$/,
  ],
  [
    'a liar that splits a view',
    'groups/five?seed=1440&o=order%3Atotal&workload=off&do=33.131%2E83649450540543.turn.P2.equivocates%20to%20P1%20P4~101.265%2E5901906359941.cut.P1>P5',
    /P2 is Byzantine/,
  ],
  [
    'a lost vote that a quorum does without',
    'byzantine-paxos/seven?seed=6917&o=round%3A10&workload=off&do=45.32%2E061252146959305.drop.S5>S2%231',
    /^S2 has a quorum without/,
  ],
  [
    'a reply to a phase that has ended',
    'register/three?seed=6807&o=server%3A4%2Cpatience%3A20&workload=on&do=53.240.auto.C2.X%3D8~57.262%2E21145351883024.drop.C2>S3%231~70.308%2E47518988884985.fire.C2.again~80.331%2E16136578377336.drop.S2>C2%232',
    /C2 would have done nothing/,
  ],
  [
    'computers that no longer compare',
    'shuttle/tie?seed=3075&o=computer%3A6&workload=off&do=238.156%2E7699919929728.cut.MDM>GPC1.GPC1>MDM.MDM>GPC2.GPC2>MDM.MDM>GPC4.GPC4>MDM.MDM>GPC6.GPC6>MDM.GPC3>GPC1.GPC1>GPC3.GPC3>GPC2.GPC2>GPC3.GPC3>GPC4.GPC4>GPC3.GPC3>GPC6.GPC6>GPC3.GPC5>GPC1.GPC1>GPC5.GPC5>GPC2.GPC2>GPC5.GPC5>GPC4.GPC4>GPC5.GPC5>GPC6.GPC6>GPC5~239.156%2E7699919929728.hold.no',
    /^GPC3 and GPC5 find no majority/,
  ],
  [
    'one healed link of many',
    'leaderless/four?seed=409&o=server%3A6&workload=off&do=30.39%2E96076811570674.crash.S2~106.187%2E03745846636593.cut.S4>S1.S1>S4.S4>S2.S2>S4.S4>S3.S3>S4.S5>S1.S1>S5.S5>S2.S2>S5.S5>S3.S3>S5.S6>S1.S1>S6.S6>S2.S2>S6.S6>S3.S3>S6~181.338%2E9402364846319.heal.S2>S5.S5>S2',
    /^Nothing can be decided, with or without your change/,
  ],
  [
    'a wait that would end by itself',
    'tangaroa/four?seed=552&o=server%3A6%2Cheartbeat%3A5&workload=on&do=3.166%2E88615819625556.pause.S4~8.183%2E85355714615434.crash.C1',
    /^Not everything has succeeded so far\. C2 is still waiting\.$/,
  ],
  [
    'a pause during a livelock',
    'multi-paxos/seven?seed=3632&o=server%3A4%2Cresend%3A2000&workload=on&do=5.204%2E34482963150367.network.6.2000.0%2E08.0%2E05~8.211%2E96569824917242.auto.C1.X%3D1~70.1362%2E5402001547627.pause.S2',
    /with or without S2’s pause\. The network takes up to 2000 ms/,
  ],
  [
    'a client that lacks only a reply',
    'tickets/two?seed=5686&o=believe%3A3&workload=on&do=0.0.auto.Ana.15~5.240.auto.Ben.16~10.333%2E95529926754534.cut.M1>Ana.Ana>M1',
    /but M1 is cut off from Ana\.$/,
  ],
  [
    'a delay that deposes leaders',
    'tangaroa/four?seed=8640&o=heartbeat%3A1000%2CclientRetry%3A5000&workload=on&do=3.260%2E9863334139809.network.100.100.0.0',
    /deposed\. The network takes up to 100 ms(?!.*without faults)/,
  ],
  [
    'a small cluster without a fault',
    'shuttle/launch?seed=6414&o=computer%3A2%2Cdiode%3Asound&workload=off&do=0.0.fire.MDM.sample~1.0.hold.no',
    /clean 1 on the bus\.$/,
  ],
  [
    'a crash of the computer that would vote',
    'shuttle/three?seed=6654&o=computer%3A4&workload=off&do=105.322%2E6728661162779.duplicate.GPC1>GPC4%235~132.504%2E00934836501256.network.2000.2000.0.0~135.506%2E45843841088936.crash.GPC4',
    /GPC4 is down, so it does not finish the round/,
  ],
  [
    'a broadcast that is never sent',
    'consensus/late?seed=6102&o=process%3A9%2Cf%3A6&workload=on&do=24.123%2E75714756082743.drop.P5>P7%230~73.138%2E3552227821201.crash.P9',
    /message to P1, P2, P3, P4, P5, P6, P7 and P8/,
  ],
  [
    'a restart with a short timeout',
    'two-phases/three?seed=2933&o=patience%3A20&workload=on&do=11.240.auto.C2.X%3D8~20.295%2E4655803088099.crash.C1~23.480.auto.C2.X%3D9~34.720.auto.C2.X%3D10~45.960.auto.C2.X%3D11~56.1200.auto.C2.X%3D12~58.1220.crash.S3~67.1440.auto.C2.X%3D13~77.1680.auto.C2.X%3D14~87.1920.auto.C2.X%3D15~95.1970%2E4380448255688.restart.C1',
    /^(?!.*S3 is down).*“Client timeout” is 150/,
  ],
  [
    'rounds that are too short',
    'consensus/flood?seed=9368&o=process%3A7%2Cf%3A0%2CroundTime%3A10&workload=on&do=22.24%2E634957518428564.crash.P6~23.24%2E634957518428564.hold.no',
    /The cause is .*A round may end before its messages arrive/,
  ],
  [
    'a traitor and a cut that each suffice',
    'signed/three?seed=5543&o=lieutenant%3A6%2Cm%3A0%2Corder%3AWAIT&workload=off&do=2.30.cut.C>L4.L4>C.C>L6.L6>C.L1>L4.L4>L1.L1>L6.L6>L1.L2>L4.L4>L2.L2>L6.L6>L2.L3>L4.L4>L3.L3>L6.L6>L3.L5>L4.L4>L5.L5>L6.L6>L5',
    /SM\(0\) tolerates no traitor/,
  ],
  [
    'a cut that the waiting client does not see',
    'tangaroa/four?seed=4891&o=client%3A1%2CclientRetry%3A20&workload=on&do=2.165%2E77408583369106.cut.S4>S1.S1>S4.S4>S2.S2>S4.S4>S3.S3>S4.S4>C1.C1>S4~11.307%2E77030146261677.auto.C1.X%3D1~16.319%2E08379694027826.disk.S2.nosync~26.335%2E90226106508635.cut.S2>S1',
    /S2 is unable to send to S1/,
  ],
  [
    'a view change among three PBFT replicas',
    'pbft/four?seed=7921&o=server%3A3%2Cclient%3A3%2Cenough%3A3f%2Cpatience%3A20&workload=on&do=1.0.cut.S1>S2.S2>S1.S1>S3.S3>S1.S1>C1.C1>S1.S1>C2.C2>S1.S1>C3.C3>S1~41.336%2E7408847576007.auto.C2.X%3D2~44.344%2E67452801275067.heal',
    /S3 is no longer the primary/,
  ],
  [
    'a supposed request that would wait',
    'tangaroa/four?seed=1240&o=electionMin%3A5000%2CclientRetry%3A5000&workload=off&do=5.7760%2E824041906744.turn.S1.lies~84.8815%2E19148829393.pause.S1',
    /^A new request might get no result\. Suppose that C1 now makes a new request\. S1 is paused\. C1 would be kept waiting\.$/,
  ],
  [
    'a one-way cut that costs nothing yet',
    'groups/five?seed=9055&o=order%3Atotal&workload=off&do=11.77%2E0579688064754.slow.300.P1>P3.P3>P1~23.83%2E5784759838134.cut.P5>P2',
    /^The cut affects no result so far/,
  ],
  [
    'a follower that promises late',
    'multi-paxos/three?seed=33&o=server%3A4%2Cphase1%3Aevery%20slot&workload=on&do=6.233%2E99013289343566.drop.S3>S2%230',
    /S2 will join ballot 3, but 253 ms later/,
  ],
  [
    'a message that is due only after the result',
    'shuttle/launch?seed=4175&workload=off&do=0.0.cut.GPC1>GPC4.GPC4>GPC1~1.0.hold.no~59.276%2E4118635142222.cut.MDM>GPC1.GPC1>MDM.MDM>GPC2.GPC2>MDM.MDM>GPC3.GPC3>MDM.MDM>GPC4.GPC4>MDM',
    /with or without the cut\. GPC4 finds itself/,
  ],
  [
    'a message that another node misses',
    'shuttle/sound?seed=1676&o=diode%3Acracked&workload=off&do=54.248%2E4076548931189.crash.GPC2~59.288%2E4076548931189.drop.GPC3>GPC4%232~75.447%2E6448721010238.cut.GPC1>MDM.MDM>GPC1.GPC1>GPC3.GPC3>GPC1.GPC2>MDM.MDM>GPC2.GPC2>GPC3.GPC3>GPC2.GPC1>GPC4.GPC4>GPC1.GPC2>GPC4.GPC4>GPC2.MDM>GPC4.GPC4>MDM.GPC3>GPC4.GPC4>GPC3',
    /with or without the cut\. GPC1 compares/,
  ],
  [
    'a missing report where nobody votes',
    'generals/s3?seed=5518&o=lieutenants%3A8%2Cmajority%3Aplurality&workload=off&do=33.192%2E32237418647856.switch.GSW-RELAY.off~80.217%2E2260384191759.cut.C>L3.L3>C.C>L4.L4>C.C>L6.L6>C.L1>L3.L3>L1.L1>L4.L4>L1.L1>L6.L6>L1.L5>L3.L3>L5.L5>L4.L4>L5.L5>L6.L6>L5.L7>L3.L3>L7.L7>L4.L4>L7.L7>L6.L6>L7.L8>L3.L3>L8.L8>L4.L4>L8.L8>L6.L6>L8.C>L2.L2>C.L1>L2.L2>L1.L5>L2.L2>L5.L7>L2.L2>L7.L8>L2.L2>L8.L3>L2.L2>L3.L4>L2.L2>L4.L6>L2.L2>L6',
    /L2 takes no vote, so a missing report does not affect/,
  ],
  [
    'a member that joins a group with a quorum',
    'groups/five?seed=6854&o=member%3A4%2Corder%3Atotal&workload=off&do=58.253%2E20913191419095.switch.RSW-VIEW.off~60.253%2E32280972972512.crash.P4~89.376%2E5712499199435.restart.P4',
    /P1 installs view 3 \(P1, P2, P3, P4\)\.$/,
  ],
  [
    'a silent replica beside an earlier cut',
    'tangaroa/four?seed=1604&o=heartbeat%3A5&workload=on&do=7.232%2E03264518128708.disk.S2.nosync~9.241%2E32635484077036.auto.C1.X%3D1~39.272%2E1027078605257.cut.S1>S2.S2>S1~68.282%2E2730216542259.turn.S3.stays%20silent',
    /S2 is cut off from S1, and S3 is silent/,
  ],
  [
    'a crash where rare heartbeats depose leaders anyway',
    'raft/five?seed=2&o=heartbeat:1000&workload=on&do=0.0.crash.S1',
    /works if “Heartbeat interval” is 50/,
  ],
])('explains %s', (_, link, words) => {
  const { headline, reasons, claims } = explainOutcome(linkedWhatIf(link));
  const setup = claims.flatMap(({ kind, text }) => (kind === 'stalling setup' ? text : []));
  expect([`${headline}.`, ...reasons, ...setup].join(' ')).toMatch(words);
});

it('does not count a message that misses an early round as a fault of its link', () => {
  const { run } = linkedWhatIf('generals/loyal?do=0.0.fire.L1.round');
  advance(run, Infinity);
  const { world, history } = latest(run);
  expect(run.protocol.viewModel.faultBound!(world, history)!.says).toContain(
    'network faults make it look like 3.',
  );
});

it('does not pass off the least safe count as the quorum of six PBFT replicas', async () => {
  const { protocol, branch } = linkedWhatIf('pbft/four?o=server:6&do=1.0.switch.BSW-COMMITTED.off').run;
  const run = monitored({ protocol: await withLemmas(protocol), branch });
  advance(run, Infinity, 100);
  expect(latest(run).monitor!.wrong[0]!.says).toMatch(/COMMITs from only .*, and safety needs at least 4\.$/);
});

it('does not promise that a crashed storage server would serve a request', () => {
  const run = startRun(raft, setupOf(raft, { nodes: { server: 3, client: 1, storage: 1 }, held: true }));
  playLines(run, ['elect S1', 'settle']);
  const start = latest(run).index;
  playLines(run, ['crash DB']);
  const cause = latest(run);
  const from = act(run, { kind: 'hold', held: false }).index;
  const { headline, reasons } = explainOutcome({ run, start, from, cause });
  expect([headline, ...reasons].join(' ')).toContain('to the lock service would be served');
});

it('ends FloodSet when its last round is switched off too late, and warns about an older link', () => {
  const { run } = linkedWhatIf('consensus/five?o=rule:flood,f:1&do=0.0.disk.P1.nosync');
  const states = () => latest(run).world.nodes.map(({ state }) => state as { round: number });
  while (states().some(({ round }) => round < 2)) advance(run, Infinity, 1);
  expect(correctionNotice(run.protocol, '5', latest(run).world)).toBeUndefined();
  act(run, { kind: 'switch', rule: 'CSW-ROUNDS', on: false });
  advance(run, Infinity, 1000);
  for (const state of states()) expect(state).toMatchObject({ round: 2, hasHalted: true });
  expect(correctionNotice(run.protocol, '5', latest(run).world)).toContain('was corrected');
});

it.each([
  ['generals/four?do=1.0.turn.C.~2.0.turn.L1.says%20RETREAT', /exceeds|2 faulty/],
  ['shuttle/sound?do=51.66%2E59703304292634.turn.GPC1.stays%20silent', /has not failed/],
])('one liar is one fault in %s', (link, mistake) => {
  const { reasons, outcome } = explainOutcome(linkedWhatIf(link));
  const { run } = outcome.forecast;
  const { world, history, broken } = latest(run);
  expect([broken, run.protocol.viewModel.faultBound!(world, history)?.says]).toEqual([
    [],
    expect.not.stringMatching(/2 (faulty|of them)/),
  ]);
  expect(reasons.join(' ')).not.toMatch(mistake);
});
