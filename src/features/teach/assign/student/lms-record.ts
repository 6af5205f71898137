/**
 * Sets and commits SCORM elements, and can send the whole record again.
 *
 * Repeating the commit is not enough. Moodle transmits only the elements that differ from what it last tried to
 * transmit, whether or not that arrived (`CollectData` in mod/scorm/datamodels/scorm_12.js), so the repetition would be
 * empty and succeed. A resend therefore commits a placeholder for each element, and then the real value.
 */

export interface ScormApi {
  LMSInitialize(empty: ''): string | boolean;
  LMSFinish(empty: ''): string | boolean;
  LMSCommit(empty: ''): string | boolean;
  LMSGetValue(element: string): string | number | null;
  LMSSetValue(element: string, value: string): string | boolean;
  LMSGetLastError(): string | number;
}

export function succeeds(call: () => string | boolean): boolean {
  try {
    return String(call()) === 'true';
  } catch {
    return false;
  }
}

/** Moodle compares scores as numbers, and rounds them to two decimals for the grade. It refuses more than 100. */
const sameGrade = (score: string): string =>
  (Number(score) + (Number(score) < 100 ? 1e-4 : -1e-4)).toFixed(4);

/** A placeholder differs from its value, but does no harm if the resend is interrupted and the LMS keeps it. */
const PLACEHOLDERS = {
  // Reading trims the space.
  suspend_data: (text: string): string => `${text} `,
  'core.score.raw': sameGrade,
  'core.score.min': sameGrade,
  'core.score.max': sameGrade,
  // An incomplete attempt can be reopened, and then completes itself. `passed` might be untrue, and would be final.
  'core.lesson_status': (status: string): string => (status === 'incomplete' ? 'browsed' : 'incomplete'),
  'core.exit': (): string => '',
};

/** The name of an element, without `cmi.`. */
export type ScormElement = keyof typeof PLACEHOLDERS;

/**
 * While a page closes, Moodle's requests can overtake each other, and a placeholder may be what stays. These two then still give the
 * right grade and the right work.
 */
const SAFE_IN_ANY_ORDER: ReadonlySet<ScormElement> = new Set(['suspend_data', 'core.score.raw']);

export interface LmsRecord {
  /** Whether the LMS accepts the value. */
  readonly set: (element: ScormElement, value: string) => boolean;
  /** Whether the LMS reports success, which is no proof that anything arrived. */
  readonly commit: () => boolean;
  /** Makes the next commit send every value that this session has changed. A failed commit does so too. */
  readonly resendAll: () => void;
  /** Ends the session. `isClosing` if the page is being closed. */
  readonly finish: (isClosing: boolean) => void;
}

/** `stored` holds the values with which the session began. */
export function lmsRecord(api: ScormApi, stored: Partial<Record<ScormElement, string>>): LmsRecord {
  const changed = new Map<ScormElement, string>();
  let isInDoubt = false;
  const put = (element: ScormElement, value: string): boolean =>
    succeeds(() => api.LMSSetValue(`cmi.${element}`, value));
  const send = (): boolean => succeeds(() => api.LMSCommit(''));

  function resend(values: readonly (readonly [ScormElement, string])[]): boolean {
    if (values.length === 0) return send();
    for (const [element, value] of values) put(element, PLACEHOLDERS[element](value));
    const isReachable = send();
    // Restore the values even after a failure, because the LMS also commits when the session ends.
    const isRestored = values.map(([element, value]) => put(element, value)).every(Boolean);
    return isReachable && isRestored && send();
  }

  return {
    set(element, value) {
      if (!put(element, value)) return false;
      if ((changed.get(element) ?? stored[element]) !== value) changed.set(element, value);
      return true;
    },
    commit() {
      isInDoubt = !(isInDoubt ? resend([...changed]) : send());
      return !isInDoubt;
    },
    resendAll() {
      isInDoubt = true;
    },
    finish(isClosing) {
      if (isInDoubt) resend([...changed]);
      else if (isClosing) resend([...changed].filter(([element]) => SAFE_IN_ANY_ORDER.has(element)));
      succeeds(() => api.LMSFinish(''));
    },
  };
}
