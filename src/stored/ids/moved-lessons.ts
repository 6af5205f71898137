/** Released lessons that were renamed or merged. Separate from `redirects.ts` because every page loads this table. */

/** The current id for each former id. */
export const movedLessons = new Map<string, string>([
  ['generals-loyal-commander', 'generals-camp'],
  ['paxos-dies-in-prepare', 'paxos-dies-in-accept'],
  ['raft-what-breaks', 'raft-why-every-rule'],
  ['pbft-four-lines', 'pbft-three-phases'],
  ['pbft-two-faces', 'pbft-overlap'],
  ['where-next', 'five-servers'],
  ['generals-om-zero', 'generals-seven'],
  ['generals-three', 'generals-seven'],
  ['generals-treacherous-commander', 'generals-camp'],
  ['leaderless-clocks', 'leaderless-together'],
  ['leaderless-trouble', 'leaderless-together'],
  ['paxos-acceptors-fail', 'paxos-dies-in-accept'],
  ['paxos-remember', 'paxos-already-chosen'],
  ['pbft-answers', 'pbft-one-lies'],
  ['pbft-beside', 'pbft-cost'],
  ['pbft-silent', 'pbft-new-view'],
  ['raft-old-leaders', 'raft-one-leader'],
  ['raft-one-term-back', 'raft-six-followers'],
  ['raft-peace', 'raft-partial-partition'],
  ['raft-terms-and-votes', 'raft-one-leader'],
  ['tangaroa-deposing', 'tangaroa-can-raft'],
  ['tangaroa-proofs', 'tangaroa-can-raft'],
  ['vr-number-twice', 'vr-back-from-nothing'],
  ['vr-prepared', 'vr-primary'],
  ['vr-three-names', 'paxos-beside-raft'],
  ['vr-which-log', 'vr-primary-fails'],
]);

/** The former ids of lessons that were only renamed. The others were merged into a lesson that teaches more. */
export const renamedLessons = new Set<string>();

/** The lessons of the site owner's project. No edition belongs to them, whatever their ids. */
export const projectLessons = new Set<string>();

/** The id that a lesson has today. */
export const currentLessonId = (id: string): string => movedLessons.get(id) ?? id;
