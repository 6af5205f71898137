/** Judges terms, votes and elections. A vote is what a server has told a candidate, whatever its votedFor says. */
import {
  isBehind,
  type ObservedLog,
  type RaftClaim,
  termIn,
} from '../../../../protocols/raft/lemmas/observation.ts';
import { electionIn, endInWords } from '../../../../protocols/raft/lemmas/wording.ts';
import type { Breach } from '../../../../engine/lemma.ts';
import { type RecordedCall, type RecordedChange, type RecordedState, serverName } from '../run.ts';
import type { Examiner } from './examiner.ts';
import type { ServerLife } from './lives.ts';

/** What one server has done in one term. */
export interface Participation {
  /** Its state on entering the term, and the position of that change. */
  readonly entered: RecordedState;
  readonly at: number;
  /** Its vote in the term before. */
  readonly earlierVote: RecordedState['votedFor'];
  forgotVoteAt?: number;
}

export class ElectionJudge {
  private readonly examiner: Examiner;
  private readonly terms = new Map<string, Participation>();
  /** The best log that its sender may have had when it built each vote request. */
  private readonly candidateLogs = new Map<RecordedCall, ObservedLog>();
  /** For each server, the positions at which votes have reached it. */
  private readonly arrivals: number[][] = [];

  constructor(examiner: Examiner) {
    this.examiner = examiner;
  }

  changed({ node, state }: RecordedChange, before: RecordedState, life: ServerLife): void {
    const { examiner } = this;
    const [oldTerm, term] = [before.currentTerm!, state.currentTerm!];
    if (term !== oldTerm) {
      const readings = [
        { before: examiner.server(oldTerm, state.log), after: examiner.server(term, state.log) },
      ];
      if (term < oldTerm)
        examiner.examine(node, {
          rules: ['term-grows'],
          readings,
          related: [this.partIn(oldTerm, node)?.at],
        });
      this.terms.set(`${term} ${node}`, { entered: state, at: examiner.at, earlierVote: before.votedFor });
      if (
        state.role === 'candidate' &&
        state.votedFor === serverName(node) &&
        !examiner.term(term).votes[state.votedFor]
      )
        this.cast(node, node, term, []);
    } else if (
      state.votedFor !== before.votedFor &&
      before.votedFor &&
      examiner.term(term).votes[serverName(node)]
    ) {
      const part = this.partIn(term, node);
      if (part && state.votedFor === null) {
        part.forgotVoteAt ??= examiner.at;
        // The program may refuse a second vote in another way.
        const readings = [
          {
            before: examiner.server(term, state.log, { votedFor: before.votedFor }),
            after: examiner.server(term, state.log, { votedFor: null }),
          },
        ];
        examiner.examine(node, { rules: ['vote-is-kept'], readings, weight: 'note' });
      }
    }
    if (state.role === 'leader' && before.role !== 'leader' && !examiner.run.unreliable.has('role'))
      this.actsAsLeader(node, term, before.log, life);
  }

  actsAsLeader(
    node: number,
    term: number,
    log: number | undefined,
    life: ServerLife,
    request?: RecordedCall,
  ): void {
    const { examiner } = this;
    if (examiner.leads(node, term)) return;
    const id = serverName(node);
    const votedFor = examiner.term(term).votes[id]?.candidate;
    const after = examiner.server(term, log, { role: 'leader', votedFor: votedFor ?? id });
    const part = this.partIn(term, node);
    // The votes that it may have counted, whichever term they are from.
    const arrivals = (this.arrivals[node] ?? [])
      .slice(-Math.ceil(examiner.run.servers / 2))
      .filter((at) => at > (part?.at ?? 0));
    const win = { before: examiner.server(term, log, { votedFor }), after, seesReplies: true };
    examiner.examine(node, {
      rules: ['leader-has-quorum'],
      readings: [win],
      explanation: {
        ...(request && { says: `${id} sends ${request.name} in term ${term}, which it has not won.` }),
        evidence: electionIn(examiner.term(term)),
      },
      related: [part?.at, ...arrivals],
    });
    if (after.votedFor !== id) return;
    // It may still save before it sends anything, so only a restart makes this a violation.
    const sent = [{ kind: 'vote', peer: id, term } as const];
    const readings = [{ ...win, sent, saved: examiner.saved(life.disk) }];
    // A vote that it has erased has a note already.
    if (part?.forgotVoteAt === undefined)
      examiner.examine(node, { rules: ['vote-is-saved'], readings, weight: 'note', related: [life.savedAt] });
    examiner.observe(node, { after, sent });
  }

