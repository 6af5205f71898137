/** The address behind *Open in Parley*. */
import { useEffect, useState } from 'react';
import { isOwn } from '../../../course/lesson/ids/id.ts';
import { EMBEDDED_LESSON_ID } from '../../../playback/links/embedded-source.ts';
import { fullAddress } from './address.ts';

type AddressMaker = (address: string) => string;

async function withSourceOf(id: string): Promise<AddressMaker> {
  const [{ ownLesson }, { LONGEST_UNPACKED, packLesson }] = await Promise.all([
    import('../../parts/own-lessons/own-lessons.ts'),
    import('../../../playback/links/short-link.ts'),
  ]);
  const own = await ownLesson(id);
  return (address) => {
    const url = new URL(fullAddress(address));
    const packed = own && packLesson(url.hash, own.markdown);
    // A longer lesson did not come in a link, so the frame shares its storage with the site.
    if (packed && packed.length <= LONGEST_UNPACKED) url.hash = packed;
    return url.href;
  };
}

/** On another site's page a frame has storage of its own, so the address of a user's lesson must hold the lesson. */
export function useFullAddress(lesson: string | undefined): AddressMaker {
  const [maker, setMaker] = useState<AddressMaker>(() => fullAddress);
  useEffect(() => {
    if (lesson !== undefined && isOwn(lesson) && lesson !== EMBEDDED_LESSON_ID)
      void withSourceOf(lesson).then((loaded) => setMaker(() => loaded));
  }, [lesson]);
  return maker;
}
