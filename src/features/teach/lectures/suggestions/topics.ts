/** Which protocol each slide is about. “Normal operation” does not say, so the slides around it decide. */
import { phraseOf, type Slide } from './slides.ts';

/** By the id of the topic: its names, and terms that the other topics seldom use. */
const VOCABULARY: Readonly<Record<string, string>> = {
  quorums:
    'quorum system, quorum consensus, CAP theorem, ABD, atomic register, read quorum, write quorum, version number, sloppy, partition tolerance',
  raft: 'Raft, AppendEntries, append entries, RequestVote, nextIndex, current term, election timeout, follower log, joint consensus',
  paxos: 'Paxos, synod, acceptor, ballot, proposal number, learner',
  vr: 'viewstamped, VR, PrepareOK, DoViewChange, StartViewChange, op number, commit number',
  'two-phase-commit': 'two-phase commit, 2PC, atomic commit, transaction coordinator, vote yes, vote no',
  generals: 'Byzantine generals, lieutenant, traitor, loyal, oral message',
  pbft: 'PBFT, BFT, Byzantine fault tolerance, pre-prepare, prepared certificate, stable checkpoint, digest',
};

/** Terms of the field that belong to no protocol. Other subjects use one of them now and then, but not several. */
const FOUNDATIONS =
  'state machine replication, replicated state machine, state machine approach, replicated log, replica, consensus, fault tolerant, fault tolerance, failure detector, crash failure, fail-stop, FLP, asynchronous system, asynchronous model, partial synchrony, total order broadcast, atomic broadcast, linearizability, quorum, network partition, distributed system'
    .split(', ')
    .map(phraseOf);
const MIN_FOUNDATIONS = 3;

/** Whether a deck is about fault-tolerant distributed systems, even if it teaches no protocol. */
export const teachesFoundations = (slides: readonly Slide[]): boolean =>
  FOUNDATIONS.filter((term) => slides.some(({ title, text }) => title.includes(term) || text.includes(term)))
    .length >= MIN_FOUNDATIONS;

/** Whether a topic is recognized by its vocabulary. The others, such as the foundations, go with any protocol. */
export const isProtocolTopic = (topic: string): boolean => Object.hasOwn(VOCABULARY, topic);

const TITLE_WEIGHT = 3;
/** A slide's weight falls by these factors with each slide of distance. A section is named at its start, so earlier slides count more. */
const DECAY = { earlier: 0.8, later: 0.5 };
/** Every slide of the deck keeps this weight, which settles a long stretch without any name. */
const DECK_WEIGHT = 0.05;
/** A topic with less evidence in the whole deck is only mentioned. */
const MIN_EVIDENCE = 3;

/** For each slide, the topic with the most evidence around it. A deck on another subject has none. */
export function topicsOf(slides: readonly Slide[]): readonly (string | undefined)[] {
  const taught = Object.entries(VOCABULARY)
    .map(([topic, list]) => {
      const all = list.split(', ').map(phraseOf);
      const evidence = slides.map(
        ({ title, text }) =>
          (all.some((one) => title.includes(one)) ? TITLE_WEIGHT : 0) +
          all.filter((one) => text.includes(one)).length,
      );
      return { topic, evidence };
    })
    .filter(({ evidence }) => evidence.reduce((sum, n) => sum + n, 0) >= MIN_EVIDENCE);
  return slides.map((_, at) => {
    const weightOf = (i: number): number =>
      DECK_WEIGHT + (i < at ? DECAY.earlier : DECAY.later) ** Math.abs(i - at);
    return taught
      .map(({ topic, evidence }) => ({
        topic,
        support: evidence.reduce((sum, n, i) => sum + n * weightOf(i), 0),
      }))
      .sort((a, b) => b.support - a.support)[0]?.topic;
  });
}
