/** The addresses on which a site and a class server agree. */

/** The `meta` element that enables voting. It holds the server's address, or `OWN_SERVER` if that server sent the page. */
export const CLASS_META = 'parley-class';
export const OWN_SERVER = 'on';

/**
 * A copy of the app's page that no release caches. A phone that cached the site earlier would otherwise miss its
 * server or its protocols, and cannot wait for the whole site to download.
 */
export const JOIN_PAGE = 'join.html';

/** Some hosts drop the extension. */
export const isJoinPage = (address: string): boolean => /\/join(\.html)?$/.test(new URL(address).pathname);

/** Whether the address joins a class on the page that the offline cache holds. */
export const joinsFromCache = (address: string): boolean =>
  new URL(address).hash.startsWith('#/join') && !isJoinPage(address);

export const DEFAULT_CLASS_PORT = 4290;

/** Of the password for opening a room. */
export const MAX_SECRET_LENGTH = 200;

/** `server` is the address of the server's folder, or of a page in it. */
export const socketAddress = (server: string): URL => new URL('socket.io/', server);

/** Whether the address means “this device” on every device, so that a phone cannot use it. */
export const isLoopback = (address: string): boolean =>
  /^((.+\.)?localhost\.?|127(\.\d+){3}|0\.0\.0\.0|\[::1?\])$/.test(new URL(address).hostname);

/** The folder from which `parley class LECTURE` sends the lecture, under a random key. */
export const LECTURE_FOLDER = 'class-lecture/';

/** The route that fetches and presents that lecture. */
export const classLectureRoute = (key: string): string => `#/lectures/link/class/${key}`;

/** The header in which that lecture comes with the password for opening rooms. */
export const PASSWORD_HEADER = 'parley-password';

/** The route that gives a browser that password, if there is no lecture. A fragment reaches no proxy's log. */
export const lecturerRoute = (password: string): string => `#/teach/${encodeURIComponent(password)}`;
