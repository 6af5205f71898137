/** The controls of an embedded view: back, position, next and a link to the full app. */
import { type ReactElement, type ReactNode, type SyntheticEvent, useEffect, useMemo, useState } from 'react';
import { IconButton } from '../../../views/ui/Button.tsx';
import { isOwn } from '../../../course/lesson/ids/id.ts';
import { EMBEDDED_LESSON_ID } from '../../../playback/links/embedded-source.ts';
import { fullAddress } from './address.ts';

type AddressMaker = (address: string) => string;

async function withSourceOf(id: string): Promise<AddressMaker> {
  const [{ ownLesson }, { LONGEST_UNPACKED, packLesson }] = await Promise.all([
    import('../../../app/own-lessons/own-lessons.ts'),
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

/**
 * The address behind *Open in Parley*. On another site's page a frame has storage of its own, so the address of a
 * user's lesson must hold the lesson.
 */
function useFullAddress(lesson: string | undefined): AddressMaker {
  const [maker, setMaker] = useState<AddressMaker>(() => fullAddress);
  useEffect(() => {
    if (lesson !== undefined && isOwn(lesson) && lesson !== EMBEDDED_LESSON_ID)
      void withSourceOf(lesson).then((loaded) => setMaker(() => loaded));
  }, [lesson]);
  return maker;
}

export interface FrameNavProps {
  /** Omitted if the content already shows the title. */
  readonly title?: string;
  /** The id of the lesson, if the frame shows one. */
  readonly lesson?: string;
  /** The position, such as `2 / 7`. */
  readonly place: string;
  readonly onBack: (() => void) | undefined;
  /** The main button. */
  readonly children: ReactNode;
}

export function FrameNav({ title, lesson, place, onBack, children }: FrameNavProps): ReactElement {
  const fullAddress = useFullAddress(lesson);
  // Packing a lesson is too slow for every frame of an animation.
  const { href } = window.location;
  const address = useMemo(() => fullAddress(href), [fullAddress, href]);
  // The URL can change without a render, so it is read again before any use of the link.
  const refresh = ({ currentTarget }: SyntheticEvent<HTMLAnchorElement>): void => {
    currentTarget.href = fullAddress(window.location.href);
  };
  return (
    <nav className="embed-nav" aria-label="Steps" data-step-controls>
      <IconButton icon="step-back" name="Back" variant="default" onClick={onBack} disabled={!onBack} />
      {title === undefined ? (
        <small className="embed-title">{place}</small>
      ) : (
        <h1 className="embed-title">
          <span>{title}</span> <small>{place}</small>
        </h1>
      )}
      {children}
      <a
        className="button button-quiet button-icon embed-open"
        aria-label="Open in Parley"
        title="Open in Parley"
        target="_blank"
        rel="noopener"
        href={address}
        onClick={refresh}
        onPointerDown={refresh}
      >
        <span aria-hidden="true">↗</span>
      </a>
    </nav>
  );
}