  requested(call: RecordedCall, term: number, { state }: ServerLife): void {
    const { examiner } = this;
    const { from, to, logIndex = 0, logTerm = 0 } = call;
    if (!state) return;
    const { entered = state } = this.partIn(term, from) ?? {};
    const [early, late] = [examiner.log(entered.log), examiner.log(state.log)];
    const log = isBehind(early, late) ? late : early;
    this.candidateLogs.set(call, log);
    const claim: RaftClaim = {
      kind: 'candidacy',
      peer: serverName(to),
      term,
      lastLogIndex: logIndex,
      lastLogTerm: logTerm,
    };
    // Nearly every request names exactly the last entry.
    if (logIndex > 0 && (logIndex !== log.length || logTerm !== termIn(log, logIndex)))
      examiner.remark(from, 'candidate-reports-log', {
        after: examiner.server(term, undefined, { log }),
        sent: [claim],
      });
  }

  granted(call: RecordedCall, term: number, life: ServerLife): void {
    const { examiner } = this;
    const { from, to: node } = call;
    const states = life.statesDuring(call);
    const sent = [{ kind: 'vote', peer: serverName(from), term } as const];
    const log = this.candidateLogs.get(call);
    if (log) {
      const after = examiner.server(term, undefined, { role: 'candidate', log });
      examiner.observe(from, {
        at: call.sent,
        before: examiner.server(term - 1, undefined),
        after,
        saved: () => examiner.server(term, undefined),
      });
    }
    this.cast(node, from, term, log ? states : []);
    const held = states.map(({ currentTerm = term, votedFor }) => ({
      after: examiner.server(currentTerm, undefined, { votedFor }),
      sent,
    }));
    const disks = life.disksDuring(call);
    examiner.examine(node, {
      rules: ['vote-is-recorded'],
      readings: held,
      related: [life.changedAt],
      isTrial: true,
    });
    const after = examiner.server(term, undefined);
    const readings = disks.map((disk) => ({ after, sent, saved: examiner.saved(disk) }));
    examiner.examine(node, { rules: ['vote-is-saved'], readings, related: [life.savedAt, life.changedAt] });
  }

  heard({ from, to }: RecordedCall, term: number): void {
    const { examiner } = this;
    (this.arrivals[from] ??= []).push(examiner.at);
    examiner.observe(from, {
      after: examiner.server(term, undefined),
      received: { kind: 'vote', peer: serverName(to), term },
    });
  }

  /** Without `states`, the voter's log counts as empty. */
  private cast(node: number, candidate: number, term: number, states: readonly RecordedState[]): void {
    const { examiner } = this;
    const earlier = examiner.term(term).votes[serverName(node)]?.candidate;
    const votedFor = serverName(candidate);
    if (earlier === votedFor) return;
    const readings = (states.length > 0 ? states : [undefined]).map((state) => ({
      before: examiner.server(term, state?.log, { votedFor: earlier }),
      after: examiner.server(term, state?.log, { votedFor }),
    }));
    // Nobody else counts a candidate's own vote. If it goes on to count it too, it leads without a majority.
    const weight = earlier === serverName(node) && !examiner.leads(node, term) ? 'note' : 'violation';
    examiner.examine(node, {
      rules: ['vote-is-kept'],
      readings,
      weight,
      related: [this.partIn(term, node)?.forgotVoteAt],
      isTrial: true,
    });
    examiner.examine(node, { rules: ['vote-is-for-current-log'], readings });
  }

  /** How the request overstates its sender's log, if the voter's log is ahead of the true one but not of the claim. */
  overstatement(call: RecordedCall, voter: RecordedState): Breach | undefined {
    const [log, own] = [this.candidateLogs.get(call), this.examiner.log(voter.log)];
    const { from, logIndex, logTerm } = call;
    if (!log || logIndex === undefined || logTerm === undefined) return undefined;
    if ((logTerm - termIn(own, own.length)! || logIndex - own.length) < 0) return undefined;
    return {
      says: `${serverName(from)} asks for votes with index ${logIndex} and term ${logTerm} as its last entry, but its log ${endInWords(log)}.`,
    };
  }

  partIn(term: number, node: number): Participation | undefined {
    return this.terms.get(`${term} ${node}`);
  }
}
