/** Goes through one test up to its first violation, since later steps may only be its consequences. */
import { type RecordedCallEvent, type RecordedChange, type RecordedRun, serverName } from '../run.ts';
import { AppliedJudge } from './applied.ts';
import { ElectionJudge } from './elections.ts';
import { Examiner } from './examiner.ts';
import type { RecordingFindings } from './findings.ts';
import { livesOf, type ServerLife } from './lives.ts';
import { HandlerDuties } from './handler-duties.ts';
import type { Lapses } from './lapses.ts';
import { blameSender } from './requests.ts';
import { ReplicationJudge } from './replication.ts';
import { commonPrefix } from '../../../../protocols/raft/lemmas/observation.ts';

/** Judges the first state of a server. A save shows only when it saved, and a restart shows which fields it encoded. */
function judgeRestart(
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

const PROGRESS_EVERY = 5000;

export function judge(
  run: RecordedRun,
  lapses: Lapses,
  onProgress?: (events: number) => void,
): RecordingFindings {
  const examiner = new Examiner(run);
  const { findings } = examiner;
  const elections = new ElectionJudge(examiner);
  const replication = new ReplicationJudge(examiner);
  const duties = new HandlerDuties(examiner, elections, lapses);
  const applied = new AppliedJudge(run, findings);
  const seesTerms = !run.unreliable.has('currentTerm');
  const seesLogs = seesTerms && !run.unreliable.has('log');

  function judgeChange(change: RecordedChange, life: ServerLife): void {
    const { node, before, state } = change;
    const term = state.currentTerm!;
    if (!before) return judgeRestart(examiner, change, life);
    elections.changed(change, before, life);
    if (!seesLogs) return;
    // Without a role, the first entry of a term shows who leads it.
    if (
      run.unreliable.has('role') &&
      state.log !== before.log &&
      run.logs.nodes[state.log!]!.term === term &&
      !examiner.term(term).leader
    )
      elections.actsAsLeader(node, term, before.log, life);
    replication.changed(change, before, life);
  }

  function judgeCall({ kind, node, call, reply }: RecordedCallEvent, life: ServerLife): void {
    const { rpc, term } = call;
    if (!rpc || term === undefined) return;
    if (rpc === 'RequestVote') {
      if (kind === 'send') elections.requested(call, term, life);
      else if (kind === 'reply' && reply!.isYes) elections.granted(call, term, life);
      // An answer that was not recorded counts in the author's favor.
      else if (kind === 'return' && reply?.isYes !== false) elections.heard(call, term);
      return;
    }
    if (kind === 'send') elections.actsAsLeader(node, term, life.state?.log, life, call);
    if (!seesLogs || rpc !== 'AppendEntries') return;
    if (kind === 'send') replication.sent(call, term, life);
    else if (kind === 'reply') replication.answered(call, term, reply!, life);
    else if (kind === 'return' && !reply)
      replication.giveUp('a leader receives a reply that is missing from the recording');
  }

  const starts = livesOf(run);
  const lives: ServerLife[] = [];
  const seesSaves = run.events.some((event) => event.kind === 'save' && event.state);
  let missesDisk = false;
  for (let at = 0; at < run.events.length && !findings.violation; at++) {
    const event = run.events[at]!;
    if (at % PROGRESS_EVERY === 0) onProgress?.(at);
    if (event.kind === 'link' || event.kind === 'stuck') continue;
    if (event.kind === 'start') lives[event.node] = starts.get(at)!;
    const life = lives[event.node]!;
    examiner.at = at;
    life.follow(event, at, seesSaves);
    missesDisk ||=
      event.kind === 'reply' &&
      event.reply!.isYes === true &&
      life.disksDuring(event.call).includes(undefined);
    if (event.kind === 'state' && seesTerms) judgeChange(event, life);
    else if (event.kind === 'apply') applied.applied(event, at, life);
    else if ('call' in event) {
      judgeCall(event, life);
      if (seesTerms) duties.follow(event, life);
      if (event.kind === 'deliver' && event.call.rpc === 'InstallSnapshot')
        applied.receivesSnapshot(at, life);
    }
  }
  blameSender(examiner, elections, lives);
  for (const id of ['vote-is-saved', 'entries-are-saved'] as const)
    if ((!seesSaves || missesDisk) && !findings.off.has(id))
      findings.off.set(
        id,
        seesSaves
          ? 'what was saved before some replies is unknown'
          : 'no saved state is recorded, so only restarts are checked',
      );
  return findings;
}
