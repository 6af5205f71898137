/** Offers to update the items that play an earlier edition, and asks which release a lecture is from if that is unknown. */
import { type ReactElement, useCallback } from 'react';
import { plural } from '../../../../engine/words.ts';
import { withAccepted } from '../../../../stored/lectures/changes.ts';
import type { Lecture } from '../../../../course/lecture/lecture.ts';
import { withRelease } from '../../../../course/lecture/releases.ts';
import { Button } from '../../../../views/ui/Button.tsx';
import { Notice } from '../../../../views/ui/Notice.tsx';
import { changesInLecture } from '../content/lesson-library.ts';
import { useAsync } from '../../../../app/shell/useAsync.ts';
import type { LectureDraft } from './draft.ts';
import { focusSelectedItem } from './ItemList.tsx';
import { UNRECORDED } from '../../../../stored/editions/releases.ts';

interface ChangesNoticeProps {
  readonly draft: LectureDraft;
  readonly lecture: Lecture;
  readonly onSelect: (index: number) => void;
}

/** A longer list starts closed, so that it does not push the lecture off the screen. */
const MOST_OPEN = 3;

export function ChangesNotice({ draft, lecture, onSelect }: ChangesNoticeProps): ReactElement | null {
  const { value: changes = [] } = useAsync(useCallback(() => changesInLecture(lecture), [lecture]));
  if (changes.length === 0) return null;
  const undecided = changes.filter(({ accepted }) => !accepted);
  const listed =
    undecided.length > 0
      ? undecided
      : changes.toSorted((a, b) => Number(a.isMinor ?? false) - Number(b.isMinor ?? false));
  const count = plural(listed.length, 'item');
  const redundant = changes.filter(({ isRedundant }) => isRedundant).length;
  const asking = changes.filter(({ hasOtherQuestions }) => hasOtherQuestions).length;
  const edit = (change: (old: Lecture) => Lecture): void => {
    focusSelectedItem();
    draft.edit(change);
  };
  return (
    <Notice tone="gold">
      <p>
        {undecided.length > 0
          ? `Which release of Parley was this lecture made with? It does not say, and that matters for ${count}. Choose the one whose steps you recognize below; you can undo it. Until then, it is read as ${UNRECORDED[0]}.`
          : `An update is available for ${count}${asking > 0 ? `, and would change or remove the questions of ${asking}` : ''}. The lecture stays as it is until you accept it. Students who have begun an assignment keep their edition and their points.`}
      </p>
      <details className="builder-changes" open={listed.length <= MOST_OPEN}>
        <summary>
          {undecided.length > 0 ? 'What differs' : 'What would change'} in {count}
        </summary>
        <ul>
          {listed.map(({ index, says, accepted }) => (
            <li key={index}>
              <Button variant="quiet" size="small" onClick={() => onSelect(index)}>
                Item {index + 1}
              </Button>
              <span>
                {`${says}. `}
                {accepted && (
                  <a
                    href={`#/${lecture.items[index]?.kind === 'demo' ? 'demos' : 'lesson'}/${accepted.target}`}
                    target="_blank"
                    rel="noreferrer"
                  >
                    See the new edition
                  </a>
                )}
              </span>
            </li>
          ))}
        </ul>
      </details>
      <div className="flow">
        {undecided.length > 0 ? (
          UNRECORDED.toReversed().map((release) => (
            <Button key={release} onClick={() => edit((old) => withRelease(old, release))}>
              Made with {release}
            </Button>
          ))
        ) : (
          <Button onClick={() => edit((old) => withAccepted(old, changes))}>
            Accept changes{redundant > 0 && `, and remove ${plural(redundant, 'repeated item')}`}
          </Button>
        )}
      </div>
    </Notice>
  );
}
