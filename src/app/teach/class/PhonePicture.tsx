/** The page or image of the current slide on a student's phone. */
import { type ReactElement, useState } from 'react';
import type { ClassScreen, RoomPicture } from '../../../playback/voting/messages.ts';

interface PhonePictureProps {
  readonly wanted: NonNullable<ClassScreen['picture']>;
  /** It may still be that of an earlier slide. */
  readonly received: RoomPicture | undefined;
}

/** Its text stands in for it until it arrives, and then stays for screen readers. The size is kept, so the options below do not move. */
export function PhonePicture({ wanted: { id, aspect, text }, received }: PhonePictureProps): ReactElement {
  const [broken, setBroken] = useState<string>();
  const shown = received?.id === id && broken !== id ? received : undefined;
  return (
    <div className="phone-picture" style={{ aspectRatio: aspect }}>
      {shown && <img src={`data:image/jpeg;base64,${shown.jpeg}`} alt="" onError={() => setBroken(id)} />}
      <div className={shown && 'visually-hidden'}>
        {text.split('\n').map((line, i) => (
          <p key={i} dir="auto">
            {line}
          </p>
        ))}
      </div>
    </div>
  );
}
