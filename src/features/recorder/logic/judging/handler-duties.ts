/** Judges what a handler must do whatever the timing: adopt a later term, and grant a vote that is due. */
import { isBehind, termIn } from '../../../../protocols/raft/lemmas/observation.ts';
import { endInWords } from '../../../../protocols/raft/lemmas/wording.ts';
import { type RecordedCall, type RecordedCallEvent, type RecordedState, serverName } from '../run.ts';
import type { DutyId } from './duties.ts';
import type { ElectionJudge } from './elections.ts';
import type { Examiner } from './examiner.ts';
import type { Accusation } from './findings.ts';
import type { Lapses } from './lapses.ts';
import type { ServerLife } from './lives.ts';

/** With leader stickiness, a server ignores candidates for an election timeout after it has heard from a leader (Ongaro §4.2.3). */
const STICKINESS = 1500;

/** A handler may leave the change of term to another thread, but not for this many of a leader's requests in turn. */
const MOST_IGNORED = 3;

interface Contact {
  /** The latest time at which it led or heard from a leader. */
  leaderAt?: number;
  /** The replies to a later leader since its term last changed. */
  ignored: number[];
  ignoredIn?: number | undefined;
}

export class HandlerDuties {
  private readonly examiner: Examiner;
  private readonly elections: ElectionJudge;
  private readonly lapses: Lapses;
  private readonly contacts = new Map<ServerLife, Contact>();
  /** As `term candidate`, who has asked for votes, and as `term candidate voter`, how many requests have arrived. */
  private readonly asked = new Map<string, number>();
  private readonly candidates = new Map<RecordedCall, RecordedState | undefined>();

  constructor(examiner: Examiner, elections: ElectionJudge, lapses: Lapses) {
    this.examiner = examiner;
    this.elections = elections;
    this.lapses = lapses;
  }

  follow({ kind, call, reply, time }: RecordedCallEvent, life: ServerLife): void {
    const { rpc, term, from, to } = call;
    if (!rpc || term === undefined) return;
    // Such a request may be a pre-vote.
    if (rpc === 'RequestVote' && this.examiner.run.unreliable.has('RequestVoteReply.voteGranted')) return;
    const contact = this.contacts.get(life) ?? { ignored: [] };
    this.contacts.set(life, contact);
    if (kind === 'send' || kind === 'deliver') {
      const key = kind === 'send' ? `${term} ${from}` : `${term} ${from} ${to}`;
      if (rpc === 'RequestVote') this.asked.set(key, (this.asked.get(key) ?? 0) + 1);
      else if (term >= (life.state?.currentTerm ?? term)) contact.leaderAt = time;
      if (rpc === 'RequestVote' && kind === 'send') this.candidates.set(call, life.state);
    }
    const states = kind === 'reply' ? life.statesDuring(call) : [];
    if (states.length === 0) return;
    const maySticky = contact.leaderAt !== undefined && time - contact.leaderAt < STICKINESS;
    if (states.every(({ currentTerm }) => currentTerm! < term)) {
      if (rpc !== 'RequestVote') this.ignoredLeader(call, life, contact);
      else if (!maySticky || states[0]!.role === 'candidate')
        this.note('term-is-adopted', this.keepsTerm(call, life), 2);
    } else if (
      rpc === 'RequestVote' &&
      reply!.isYes === false &&
      !this.examiner.findings.off.has('vote-is-granted')
    )
      this.refused(call, states, contact, maySticky);
  }

  private note(
    rule: DutyId,
    accusation: Accusation,
    repeats: number,
    related: readonly (number | undefined)[] = [],
  ): void {
    this.lapses.add({ rule, at: this.examiner.at, repeats, related, accuse: () => accusation });
  }

  private keepsTerm(
    { from, to, name, term }: RecordedCall,
    { state }: ServerLife,
    acts = 'answers',
  ): Accusation {
    const stays = state!.role === 'leader' ? 'goes on leading' : 'stays in';
    return {
      says: `${serverName(to)} ${acts} ${serverName(from)}’s ${name} of term ${term}, but ${stays} term ${state!.currentTerm}.`,
    };
  }

