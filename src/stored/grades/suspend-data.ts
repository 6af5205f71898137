/**
 * Saved work as `P1.ITEM.STOP.SCORES.ANSWERS.RELEASE.STEPS.CHECKSUM`, in ASCII without quotes. SCORES has a key and a base-36 digit
 * for each entry. ANSWERS is compressed JSON for as many of the last entries as fit. RELEASE, such as `1.0.0`, and STEPS, which
 * has the keys of the assigned steps, are optional. Releases that do not know them skip them.
 */
import * as v from 'valibot';
import { compressJson, decompressJson, type Format } from '../../course/encoding/deflate.ts';
import { digest } from '../../course/lesson/ids/digest.ts';
import {
  type Exercise,
  KEY_LENGTH,
  MAX_EXERCISES,
  NO_WORK,
  STEP_KEY_LENGTH,
  type StudentWork,
} from './scoring.ts';

/** `cmi.suspend_data` holds 4,096 characters in SCORM 1.2, and a resend appends one. */
const SUSPEND_LIMIT = 4095;

const ANSWERS_FORMAT: Format = { alphabet: 'form', maxBytes: Infinity };
const DRAFT = '-';
const ENTRY = new RegExp(`(.{${KEY_LENGTH}})(.)`, 'g');
const STEP_KEY = new RegExp(`.{${STEP_KEY_LENGTH}}`, 'g');

const withChecksum = (body: string): string => `${body}.${digest(body, 6)}`;

/** Entries of exercises that the assignment no longer has are the first to be left out. */
export function writeWork(work: StudentWork, exercises: readonly Exercise[], limit = SUSPEND_LIMIT): string {
  const current = new Set(exercises.map(({ key }) => key));
  const entries = [...work.entries]
    .sort(([a], [b]) => Number(current.has(a)) - Number(current.has(b)))
    .slice(-MAX_EXERCISES);
  const scores = entries.map(([key, { score }]) => key + (score?.toString(36) ?? DRAFT)).join('');
  for (let kept = entries.length; ; kept = Math.floor(kept * 0.8)) {
    const answers = entries.slice(entries.length - kept).map(([, entry]) => entry.answers);
    const text = withChecksum(
      [
        'P1',
        work.item,
        work.stop,
        scores,
        compressJson(answers, ANSWERS_FORMAT),
        work.release ?? [],
        (work.release && work.steps?.join('')) ?? [],
      ]
        .flat()
        .join('.'),
    );
    if (text.length <= limit) return text;
    if (kept === 0) return work.steps ? writeWork({ ...work, steps: undefined }, exercises, limit) : text;
  }
}

/** Undefined if the text is damaged or in another format. */
export function readWork(text: string): StudentWork | undefined {
  if (text === '') return NO_WORK;
  const [version, item = '', stop, scores = '', packed = '', ...rest] = text.split('.');
  const release = rest.slice(0, -1).slice(0, 3).join('.');
  const keys = rest.slice(0, -1)[3];
  const steps = keys === '' ? [] : keys?.match(STEP_KEY);
  if (version !== 'P1' || withChecksum(text.slice(0, text.lastIndexOf('.'))) !== text) return undefined;
  try {
    const answers = v.parse(v.array(v.array(v.string())), decompressJson(packed, ANSWERS_FORMAT));
    const entries = [...scores.matchAll(ENTRY)].map(([, key = '', digit = ''], i, all) => {
      const score = digit === DRAFT ? undefined : Number.parseInt(digit, 36);
      return [key, { score, answers: answers.at(i - all.length) ?? [] }] as const;
    });
    return {
      item,
      stop: Number(stop),
      entries: new Map(entries),
      ...(release && { release }),
      ...(steps && { steps }),
    };
  } catch {
    return undefined;
  }
}
