/** Who can be elected in a Raft state, and which entries can be lost. */
import { entryFates, tooLongToAsk } from '../../kit/states/entry-fates.ts';
import { serverId, serversInWords } from '../../kit/states/log-grid.ts';
import { highestEpoch, outranks } from '../../kit/states/log-search.ts';
import {
  type StateAnswer,
  majorityOf,
  type StateQuestion,
  rowsWhere,
  type Situation,
} from '../../kit/states/model.ts';
import { areConnected, describeAbsent, isUp } from '../../kit/states/faults.ts';
import type { WitnessRecorder } from '../../kit/states/witness.ts';
import { WORDS } from './invariants.ts';
import { elect, replicate, restartLeaders, rowsOf, serverIds, stateOf } from './moves.ts';

export function questions(situation: Situation): readonly StateQuestion[] | string {
  const { protocol, world, history, witnessFor } = situation;
  const ids = serverIds(world);
  const states = ids.map((id) => stateOf(world, id));
  if (states.some(({ members }) => members.at > 0 || members.voters.length !== ids.length))
    return 'Questions cover clusters in which every server has always been a member.';
  if (states.some(({ log }) => log.base > 0) || world.setup.options.snapshotEvery !== 0)
    return 'Questions cover logs without snapshots.';
  const rows = rowsOf(world);
  const refusal = tooLongToAsk(rows);
  if (refusal !== undefined) return refusal;

  const needed = majorityOf(ids.length);
  const ranked = rows.map(({ log }) => ({ log, rank: log.at(-1)?.epoch ?? 0 }));
  const reachable = ids.map((id) => rowsWhere(ids, (other) => areConnected(world, id, other)));
  const voters = ranked.map((candidate, row) =>
    reachable[row]!.filter((voter) => !outranks(ranked[voter]!, candidate)),
  );
  const winners = rowsWhere(voters, ({ length }) => length >= needed);
  const win = (recorder: WitnessRecorder, row: number): boolean => {
    restartLeaders(recorder);
    elect(recorder, serverId(row), highestEpoch(rows) + 1, reachable[row]!.map(serverId));
    return stateOf(recorder.world, serverId(row)).role === 'leader';
  };

  const candidacies = ids.map((subject, row): StateAnswer => {
    if (!isUp(world, subject)) return { subject, verdict: 'no', says: 'It is down.' };
    if (!winners.includes(row)) {
      const ahead = reachable[row]!.filter((voter) => !voters[row]!.includes(voter));
      const reasons = [
        ...(ahead.length > 0 ? [`its log is less up to date than that of ${serversInWords(ahead)}`] : []),
        ...describeAbsent(world, subject, ids),
      ];
      return {
        subject,
        verdict: 'no',
        invariant: reachable[row]!.length >= needed ? 'Election restriction' : 'Election by majority',
        says: `It needs ${needed} votes and can get ${voters[row]!.length}: ${reasons.join('; ')}.`,
      };
    }
    const witness = witnessFor((recorder) => win(recorder, row));
    const says = `${serversInWords(voters[row]!)} can vote for it.`;
    return witness
      ? { subject, verdict: 'yes', says, witness }
      : { subject, verdict: 'no run found', says: `${says} One election was tried, and it failed.` };
  });

  const decided = history === undefined ? undefined : protocol.commitment?.log(world, history);
  return [
    { asks: 'Who can be elected?', answers: candidacies },
    entryFates(situation, (index, term) => decided?.at(index)?.epoch === term, {
      words: WORDS,
      rowsOf,
      winners,
      protection: { invariant: 'Leader Completeness', says: 'Every future leader holds what is committed.' },
      takeOver(recorder, row) {
        const node = serverId(row);
        win(recorder, row);
        recorder.perform({ kind: 'command', node, command: 'new' });
        replicate(recorder, () => Infinity);
        recorder.step(
          `${node} appends an entry and replicates its log. The followers delete the entries that conflict with it.`,
        );
        return rowsWhere(rowsOf(recorder.world), ({ log }) => log.at(-1)?.epoch === highestEpoch(rows) + 1);
      },
    }),
  ];
}
