/** Released lessons that were renamed or merged. Separate from `redirects.ts` because every page loads this table. */

/** The current id for each former id. */
export const movedLessons = new Map<string, string>([
  ['generals-loyal-commander', 'generals-treacherous-commander'],
  ['paxos-dies-in-prepare', 'paxos-dies-in-accept'],
  ['raft-what-breaks', 'raft-why-every-rule'],
  ['pbft-four-lines', 'pbft-three-phases'],
  ['pbft-two-faces', 'pbft-overlap'],
]);

/** The id that a lesson has today. */
export const currentLessonId = (id: string): string => movedLessons.get(id) ?? id;
