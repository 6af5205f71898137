/** Where students join a room. */
import { separateServer } from '../../../app/shell/class-server.ts';
import { JOIN_PAGE } from '../../../playback/links/class-addresses.ts';

export interface JoinAddress {
  /** For the QR code. */
  readonly link: string;
  /** The page that asks for the room code, as short as it can be typed. */
  readonly typed: string;
}

/**
 * `reported` is the server's address for students. With a separate server they use the lecturer's site instead, because
 * they replay its runs, and so need its version and its protocols.
 */
export function joinAddress(code: string, reported: string): JoinAddress {
  const isSeparate = separateServer() !== undefined;
  const page = new URL(JOIN_PAGE, isSeparate ? location.href : reported).href;
  return {
    link: `${page}#/join/${code}`,
    typed: (isSeparate ? page : `${reported}join`).replace('http://', ''),
  };
}
