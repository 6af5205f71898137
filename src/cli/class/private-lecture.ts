/**
 * Hands a lecture to its lecturer's browser. It is not a file of the site, which students can read and which a browser may
 * have cached with last week's lecture.
 */
import { randomBytes } from 'node:crypto';
import type { RequestListener } from 'node:http';
import { hashOf } from '../../features/teach/class/node/rooms.ts';
import { classLectureRoute, LECTURE_FOLDER, PASSWORD_HEADER } from '../../playback/links/class-addresses.ts';

interface PrivateLecture {
  /** Contains the key. */
  readonly route: string;
  readonly handler: RequestListener;
}

interface Connection {
  readonly localAddress?: string | undefined;
  readonly remoteAddress?: string | undefined;
}

const isFromThisMachine = ({ localAddress, remoteAddress = '' }: Connection): boolean =>
  remoteAddress === localAddress || /^(::ffff:)?127\./.test(remoteAddress);

/**
 * `isLocalOnly` also keeps out a student who has read the key on the projector. Other requests go to `serveSite`.
 * The `password` for opening rooms, if there is one, goes with the lecture.
 */
export function privateLecture(
  archive: Uint8Array,
  isLocalOnly: boolean,
  serveSite: RequestListener,
  password: () => string | undefined,
): PrivateLecture {
  const key = randomBytes(12).toString('hex');
  return {
    route: classLectureRoute(key),
    handler(request, response) {
      // The comparison is between hashes, so its timing says nothing about the key.
      if (request.method !== 'GET' || hashOf(request.url ?? '') !== hashOf(`/${LECTURE_FOLDER}${key}`))
        serveSite(request, response);
      else if (isLocalOnly && !isFromThisMachine(request.socket)) response.writeHead(403).end();
      else
        response
          .writeHead(200, {
            'content-type': 'application/zip',
            'cache-control': 'no-store',
            [PASSWORD_HEADER]: encodeURIComponent(password() ?? ''),
          })
          .end(archive);
    },
  };
}
