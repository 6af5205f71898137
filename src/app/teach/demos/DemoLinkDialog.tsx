/** The link and the frame that show a demonstration from another slide tool. */
import type { ReactElement } from 'react';
import type { Demo } from '../../../course/lesson/course/demo.ts';
import { writeRoute } from '../../../playback/links/route.ts';
import { Dialog } from '../../../views/ui/Dialog.tsx';
import { CopyField } from '../../parts/share/link/CopyField.tsx';
import { absolute, frameFor } from '../../parts/share/link/LinkSection.tsx';
import '../../parts/share/share.css';

interface DemoLinkDialogProps {
  readonly demo: Demo;
  readonly onClose: () => void;
}

export function DemoLinkDialog({ demo, onClose }: DemoLinkDialogProps): ReactElement {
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
