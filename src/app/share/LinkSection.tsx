/** The Share dialog's link, QR code and embed code. */
import { type ReactElement, useState } from 'react';
import { CURRENT_RELEASE } from '../../course/lesson/course/version.ts';
import { messageOf } from '../../engine/words.ts';
import { Button } from '../../views/ui/Button.tsx';
import { LONGEST_LINK, pack, packLesson } from '../../playback/links/short-link.ts';
import { LONGEST_CODE, QrCode } from './QrCode.tsx';
import { exportFailedMessage } from '../shell/download.ts';
import { CopyField } from './CopyField.tsx';

/** The absolute URL of a route. */
export const absolute = (hash: string): string => `${window.location.href.split('#')[0]!}${hash}`;

const withLines = (hash: string, others: string): string =>
  others === '' ? hash : `${hash}${hash.includes('?') ? '&' : '?'}also=${others}`;

/** A frame records its edition, so that an update of the site does not change it. */
const withEdition = (hash: string): string =>
  hash.replace(/^#\/(lesson|demos)\/(?!own-)[\w-]+(?=[/?~]|$)/, `$&.${CURRENT_RELEASE}`);

/** The iframe HTML for a route. */
export const frameFor = (hash: string, parameters = 'embed=1'): string => {
  const [page = ''] = absolute('').split('#');
  const address = `${page}${page.includes('?') ? '&' : '?'}${parameters}${withEdition(hash)}`.replaceAll(
    '&',
    '&amp;',
  );
  return `<iframe src="${address}" title="Parley" width="100%" height="520" style="border:0" allowfullscreen></iframe>`;
};

interface LinkSectionProps {
  /** The long address of the moment. */
  readonly hash: string;
  /** The other branches in URL encoding; empty for none. */
  readonly others: string;
  /** The source of a user's lesson, to include in the link; otherwise empty. */
  readonly own: string;
  /** Whether the QR code is enlarged. */
  readonly isLarge: boolean;
  readonly onLarge: (large: boolean) => void;
}

export function LinkSection({ hash, others, own, isLarge, onLarge }: LinkSectionProps): ReactElement {
  const isOnDisk = window.location.protocol === 'file:';
  // A single-file export already contains the lesson.
  const short = (place: string): string => (own === '' || isOnDisk ? pack(place) : packLesson(place, own));
  const link = absolute(short(withLines(hash, others)));
  // If the link is too long for a QR code, try it without the other branches.
  const brief = link.length <= LONGEST_CODE ? link : absolute(short(hash));
  const hasCode = brief.length <= LONGEST_CODE;
  const code = hasCode && (
    <button
      type="button"
      className="share-code"
      aria-label={isLarge ? 'Back to the dialog' : 'Enlarge the QR code'}
      aria-pressed={isLarge}
      onClick={() => onLarge(!isLarge)}
    >
      <QrCode text={brief} name="QR code of the link" />
    </button>
  );
  if (isLarge)
    return (
      <div className="share-large">
        {code}
        <p className="share-large-link">{brief}</p>
      </div>
    );
  return (
    <section className="share-links" aria-label="Link">
      <div className="share-fields stack">
        {link.length <= LONGEST_LINK ? (
          <>
            <CopyField
              label="Link"
              says={
                isOnDisk
                  ? 'This link leads to a file on this computer: nobody else can open it.'
                  : own === ''
                    ? 'Opens this exact moment, including your actions so far.'
                    : 'The link contains your lesson, without speaker notes, and opens at this moment.'
              }
              text={link}
              testid="share-link"
              isFirst
            />
            <CopyField
              label="Embed"
              says="Puts the interactive figure and its text on your own page."
              text={frameFor(own === '' ? hash : short(hash))}
              testid="share-embed"
            />
          </>
        ) : (
          <p className="share-says">This lesson is too long for a link. Share it as a file instead.</p>
        )}
        {own !== '' && <OwnFile markdown={own} />}
      </div>
      <div className="share-qr">
        {code}
        <p>
          {hasCode
            ? 'Scan it with a phone.'
            : own === ''
              ? 'This link has too many actions for a QR code. Copy it instead.'
              : 'A whole lesson does not fit in a QR code. Share the link or the file.'}
        </p>
        {hasCode && (
          <Button size="small" onClick={() => onLarge(true)}>
            Enlarge
          </Button>
        )}
      </div>
    </section>
  );
}

/** Exports a user's lesson as a standalone HTML file. */
function OwnFile({ markdown }: { readonly markdown: string }): ReactElement {
  const [said, setSaid] = useState('');
  const give = async (): Promise<void> => {
    try {
      setSaid(await (await import('../own-lessons/single-file.ts')).exportHtml(markdown));
    } catch (error) {
      setSaid(exportFailedMessage(messageOf(error)));
    }
  };
  return (
    <div className="share-field">
      <Button onClick={() => void give()}>Download the lesson</Button>
      <p className="share-status" role="status">
        {said}
      </p>
    </div>
  );
}
