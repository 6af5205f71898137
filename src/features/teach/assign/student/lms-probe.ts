/**
 * Checks that the LMS can be reached. Its own report does not say: after a network error, Moodle queues a beacon and reports success
 * (`DoRequest` in mod/scorm/request.js). Nor does `navigator.onLine`, which is true on Wi-Fi that leads nowhere.
 */

const TIMEOUT_MS = 10_000;

/** Asks for the smallest file of the package. A refusal will do as an answer, but not a server error. */
const isAnswered = (): Promise<boolean> =>
  fetch('imsmanifest.xml', {
    method: 'HEAD',
    cache: 'no-store',
    redirect: 'manual',
    signal: AbortSignal.timeout(TIMEOUT_MS),
  }).then(
    ({ status }) => status < 500,
    () => false,
  );

/** Some players never allow the request, so silence counts only once it has been answered. */
export function lmsProbe(): () => Promise<boolean> {
  let hasWorked = false;
  async function isReachable(): Promise<boolean> {
    const answered = await isAnswered();
    hasWorked ||= answered;
    return hasWorked ? answered : navigator.onLine;
  }
  void isReachable();
  return isReachable;
}
