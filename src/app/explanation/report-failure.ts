/** A forecast or lookahead may run while the page renders, where an exception would take the figure with it. */

const reported = new WeakSet<object>();

/** Reports an exception as uncaught, which `RunFailure` shows. It does so once for each `subject`, so that the user can still step on. */
export function reportingFailure<T>(compute: () => T, subject: object = compute): T | undefined {
  try {
    return compute();
  } catch (error) {
    if (!reported.has(subject)) setTimeout(() => reportError(error));
    reported.add(subject);
    return undefined;
  }
}
