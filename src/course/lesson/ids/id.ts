/** Lesson and step ids, as used in URLs. */

/** The maximum length of an id derived from a title. */
const MAX_LENGTH = 48;

/** Derives an id from a title; empty if it has no Latin letters or digits. */
export const idFrom = (title: string): string =>
  title
    .normalize('NFKD')
    .replace(/\p{M}/gu, '')
    .replaceAll('ß', 'ss')
    .toLowerCase()
    .split(/[^a-z\d]+/)
    .join(' ')
    .trim()
    .slice(0, MAX_LENGTH)
    .trim()
    .replaceAll(' ', '-');

/** Whether a title has words that its id leaves out, so that different titles may get the same id. */
export const hasOtherScript = (title: string): boolean => /(?:(?!\p{sc=Latin})\p{L}\p{M}*){2}/u.test(title);

/** A file name for a title, without an extension. Unlike an id, it keeps the letters of every script. */
export const fileStemFrom = (title: string): string =>
  hasOtherScript(title)
    ? [...(title.toLowerCase().match(/[\p{L}\p{M}\d]+/gu) ?? []).join('-')].slice(0, MAX_LENGTH).join('')
    : idFrom(title);

/** A lesson's id without the edition (after `.`) or the user's run (after `~`) that an address may add. */
export const plainId = (id: string): string => id.split(/[.~]/, 1)[0]!;

/** The edition that an id names, if any. */
export const editionIn = (id: string): string | undefined => /^[^.~]*\.([^~]+)/.exec(id)?.[1];

/** The id of a lesson as a release had it, which is `LESSON.RELEASE`. */
export const editionId = (id: string, release: string): string =>
  id.replace(/^[^~]*/, `${plainId(id)}.${release}`);

/** Whether an id names one of the user's own lessons, which only their browser has. */
export const isOwn = (id: string): boolean => id.startsWith('own-');

/** Starts the ids of a demonstration's lesson and of the lecture that presents it alone. No author can write such an id. */
export const DEMO_PREFIX = 'demo--';

/** The id of what stands for unshown steps and stops in a students' copy. */
export const omittedId = (index: number): string => `omitted-${index + 1}`;
export const isOmittedStop = (id = ''): boolean => /^omitted-\d+$/.test(id);

/** Starts the id of the lesson that stands for a lecture. */
export const LECTURE_PREFIX = 'lecture:';

/** The id of the lecture's item that a part belongs to. */
export const wholeItemId = (partId: string): string => partId.split('.', 1)[0]!;
