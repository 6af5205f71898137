/** Opens the lecturer's address of `parley class LECTURE`, and presents at once unless there is a warning. */
import { type ReactElement, useEffect } from 'react';
import { Loading } from '../../../../views/ui/lazy.tsx';
import { keepAddress } from '../../../../app/shell/address.ts';
import { lectureAddress } from '../address.ts';
import { Opening } from '../Opening.tsx';
import { PresentLink } from '../PresentLink.tsx';
import { type ClassLecture, importClassLecture } from './class-lecture.ts';
import { NoticePage } from '../../../../app/workbench/NoticePage.tsx';

export function ClassLecturePage({ secret }: { readonly secret: string }): ReactElement {
  // The address bar may be on the projector.
  useEffect(() => keepAddress('#/lectures'), []);
  return <Opening load={() => importClassLecture(secret)}>{(lecture) => <Imported of={lecture} />}</Opening>;
}

function Imported({ of: { key, warnings, path } }: { readonly of: ClassLecture }): ReactElement {
  const isReady = warnings.length === 0;
  useEffect(() => {
    if (isReady) location.replace(lectureAddress(key, 'present', ...path));
  }, [key, path, isReady]);
  if (isReady) return <Loading />;
  return (
    <NoticePage title="Before you present">
      {warnings.map((warning) => (
        <p key={warning} role="alert">
          {warning}
        </p>
      ))}
      <p className="flow">
        {path.length > 0 && (
          <a className="button button-primary" href={lectureAddress(key, 'present', ...path)}>
            Resume
          </a>
        )}
        <PresentLink lectureKey={key} isPrimary={path.length === 0} />
        <a className="button button-default" href={lectureAddress(key, 'edit')}>
          Edit
        </a>
      </p>
    </NoticePage>
  );
}
