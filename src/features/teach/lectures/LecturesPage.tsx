/** Routes the addresses under `#/lectures`. */
import type { ReactElement } from 'react';
import { isOwn } from '../../../course/lesson/ids/id.ts';
import { isSession } from '../../../playback/player/channels.ts';
import { fetched, Loading } from '../../../views/ui/lazy.tsx';
import { variantAt, lectureAddress } from './address.ts';
import { BuilderPage } from './lazy-builder.ts';
import { LectureList } from './LectureList.tsx';
import { Opening } from './Opening.tsx';
import { ClassLecturePage } from './share/ClassLecturePage.tsx';
import { importLink } from './share/import.ts';
import './lectures.css';

const PlayPage = fetched(async () => (await import('./play/PlayPage.tsx')).PlayPage);
const SourcePage = fetched(async () => (await import('./source/SourcePage.tsx')).SourcePage);
const LectureHandout = fetched(async () => (await import('./share/LectureHandout.tsx')).LectureHandout);

export function LecturesPage({
  path: [key, view = '', ...rest],
}: {
  readonly path: readonly string[];
}): ReactElement {
  if (key === undefined) return <LectureList />;
  if (key === 'link' && view === 'class') return <ClassLecturePage secret={rest[0] ?? ''} />;
  if (key === 'link')
    return (
      <Opening load={async () => location.replace(lectureAddress(await importLink(view), 'read'))}>
        {() => <Loading />}
      </Opening>
    );
  if (view === 'edit' && isOwn(key)) return <BuilderPage lectureKey={key} itemId={rest[0]} />;
  if (view === 'source' && isOwn(key)) return <SourcePage lectureKey={key} path={rest} />;
  if (view === 'handout') return <LectureHandout lectureKey={key} variant={variantAt(rest[0])} />;
  if (view === 'speaker' && isSession(rest[0] ?? ''))
    return <PlayPage lectureKey={key} session={rest[0]} path={rest.slice(1)} />;
  return <PlayPage lectureKey={key} startsPresenting={view === 'present'} path={rest} />;
}
