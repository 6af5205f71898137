/** The pages that are neither lessons nor scenarios, for the home page and for search. */

interface PageLink {
  readonly title: string;
  readonly says: string;
  readonly href: string;
  /** Further words that find it. */
  readonly keywords: string;
}

export const STUDY_PAGES: readonly PageLink[] = [
  {
    title: 'Puzzles',
    says: 'You are the network. Break a protocol.',
    href: '#/puzzles',
    keywords: 'game challenge tasks',
  },
  {
    title: 'Practice problems',
    says: 'Generated exercises with worked solutions.',
    href: '#/practice',
    keywords: 'exercises homework quiz',
  },
  {
    title: 'Exam questions',
    says: 'Model answers, key points and your mistakes.',
    href: '#/exam',
    keywords: 'revision midterm final test',
  },
  {
    title: 'Glossary',
    says: 'Definitions of the course’s terms.',
    href: '#/glossary',
    keywords: 'dictionary vocabulary terminology',
  },
  {
    title: 'Protocol summaries',
    says: 'State, messages and rules, ready to print.',
    href: '#/reference',
    keywords: 'reference cheat sheet',
  },
  {
    title: 'The papers',
    says: 'The literature on a timeline.',
    href: '#/papers',
    keywords: 'bibliography sources history',
  },
];

export const BUILD_PAGES: readonly PageLink[] = [
  {
    title: 'Build a Raft',
    says: 'Seven stages in JavaScript or TypeScript, from the first election to client retries.',
    href: '#/build/raft',
    keywords: 'implement programming code',
  },
  {
    title: 'Build a Paxos',
    says: 'Three stages in which the servers agree on one value.',
    href: '#/build/paxos',
    keywords: 'implement programming code',
  },
  {
    title: 'Check your own Raft',
    says: 'Record the tests of your course’s Go lab, and see the bugs that they miss.',
    href: '#/recording',
    keywords: 'recording debug golang MIT 6.824 6.5840 homework',
  },
];

export const TOOL_PAGES: readonly PageLink[] = [
  ...BUILD_PAGES,
  {
    title: 'The lab',
    says: 'Crash and partition the nodes of a running cluster, in any protocol.',
    href: '#/lab/raft/two-clients',
    keywords: 'simulator sandbox playground workload reset',
  },
  {
    title: 'Design a quorum system',
    says: 'See its fault tolerance and load.',
    href: '#/quorums',
    keywords: 'calculator',
  },
  {
    title: 'Protocol costs',
    says: 'Compare message counts and message delays.',
    href: '#/cost',
    keywords: 'complexity performance',
  },
  {
    title: 'Teach',
    says: 'Lectures, voting, assignments and handouts.',
    href: '#/teach',
    keywords: 'lecturer instructor class projector present votes results export CSV',
  },
  {
    title: 'Demonstrations',
    says: 'Classic moments to present in class, in at most ten minutes each.',
    href: '#/demos',
    keywords: 'demo demos gallery',
  },
  {
    title: 'Lectures',
    says: 'Import your slides, or build and present a lecture.',
    href: '#/lectures',
    keywords: 'slides deck playlist builder teach pdf powerpoint keynote beamer poll',
  },
  {
    title: 'Assignments',
    says: 'Export homework and collect the scores.',
    href: '#/assign',
    keywords: 'SCORM LMS Moodle gradebook CSV',
  },
  {
    title: 'Lesson editor',
    says: 'Write your own lesson in Markdown.',
    href: '#/write',
    keywords: 'author create import',
  },
];
