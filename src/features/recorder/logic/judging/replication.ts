/** Judges logs, acknowledgments and commits. A copy counts if it exists, whether or not the leader has heard of it. */
import {
  commonPrefix,
  type ObservedLog,
  type ObservedServer,
  termIn,
} from '../../../../protocols/raft/lemmas/observation.ts';
import { entryRange } from '../describe.ts';
import {
  callOfEvent,
  type RecordedCall,
  type RecordedChange,
  type RecordedReply,
  type RecordedState,
  serverName,
} from '../run.ts';
import { CHECK_IDS, checkOf } from './checks.ts';
import type { Examiner, StepReading } from './examiner.ts';
import type { ServerLife } from './lives.ts';
import { indexNear, misstatement } from './requests.ts';

export class ReplicationJudge {
  private readonly examiner: Examiner;
  /** Success proves nothing about a request that does not describe the leader's log, such as a bare heartbeat. */
  private readonly unfaithful = new Set<RecordedCall>();

  constructor(examiner: Examiner) {
    this.examiner = examiner;
  }

  changed(change: RecordedChange, before: RecordedState, life: ServerLife): void {
    const { node, state, moved } = change;
    if (moved !== undefined) this.judgeCompaction(node, before, state, moved);
    if (state.log !== before.log || state.currentTerm !== before.currentTerm)
      this.judgeLog(node, before, state, life);
    if (state.matchIndex !== before.matchIndex && before.role !== 'candidate')
      this.judgeMatch(node, before, state);
    if (state.commitIndex! > before.commitIndex!) this.judgeCommit(change, before, life);
  }

  sent(call: RecordedCall, term: number, life: ServerLife): void {
    const { examiner } = this;
    const { from, logIndex = 0, entries = 0 } = call;
    const { leader } = examiner.term(term);
    if (!leader) return;
    const { state, next } = life;
    if (logIndex + entries > leader.log.length && state?.currentTerm === term) {
      if (next?.state.currentTerm === term)
        examiner.observe(from, this.step(from, term, state.log, next.state.log));
      else if (!next && entries > 0) this.giveUp('a server’s last change is missing from the recording');
    }
    const wrong = misstatement(examiner, call, 1);
    if (!wrong) return;
    examiner.findings.add('note', 'request-shows-log', examiner.at, wrong);
    this.unfaithful.add(call);
  }

  answered(
    call: RecordedCall,
    term: number,
    { isYes, matchIndex = Infinity }: RecordedReply,
    life: ServerLife,
  ): void {
    const { examiner } = this;
    const { from, to: node, logIndex = 0, entries = 0 } = call;
    const states = life.statesDuring(call);
    const index = Math.min(logIndex + entries, matchIndex);
    if (life.state?.currentTerm === term && from !== node)
      examiner.observe(node, { after: examiner.server(term, life.state.log) });
    if (!isYes || index <= 0 || this.unfaithful.has(call)) return;
    const sent = [{ kind: 'acknowledgment', peer: serverName(from), term, index } as const];
    const truthful = examiner.examine(node, {
      rules: ['acknowledgment-is-true'],
      readings: states.map(({ currentTerm, log }) => ({ after: examiner.server(currentTerm!, log), sent })),
      // Some leaders draw no conclusion from the reply to a heartbeat.
      weight: entries > 0 ? 'violation' : 'note',
      related: [life.changedAt],
      isTrial: true,
    });
    if (!truthful) return;
    const readings = life
      .disksDuring(call)
      .map((disk) => ({ after: truthful.after, sent, saved: examiner.saved(disk) }));
    examiner.examine(node, {
      rules: ['entries-are-saved'],
      readings,
      related: [life.savedAt, life.changedAt],
    });
    examiner.observe(node, { after: truthful.after });
  }

  /** Switches off the checks of logs for the rest of the test. */
  giveUp(why: string): void {
    const { off } = this.examiner.findings;
    for (const id of CHECK_IDS) if (checkOf(id).needs.includes('log') && !off.has(id)) off.set(id, why);
  }

  private step(
    node: number,
    term: number,
    from: number | undefined,
    to: number | undefined,
    life?: ServerLife,
  ): StepReading & { readonly before: ObservedServer } {
    const { examiner } = this;
    const role = examiner.leads(node, term) ? 'leader' : 'follower';
    // A leader's own copy counts once it is saved. A follower's disk is checked when it replies.
    const saved = role === 'leader' ? examiner.saved(life?.disk) : undefined;
    return {
      before: examiner.server(term, from, { role }),
      after: examiner.server(term, to, { role }),
      saved,
    };
  }

