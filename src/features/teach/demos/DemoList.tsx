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
import { Dialog } from '../../../views/ui/Dialog.tsx';
import { CopyField } from '../../../app/share/CopyField.tsx';
import { absolute, frameFor } from '../../../app/share/LinkSection.tsx';
import '../../../app/share/share.css';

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

interface DemoLinkDialogProps {
  readonly demo: Demo;
  readonly onClose: () => void;
}

/** The link and the frame that show a demonstration from another slide tool. */
function DemoLinkDialog({ demo, onClose }: DemoLinkDialogProps): ReactElement {
  const hash = writeRoute({ page: 'demos', name: demo.id });
  return (
    <Dialog title={`Link to “${demo.lesson.title}”`} onClose={onClose}>
      <div className="stack">
        <CopyField
          label="Link"
          says="For PowerPoint, Keynote, Google Slides or Beamer. It opens ready to present, and F fills the screen."
          text={absolute(hash)}
          testid="share-link"
          isFirst
        />
        <CopyField
          label="Embed"
          says="For slides that are web pages, such as reveal.js. It plays inside the slide."
          text={frameFor(hash, 'embed=1&look=presentation')}
          testid="share-embed"
        />
        <p>
          For your students: <a href={writeRoute({ page: 'lesson', lesson: demo.source })}>the full lesson</a>
          .
        </p>
      </div>
    </Dialog>
  );
}
