/** Keeps a student's work in an LMS through the SCORM 1.2 API. Nothing stays in the browser for its next user. */
import { NO_WORK, scored, totalsOf } from '../../../../stored/grades/scoring.ts';
import { lmsProbe } from './lms-probe.ts';
import { lmsRecord, type ScormApi, succeeds } from './lms-record.ts';
import type { WorkStorage } from './storage.ts';
import { readWork, writeWork } from '../../../../stored/grades/suspend-data.ts';

/** Searches the enclosing frames, and then the windows that opened them. */
export function findApi(): ScormApi | undefined {
  const windows = new Set<Window & { API?: Partial<ScormApi> }>([window]);
  for (const one of windows) {
    for (const next of [one.parent, one.opener as Window | null]) if (next) windows.add(next);
    try {
      if (one.API?.LMSInitialize) return one.API as ScormApi;
    } catch {
      // This window has another origin, but one beyond it may have ours.
    }
  }
  return undefined;
}

/** A duration as `HH:MM:SS`. */
function timespan(ms: number): string {
  const seconds = ms / 1000;
  return [seconds / 3600, (seconds / 60) % 60, seconds % 60]
    .map((part) => String(Math.floor(part)).padStart(2, '0'))
    .join(':');
}

/** Throws a message for the student if the LMS refuses to start. */
export function lmsStorage(api: ScormApi, isReachable = lmsProbe()): WorkStorage {
  if (!succeeds(() => api.LMSInitialize('')))
    throw new Error(
      'Your course site did not start a session. Open the assignment again from the course page.',
    );
  const get = (element: string): string => String(api.LMSGetValue(`cmi.${element}`) ?? '').trim();
  const text = get('suspend_data');
  // A failed read also returns an empty string, which must not pass for a first visit.
  const saved = Number(api.LMSGetLastError()) === 0 ? readWork(text) : undefined;
  const isReview = /^(review|browse)$/.test(get('core.lesson_mode')) || get('core.credit') === 'no-credit';
  const readOnly = !saved
    ? 'Your saved work could not be read, so nothing is being recorded and your grade is unchanged. Reopen the assignment, or ask your lecturer to reset your attempt.'
    : isReview
      ? 'This is a review or preview. New answers are not recorded.'
      : undefined;
  const stored = {
    'core.score.raw': get('core.score.raw'),
    'core.lesson_status': get('core.lesson_status'),
  };
  const { set, commit, resendAll, finish } = lmsRecord(api, stored);
  // Rounding turns the placeholder of an interrupted resend back into its score.
  const earned = Number((Number(stored['core.score.raw']) || 0).toFixed(2));
  let status = /^(completed|passed)$/.exec(stored['core.lesson_status'])?.[0];
  let work = saved ?? NO_WORK;
  let isWritten = true;
  // Without this, an LMS may discard the attempt when the page closes.
  if (!isReview) set('core.exit', 'suspend');
  return {
    kind: 'lms',
    student: { name: get('core.student_name'), id: get('core.student_id') },
    readOnly,
    savedPercent: earned,
    read: () => work,
    write(changed, exercises, isComplete) {
      work = changed;
      if (readOnly !== undefined) return;
      if (isComplete && status === undefined) {
        status = 'completed';
        // A completed attempt cannot be corrected later.
        resendAll();
      }
      const { percent, answered } = totalsOf(scored(exercises, work));
      // These are optional in SCORM 1.2, so a refusal is no failure.
      set('core.score.min', '0');
      set('core.score.max', '100');
      isWritten = [
        set('suspend_data', writeWork(work, exercises)),
        // Replacing the package never takes away credit.
        answered === 0 || percent < earned || set('core.score.raw', String(percent)),
        set('core.lesson_status', status ?? 'incomplete'),
        succeeds(() => api.LMSSetValue('cmi.core.session_time', timespan(performance.now()))),
      ].every(Boolean);
    },
    commit: () => readOnly !== undefined || (commit() && isWritten),
    ...(readOnly === undefined && { remote: { isReachable, resendAll } }),
    close: finish,
  };
}
