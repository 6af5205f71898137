/** Demonstrations with the ways to use them: alone, in a lecture, from another slide tool, on paper, or as a copy to edit. */
import { type ReactElement, useState } from 'react';
import type { Demo } from '../../../course/lesson/course/demo.ts';
import { writeRoute } from '../../../playback/links/route.ts';
import { Button } from '../../../views/ui/Button.tsx';
import { addItem } from '../lectures/add-item.ts';
import { lectureHandoutAddress } from '../lectures/address.ts';
import { AddToLectureDialog } from '../lectures/AddToLectureDialog.tsx';
import { demoItem } from '../lectures/content/demo-library.ts';
import { DemoCard } from '../lectures/DemoCard.tsx';
import { PresentLink } from '../lectures/PresentLink.tsx';
import { DemoLinkDialog } from './DemoLinkDialog.tsx';

export function DemoList({ demos }: { readonly demos: readonly Demo[] }): ReactElement {
  const [added, setAdded] = useState<Demo>();
  const [linked, setLinked] = useState<Demo>();
  return (
    <>
      <ul className="demo-cards">
        {demos.map((demo) => (
          <DemoCard key={demo.id} demo={demo}>
            <PresentLink lectureKey={demo.lesson.id} />
            <Button variant="quiet" onClick={() => setAdded(demo)}>
              Add to a lecture
            </Button>
            <div className="demo-uses">
              <Button variant="quiet" onClick={() => setLinked(demo)}>
                Link
              </Button>
              <a className="button button-quiet" href={lectureHandoutAddress(demo.lesson.id)}>
                Handout
              </a>
              <a className="button button-quiet" href={writeRoute({ page: 'write', own: demo.lesson.id })}>
                Edit a copy
              </a>
            </div>
          </DemoCard>
        ))}
      </ul>
      {added && (
        <AddToLectureDialog
          title={`Add “${added.lesson.title}” to a lecture`}
          description="It goes to the end, and you can move it in the builder."
          stayLabel="Choose more"
          onAdd={(place) => addItem(demoItem(added), place)}
          onClose={() => setAdded(undefined)}
        />
      )}
      {linked && <DemoLinkDialog demo={linked} onClose={() => setLinked(undefined)} />}
    </>
  );
}