  private judgeCompaction(node: number, before: RecordedState, state: RecordedState, index: number): void {
    const { examiner } = this;
    const was = indexNear(examiner.log(before.log), examiner.run.logs.entryAt(state.log!, index)!, index);
    const says = `${serverName(node)} takes a snapshot through index ${state.lastIncludedIndex}, and index ${index} then holds ${was === undefined ? 'another entry than before' : `the entry that had index ${was}`}.`;
    examiner.findings.add('violation', 'snapshot-keeps-entries', examiner.at, { says, index });
  }

  private judgeLog(node: number, before: RecordedState, state: RecordedState, life: ServerLife): void {
    const { logs } = this.examiner.run;
    const snapshot = logs.prefix(state.log!, state.lastIncludedIndex);
    // A snapshot that the log does not contain replaces all of it.
    const old = logs.prefix(before.log!, state.lastIncludedIndex) === snapshot ? before.log : snapshot;
    const step = this.step(node, state.currentTerm!, old, state.log, life);
    const first = commonPrefix(step.before.log, step.after.log) + 1;
    if (first <= step.before.log.length) this.judgeDeletion(node, step, step.before.log, first);
    this.examiner.examine(node, { rules: ['leader-appends', 'follower-copies-leader'], readings: [step] });
  }

  /** Real requests carry many entries, so this names all of them, and the request that had brought them. */
  private judgeDeletion(node: number, step: StepReading, old: ObservedLog, first: number): void {
    const { examiner } = this;
    const id = serverName(node);
    const { leader, stored } = examiner.term(step.after.currentTerm);
    const copied = examiner.run.events[stored[id]?.at ?? -1];
    const danger =
      first <= examiner.committed
        ? `Entry ${first} is already committed, perhaps by counting this copy.`
        : 'The leader may be counting on this copy.';
    examiner.examine(node, {
      rules: ['only-conflicts-are-deleted'],
      readings: [step],
      explanation: leader
        ? {
            says: `${id} deletes ${entryRange(first, commonPrefix(old, leader.log))}, which its leader ${leader.id} also has. ${danger}`,
          }
        : {},
      related: [copied && callOfEvent(copied)?.sent],
      isTrial: true,
    });
  }

  private judgeMatch(
    node: number,
    before: RecordedState,
    { currentTerm, log, matchIndex, commitIndex }: RecordedState,
  ): void {
    const { examiner } = this;
    if (!examiner.leads(node, currentTerm!)) return;
    matchIndex?.forEach((index, peer) => {
      if (
        peer === node ||
        index <= Math.max(before.matchIndex?.[peer] ?? 0, Math.min(before.commitIndex!, commitIndex!))
      )
        return;
      const leader = examiner.server(currentTerm!, undefined, { role: 'leader' });
      examiner.examine(node, {
        rules: ['match-was-acknowledged'],
        readings: [{ before: leader, after: { ...leader, matchIndex: { [serverName(peer)]: index } } }],
        // Only copies of the leader's own entries are counted.
        weight: termIn(examiner.log(log), index) === currentTerm ? 'violation' : 'note',
      });
    });
  }

  private judgeCommit({ node, state, cause }: RecordedChange, before: RecordedState, life: ServerLife): void {
    const { examiner } = this;
    // The service may install the snapshot later.
    if (cause?.rpc === 'InstallSnapshot' && cause.to === node) return;
    const log = examiner.log(state.log);
    const commits = (commitIndex: number, term: number): StepReading => {
      const step = this.step(node, term, state.log, state.log, life);
      return { ...step, after: { ...step.after, commitIndex } };
    };
    const held = Math.min(state.commitIndex!, log.length);
    // What a majority stored during the entry's own term is committed, whoever notices it and whenever.
    const terms = [state.currentTerm!, termIn(log, held) ?? 0];
    const readings = terms.map((term, i) =>
      i === 0
        ? commits(held, term)
        : { ...commits(held, term), saved: () => examiner.server(term, undefined) },
    );
    if (held > before.commitIndex!)
      examiner.examine(node, { rules: ['commit-has-quorum', 'commit-is-known'], readings });
    if (held < state.commitIndex!)
      examiner.remark(node, 'commit-is-known', commits(state.commitIndex!, state.currentTerm!));
  }
}
