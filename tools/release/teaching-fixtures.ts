/** Lectures, practice problems, lab setups and a class journal, as a release's own code writes and reads them. */
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from '../../src/node/files/paths.ts';
import type { Lecture } from '../../src/course/lecture/lecture.ts';
import { digest } from '../../src/course/lesson/ids/digest.ts';
import type { KindId } from '../../src/course/lesson/course/problem-kinds.ts';
import type { PracticeProblem } from '../../src/features/practice/logic/problem.ts';
import type { PollResult, RequestOf } from '../../src/features/teach/class/logic/messages.ts';
import { samplePoll } from '../testing/class-clients.ts';
import type { Checkout } from './checkout.ts';
import { labLinksAt, type LinkFixture } from './fixtures.ts';

export interface LectureFixture {
  readonly text: string;
  /** What the release read from the text. */
  readonly lecture: Lecture;
}

export interface PracticeFixture {
  readonly kind: KindId;
  readonly seed: number;
  /** The `problemHash` of what the link showed. */
  readonly hash: string;
  /** The correct answer to each part, as a student would type it. */
  readonly answers: readonly string[];
}

export interface JournalFixture {
  /** When it was written, in ms since 1970. Its room expires some hours later. */
  readonly written: number;
  readonly text: string;
  readonly control: RequestOf<'status'>;
  /** A phone that voted for the first option of the open poll. */
  readonly phone: string;
  readonly polls: readonly PollResult[];
}

export const SAMPLE_LECTURE = new URL('sample-lecture.md', import.meta.url);
export const SLIDES_LECTURE = new URL('slides-lecture.md', import.meta.url);

/** The ready-made lectures and the samples, each as its author wrote it and as the release exports it. */
export function lectureFiles(
  { parseLecture, writeLecture }: Checkout,
  folder: string,
): readonly LectureFixture[] {
  const files = readdirSync(join(folder, 'lectures'))
    .filter((name) => name.endsWith('.md'))
    .map((name) => join(folder, 'lectures', name));
  return [...files, SAMPLE_LECTURE, SLIDES_LECTURE].flatMap((file) => {
    const text = readFileSync(file, 'utf8');
    return [...new Set([text, writeLecture(parseLecture(text).lecture!)])].map((version) => ({
      text: version,
      lecture: parseLecture(version).lecture!,
    }));
  });
}

/** Covers the data of a problem but not its wording. */
export const problemHash = ({ table }: PracticeProblem): string => digest(JSON.stringify(table.rows), 6);

export function practiceProblems(checkout: Checkout): readonly PracticeFixture[] {
  const { answerText, generateProblem, kindIds, problemKinds, protocols } = checkout;
  return kindIds.flatMap((kind) =>
    [1, 2, 3, 7, 42, 999].map((seed) => {
      const problem = generateProblem(kind, seed, protocols[problemKinds[kind].protocol]!);
      return { kind, seed, hash: problemHash(problem), answers: problem.parts.map(answerText) };
    }),
  );
}

/** Every setting of Setup, and states that can arise, are set directly or use each column. */
const SETUPS = [
  'raft/three?o=lab.state:3/3_3_4/3_3_5',
  'raft/three?o=preVote:true,lab.state:3/3_3_4;6/-,lab.latency:5-9,lab.loss:0.1,lab.cut:S1>S2',
  'raft/three?o=lab.state:1_1/1_2/1_3',
  'raft/three?o=lab.state:1:X=1_2:Y=2;4/1:X=1/-',
  'raft/five?o=server:7,lab.duplication:0.2,lab.cut:S1>S2_S3>S1',
  'vr/three?o=lab.state:0_0;0/0_1;1/0;1',
  'paxos/three?o=lab.state:3;2;cat/3/1;1;dog',
  'paxos/three?o=lab.state:;7;u/-/;9;w',
  'pbft/four?o=server:7,lab.latency:5-50',
];

export const setupLinks = (checkout: Checkout): readonly LinkFixture[] =>
  SETUPS.flatMap((setup, n) => labLinksAt(checkout, `#/lab/${setup}`, n));

/** A room with two rounds of one question, and an open second question. */
export async function classJournal(checkout: Checkout): Promise<JournalFixture> {
  const { CLASS_LIMITS, EMPTY_SCREEN, openMemoryStore, Rooms } = checkout;
  const folder = mkdtempSync(join(tmpdir(), 'parley-journal-'));
  const file = join(folder, 'journal');
  const store = await openMemoryStore(file, CLASS_LIMITS.records);
  const rooms = new Rooms(store, CLASS_LIMITS);
  const [key, ...phones] = ['a', 'b', 'c', 'd'].map((digit) => digit.repeat(24)) as [string, ...string[]];
  const { code } = await rooms.create({ key });
  const control = { code, key };
  for (const phone of phones) await rooms.join({ code, phone });
  for (const poll of [samplePoll, { ...samplePoll, round: 1 }, { ...samplePoll, id: 'q2' }] as const) {
    await rooms.publish({ ...control, screen: { ...EMPTY_SCREEN, poll } });
    for (const [i, phone] of phones.entries()) {
      const vote = { poll: poll.id, round: poll.round, choices: [poll.round === 0 ? i : 2], seq: 1 };
      await rooms.vote({ code, phone, vote });
    }
  }
  const { polls } = await rooms.results(control);
  await store.close();
  const text = readFileSync(file, 'utf8');
  rmSync(folder, { recursive: true });
  return { written: Date.now(), text, control, phone: phones[0]!, polls };
}
