/** Fits a screen and its picture into one message, because a larger one would close the connection. */
import { CLASS_LIMITS } from './logic/limits.ts';
import type { ClassScreen, RequestOf, RoomPicture } from './logic/messages.ts';

export type Publication = Pick<RequestOf<'publish'>, 'screen' | 'picture'>;

/** For the room's code and key, and Socket.IO's framing. */
const ENVELOPE_BYTES = 500;

export function publicationOf(screen: ClassScreen, picture: RoomPicture | undefined): Publication {
  if (!picture || !screen.picture) return { screen };
  const whole = { screen: { ...screen, picture: { ...screen.picture, id: picture.id } }, picture };
  return new Blob([JSON.stringify(whole)]).size + ENVELOPE_BYTES <= CLASS_LIMITS.messageBytes
    ? whole
    : { screen };
}
