/** The exercises that this build of the site links to, by id. A single-file export leaves them out, because their interpreter is large. */
export const EXERCISE_TITLES: Readonly<Record<string, string>> =
  import.meta.env.MODE === 'single' ? {} : { raft: 'Build a Raft', paxos: 'Build a Paxos' };

/** The exercise whose saved code a lab's protocol runs, if it is one. */
export const exerciseOfProtocol = (protocol: string): string | undefined =>
  Object.keys(EXERCISE_TITLES).find((id) => protocol === `built-${id}`);
