/** Decides which system a whole folder or archive is from, and divides it into submissions by that system's rules. */
import { basename, extname } from '../../../../node/files/paths.ts';
import { mayHoldCode } from '../find-code.ts';
import type { Item } from '../items.ts';
import { blackboard } from './blackboard.ts';
import { canvas } from './canvas.ts';
import { gradescope } from './gradescope.ts';
import { moodle } from './moodle.ts';
import type { ExportSystem, ExportReading, StudentUploads } from './system.ts';

/** Each file or folder is the work of one student. */
export const plain: ExportSystem = {
  id: 'plain',
  name: 'no system',
  read: () => ({ submissions: [], claimed: [] }),
};

export const SYSTEMS: readonly ExportSystem[] = [moodle, canvas, blackboard, gradescope, plain];

export const SYSTEM_IDS = `${SYSTEMS.slice(0, -1)
  .map(({ id }) => id)
  .join(', ')} or ${plain.id}`;

export interface Decision extends ExportReading {
  readonly system: ExportSystem;
}

interface Division {
  readonly submissions: readonly StudentUploads[];
  /** The documents that belong to no student. */
  readonly leftOut: readonly Item[];
}

/** For each item that a reading accounts for, how much of its name the student chose. */
const freeLengths = ({ claimed, submissions }: ExportReading): ReadonlyMap<Item, number> =>
  new Map([
    ...claimed.map((item) => [item, 0] as const),
    ...submissions.flatMap(({ uploads }) =>
      uploads.map(({ item, uploaded = '' }) => [item, uploaded.length] as const),
    ),
  ]);

/** Reads each name by the system that it fits. Students choose its end, so if both fit, the one that ends first gave it. */
function mixed(first: Decision, second: Decision, doubt: string): Decision {
  const [own, other] = [freeLengths(first), freeLengths(second)];
  const kept = new Set(first.claimed.filter((item) => own.get(item)! >= (other.get(item) ?? 0)));
  const parts = [
    first.system.read([...kept]),
    second.system.read(second.claimed.filter((item) => !kept.has(item))),
  ];
  return {
    system: kept.size > 0 ? first.system : second.system,
    submissions: parts.flatMap(({ submissions }) => submissions),
    claimed: parts.flatMap(({ claimed }) => claimed),
    hasRecords: first.hasRecords === true || second.hasRecords === true,
    doubt,
  };
}

/** The system that the user has chosen, or else the one that accounts for the most. */
export function decide(items: readonly Item[], chosen: ExportSystem | undefined): Decision {
  const readAs = (system: ExportSystem): Decision => ({ system, ...system.read(items) });
  if (chosen) {
    const decision = readAs(chosen);
    return decision.claimed.length > 0 ? { ...decision, doubt: undefined } : readAs(plain);
  }
  const readings = SYSTEMS.map(readAs);
  // Students choose the ends of the names, so some of them may also look like those of another system. Of two readings
  // of the same files, Canvas's is the weaker, because no word in the names supports it.
  const [best, ...others] = readings
    .filter(({ claimed, isRuledOut }) => claimed.length > 0 && !isRuledOut)
    .toSorted(
      (a, b) =>
        b.claimed.length - a.claimed.length || Number(a.system === canvas) - Number(b.system === canvas),
    );
  if (!best) return { ...readAs(plain), doubt: readings.find(({ doubt }) => doubt)?.doubt };
  const covered = new Set(best.claimed);
  for (const rival of others) {
    const { system, claimed, submissions, doubt } = rival;
    const other = claimed.find((item) => !covered.has(item));
    if (other)
      return mixed(
        best,
        rival,
        `${best.claimed[0]!.name} is named as in ${best.system.name}, but ${other.name} as in ${system.name}`,
      );
    // Blackboard's `lab_3_1001_attempt_…` and `lab_3_1002_attempt_…` are not two files of Canvas's user 3.
    const isFarFetched = system === canvas && doubt !== undefined && submissions.length === 1;
    if (claimed.length === covered.size && !isFarFetched)
      return mixed(
        best,
        rival,
        `names such as ${claimed[0]!.name} fit both ${best.system.name} and ${system.name}`,
      );
  }
  return best;
}

/** Tables and metadata, and the usual names of documents that are nobody's submission. */
const NO_STUDENT =
  /\.(csv|tsv|xlsx?|ods|ya?ml|json|xml|log)$|^(readme|licen[cs]e|handout|assignment|instructions|rubric|notes|report)[\d _-]*\.\w+$/i;

const stemOf = ({ name, isFolder }: Item): string =>
  (isFolder ? name : basename(name, extname(name))).toLowerCase();

/** Where no system names the students, `ben.pdf` may be all that Ben handed in, unless there is a `ben.ts` or `ben/`. */
export function mayBeOnlyUpload(item: Item, items: readonly Item[]): boolean {
  if (mayHoldCode(item) || NO_STUDENT.test(item.name)) return false;
  const stem = stemOf(item);
  // `ben_report.pdf` also belongs to `ben_raft.ts`.
  const [, author, separator] = /^(.+)([ _-])(?:report|notes)$/.exec(stem) ?? [];
  const hasSameAuthor = (other: string): boolean =>
    other === stem || other === author || (author !== undefined && other.startsWith(author + separator!));
  return !items.some((other) => hasSameAuthor(stemOf(other)) && mayHoldCode(other));
}

/** What the system does not account for was added by hand, and is a submission of its own unless it is nobody's document. */
export function divide(items: readonly Item[], { system, submissions, claimed }: Decision): Division {
  const covered = new Set(claimed);
  const rest = items.filter((item) => !covered.has(item));
  const notes = system === plain ? [] : [`${system.name} did not give it this name, so check whose it is.`];
  const hasRow = (item: Item): boolean =>
    mayHoldCode(item) || (system === plain && mayBeOnlyUpload(item, rest));
  const own = rest.filter(hasRow).map((item) => ({ label: item.label, uploads: [{ item }], notes }));
  return { submissions: [...submissions, ...own], leftOut: rest.filter((item) => !hasRow(item)) };
}