  private ignoredLeader(call: RecordedCall, life: ServerLife, contact: Contact): void {
    const { examiner } = this;
    const { events } = examiner.run;
    const change = events[life.changedAt!]!;
    const isObeyed =
      change.kind === 'state' &&
      change.cause === call &&
      change.before !== undefined &&
      (['log', 'lastIncludedIndex', 'commitIndex'] as const).some(
        (field) => change.state[field] !== change.before![field],
      );
    const { currentTerm } = life.state!;
    if (contact.ignoredIn !== currentTerm) Object.assign(contact, { ignored: [], ignoredIn: currentTerm });
    // Requests that were under way together give the other thread no time.
    if (call.sent > (contact.ignored.at(-1) ?? -1)) contact.ignored.push(examiner.at);
    if (isObeyed)
      examiner.findings.add(
        'violation',
        'term-is-adopted',
        examiner.at,
        this.keepsTerm(call, life, 'obeys'),
        [life.changedAt],
      );
    else if (contact.ignored.length >= MOST_IGNORED)
      examiner.findings.add(
        'violation',
        'term-is-adopted',
        examiner.at,
        this.keepsTerm(call, life, 'again answers'),
        contact.ignored,
      );
    else if ((life.next?.state.currentTerm ?? Infinity) < call.term!)
      this.note('term-is-adopted', this.keepsTerm(call, life), 2);
  }

  private refused(
    call: RecordedCall,
    states: readonly RecordedState[],
    { leaderAt }: Contact,
    maySticky: boolean,
  ): void {
    const { examiner } = this;
    const { from, to: node, logIndex = 0, logTerm = 0 } = call;
    const [term, voter, candidate] = [call.term!, serverName(node), serverName(from)];
    const part = this.elections.partIn(term, node);
    const { leader, votes } = examiner.term(term);
    if (!part || leader || votes[voter] || this.asked.has(`${term} ${node}`)) return;
    const mayHaveVoted = ({ currentTerm, votedFor, role }: RecordedState): boolean => {
      if (currentTerm !== term) return currentTerm! > term;
      if (role === 'candidate' || role === 'leader') return true;
      if (!votedFor) return false;
      // A vote that is left from an earlier term may have been cast again by a handler that has not replied yet.
      const arrived = this.asked.get(`${term} ${votedFor.slice(1)} ${node}`) ?? 0;
      return (
        votedFor !== part.earlierVote ||
        arrived > Number(votedFor === candidate) ||
        (votedFor === voter && (!role || part.entered.role === 'candidate'))
      );
    };
    const stood = this.candidates.get(call);
    if (!stood || states.some(mayHaveVoted)) return;
    const theirs = examiner.log(stood.log);
    if (states.some(({ log }) => isBehind(theirs, examiner.log(log)))) return;

    const { votedFor, log } = states[0]!;
    const own = examiner.log(log);
    const claimsEnough = states.every((state) => {
      const held = examiner.log(state.log);
      return held.length === 0 || (logTerm - termIn(held, held.length)! || logIndex - held.length) >= 0;
    });
    if (!claimsEnough) {
      // An index that is one too low may be the program's way of counting.
      if (
        stood.currentTerm === term &&
        (logTerm < termIn(theirs, theirs.length)! || logIndex < theirs.length - 1)
      ) {
        const says = `${voter} refuses its vote, because ${candidate} names index ${logIndex} and term ${logTerm} as its last entry. But ${candidate}’s log ${endInWords(theirs)}.`;
        this.note('candidate-shows-last-entry', { says, node: from, sourceAt: call.sent }, 1);
      }
      return;
    }
    const logs =
      own.length === 0 && theirs.length === 0
        ? 'both logs are empty'
        : isBehind(own, theirs)
          ? `${candidate}’s log is more up to date`
          : `both logs are equally up to date`;
    const stale = votedFor
      ? ` Its votedFor still names ${votedFor === voter ? 'itself' : votedFor} from an earlier term.`
      : '';
    const accusation = {
      says: `${voter} refuses ${candidate} its vote in term ${term}, although it has not voted in that term and ${logs}.${stale}`,
    };
    // A sticky server may adopt the term all the same, and how long it sticks is unknown.
    if (leaderAt === undefined)
      examiner.findings.add('violation', 'vote-is-granted', examiner.at, accusation, [part.at]);
    else if (!maySticky || votedFor) this.note('vote-is-granted', accusation, 1, [part.at]);
  }
}
