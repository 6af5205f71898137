/** Reads whose work a file or folder is from the name that a learning management system gave it. */

export interface FileOwner {
  readonly system: 'Moodle' | 'Canvas';
  readonly student: string;
  readonly id: string | undefined;
  readonly isLate: boolean;
  /** The name under which a file was uploaded. A folder or an online text may have none. */
  readonly uploaded: string | undefined;
}

/**
 * `Ada Byron_71_assignsubmission_file`, or without folders `…_file_raft.ts`. The default group has no id. See Moodle's
 * mod/assign/classes/downloader.php.
 */
const MOODLE = /^(?<student>.{1,255}?)(?:_(?<id>\d+))?_assignsubmission_[a-z\d]+(?:_(?<uploaded>.+)?)?$/;

/**
 * `byronada_LATE_71_9004_raft.ts`, with the ids of the user and of the file, or `byronada_71_text.html`. Anonymous grading
 * gives `LATE_anon_x7Kp2_9004_raft.ts`. See Canvas's lib/content_zipper.rb.
 */
const CANVAS = [
  /^(?<late>LATE_)?(?<student>anon)_(?<id>[a-zA-Z\d]{5})_(?:\d+_(?<uploaded>.+)|(?:text|link)\.html)$/,
  /^(?<student>[\p{Ll}\p{Lo}\p{Lm}\p{M}\d_]{0,255}?)(?<late>_LATE)?_(?<id>\d+)_(?:\d+_(?<uploaded>.+)|(?:text|link)\.html)$/u,
];

export function ownerOf(name: string): FileOwner | undefined {
  // Students choose the end of a name, so the reading that ends first is the system's own.
  const [owner] = [MOODLE, ...CANVAS]
    .flatMap((pattern): FileOwner[] => {
      const { student, id, late, uploaded } = pattern.exec(name.normalize())?.groups ?? {};
      const system = pattern === MOODLE ? 'Moodle' : 'Canvas';
      return student === undefined ? [] : [{ system, student, id, isLate: late !== undefined, uploaded }];
    })
    .toSorted((a, b) => (b.uploaded ?? '').length - (a.uploaded ?? '').length);
  return owner;
}
