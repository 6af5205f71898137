/** Converts the lecture record to handout parts. */
import type { Lesson } from '../../../course/lesson/lesson.ts';
import { isOwn } from '../../../course/lesson/ids/id.ts';
import { type HandoutPart, head, type PendingPart } from './part.tsx';
import { drawSeen } from './figures.ts';
import { absolute } from '../../../app/share/LinkSection.tsx';
import { pack } from '../../../playback/links/short-link.ts';
import { LONGEST_CODE, QrCode } from '../../../app/share/QrCode.tsx';
import { isWhatIf, type RecordEntry } from '../../../app/presentation/lecture-record.ts';

/** One figure per entry, with a link and QR code for each what-if. */
export function recordParts(
  lesson: Lesson,
  protocol: string,
  seen: readonly RecordEntry[],
): readonly PendingPart[] {
  if (seen.length === 0) return [];
  const time = (at: number): string =>
    new Date(at).toLocaleTimeString('en', { hour: '2-digit', minute: '2-digit' });
  return [
    head({ ...lesson, protocol }, 'Lecture record'),
    ...seen.map((each, i) => async (): Promise<HandoutPart> => {
      const drawing = await drawSeen(lesson, each);
      // A link to a user's lesson would contain its whole text, which is too long to print.
      const link = isOwn(lesson.id) ? '' : absolute(pack(each.hash));
      const isTried = isWhatIf(each);
      return {
        drawing,
        node: (
          <>
            <h2 className="paper-step">
              <span>{i + 1}</span> {isTried && <em>What if · </em>}
              {each.step}
              <small>{isTried ? `tried at ${time(each.at)}` : `shown at ${time(each.at)}`}</small>
            </h2>
            <div className={isTried ? 'paper-seen paper-tried' : 'paper-seen'}>
              <div>
                <p>{drawing.narration}</p>
                {link !== '' && <a href={link}>{link}</a>}
              </div>
              {isTried && link !== '' && link.length <= LONGEST_CODE && <QrCode text={link} name={link} />}
            </div>
          </>
        ),
      };
    }),
  ];
}
