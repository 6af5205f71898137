/** The Share dialog's links to handouts and assignments. */
import type { ReactElement } from 'react';
import { plainId } from '../../../course/lesson/ids/id.ts';
import { writeRoute } from '../../../playback/links/route.ts';
import { handoutAddress } from './variant.ts';
import { isWhatIf, recordOf } from '../../../app/presentation/lecture-record.ts';

const describeRecord = (stops: number, whatIfs: number): string =>
  `${stops === 1 ? 'one stop' : `${stops} stops`} shown, ${whatIfs === 0 ? 'nothing else tried' : whatIfs === 1 ? 'one what-if tried' : `${whatIfs} what-ifs tried`}`;

/** `lesson` is the lesson's id. */
export function PrintSection({ lesson }: { readonly lesson: string }): ReactElement {
  const seen = recordOf(lesson);
  const whatIfs = seen.filter(isWhatIf).length;
  return (
    <section className="share-part" aria-label="Print or assign">
      <h3>Print or assign</h3>
      <p className="share-says">A handout has the figures and questions, with or without the answers.</p>
      <div className="share-row flow">
        <a className="button button-default button-medium" href={handoutAddress(lesson)}>
          Handout
        </a>
        <a className="button button-default button-medium" href={`#/assign/lesson/${plainId(lesson)}`}>
          Assign
        </a>
        {seen.length > 0 && (
          <a
            className="button button-default button-medium"
            href={writeRoute({ page: 'handout', lesson, notes: false, seen: true })}
          >
            Lecture record
          </a>
        )}
      </div>
      <p className="share-status">{seen.length > 0 && describeRecord(seen.length - whatIfs, whatIfs)}</p>
    </section>
  );
}
