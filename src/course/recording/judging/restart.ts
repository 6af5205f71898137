/** Judges the first state of a server. A save shows only when it saved, and a restart shows which fields it encoded. */
import { commonPrefix } from '../../../protocols/raft/lemmas/observation.ts';
import { type RecordedChange, serverName } from '../run.ts';
import type { Examiner } from './examiner.ts';
import type { ServerLife } from './lives.ts';

export function judgeRestart(
  examiner: Examiner,
  { node, state }: RecordedChange,
  { previous, crashedAt }: ServerLife,
): void {
  const { findings, at } = examiner;
  const after = examiner.server(state.currentTerm!, state.log, { votedFor: state.votedFor });
  examiner.examine(node, {
    rules: ['vote-is-saved', 'entries-are-saved'],
    readings: [{ isRestart: true, after }],
    related: [crashedAt],
  });

  // The lemma covers only what it acknowledged as a follower in its latest term.
  if (!previous?.disk || findings.off.has('commit-is-known')) return;
  const saved = examiner.log(previous.disk.log);
  const index = commonPrefix(saved, after.log) + 1;
  // The last save may not have been completed, so the commit must have come after it.
  if (
    previous.savedAt! > previous.changedAt! ||
    index > Math.min(saved.length, previous.state?.commitIndex ?? 0)
  )
    return;
  const says = `${serverName(node)} restarts without entry ${index}, which was committed and in its log when it last saved.`;
  findings.add('violation', 'entries-are-saved', at, { says, index }, [previous.savedAt, crashedAt]);
}
