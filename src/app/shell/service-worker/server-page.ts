/** Asks the server for the page, on behalf of a copy that has a stored one to fall back on. */

/** How long a silent server is waited for, in ms. */
const TIMEOUT_MS = 5000;

/** The statuses with which a server or a proxy may ask for a login. */
const LOGIN_STATUSES = [401, 403, 407];

/** Resolves after the timeout, unless the wait is for the user, who is typing a password into the browser's own dialog. */
function timeout(url: string): Promise<undefined> {
  return new Promise((resolve) => {
    const timer = setTimeout(resolve, TIMEOUT_MS);
    // A request without credentials opens no dialog. The query is left out, since a login's ticket works only once.
    const options = { method: 'HEAD', credentials: 'omit', redirect: 'manual', cache: 'no-store' } as const;
    fetch(new Request(url.replace(/[?#].*/, ''), options)).then(
      ({ status }) => status === 401 && clearTimeout(timer),
      () => undefined,
    );
  });
}

/** A page, a redirect or a demand to log in. Undefined if the server is unreachable, silent or broken. */
export async function serverPage(request: Request): Promise<Response | undefined> {
  const response = await Promise.race([
    fetch(request, { cache: 'no-cache' }).catch(() => undefined),
    timeout(request.url),
  ]);
  return response &&
    (response.ok || response.type === 'opaqueredirect' || LOGIN_STATUSES.includes(response.status))
    ? response
    : undefined;
}
