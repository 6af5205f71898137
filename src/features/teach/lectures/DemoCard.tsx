/** A demonstration's picture, title, time and summary, so that a lecturer can choose it without opening it. */
import { type ReactElement, type ReactNode, useCallback, useRef } from 'react';
import { type Demo, hasChallenge } from '../../../course/lesson/course/demo.ts';
import { useSize } from '../../../views/shared/drawing/size.ts';
import { formatMinutes } from '../../../app/course/duration.ts';
import { demoItem, demoLecture } from './content/demo-library.ts';
import { type LoadedItem, loadParts } from './content/load-items.ts';
import { Thumbnail } from './Thumbnail.tsx';
import { useAsync } from '../../../app/shell/useAsync.ts';
import './demo-card.css';
import './lectures.css';

interface DemoCardProps {
  readonly demo: Demo;
  /** Leaves out the summary. */
  readonly isBrief?: boolean;
  /** Its buttons. */
  readonly children: ReactNode;
}

const loadCover = async (demo: Demo): Promise<LoadedItem | undefined> =>
  (await loadParts(demoItem(demo), demoLecture(demo)))[demo.cover.step];

export function DemoCard({ demo, isBrief, children }: DemoCardProps): ReactElement {
  const { value: loaded } = useAsync(useCallback(() => loadCover(demo), [demo]));
  const box = useRef<HTMLDivElement>(null);
  const size = useSize(box);
  const { title, minutes } = demo.lesson;
  return (
    <li className="demo-card" data-demo={demo.id}>
      <div ref={box} className="demo-picture">
        {size && <Thumbnail of={loaded} stop={demo.cover.stopNumber} width={size.width} />}
      </div>
      <hgroup>
        <h3>{title}</h3>
        <p className="mute">
          <span>{formatMinutes(minutes)}</span>
          {hasChallenge(demo) && <b className="demo-challenge">Challenge</b>}
        </p>
      </hgroup>
      {!isBrief && <p>{demo.summary}</p>}
      <div className="flow" role="group" aria-label={title}>
        {children}
      </div>
    </li>
  );
}
