/** The sequence diagram and the logs at the current event. */
import { memo, type ReactElement, useDeferredValue } from 'react';
import { describeEvent, secondsInWords } from './logic/describe.ts';
import { recordedPicture } from './logic/picture/picture.ts';
import { recordedRaft } from './logic/picture/protocol.ts';
import { sourceOfEvent } from './logic/run.ts';
import { still } from '../../simulator/timeline/playhead.ts';
import { tip } from '../../simulator/timeline/timeline.ts';
import { LogsView } from '../../views/panels/logs/View.tsx';
import { type Marks, MarksContext, NO_MARKS } from '../../views/shared/subject/marks.ts';
import { SequenceView } from '../../views/figures/space-time/sequence/View.tsx';
import { EventControls } from './EventControls.tsx';
import type { OpenRecording } from './store.ts';

const ignore = (): void => undefined;

const Pictures = memo(function Pictures({
  place: { test, finding, isEvidence },
  frames,
  logs,
}: NonNullable<OpenRecording['drawn']>): ReactElement {
  const { event, after } = frames.at(-1)!;
  const protocol = recordedRaft(logs, after.length);
  const { branch, subject, period } = recordedPicture(protocol, frames, finding, isEvidence);
  const moment = tip(branch);
  const index = isEvidence ? finding?.index : undefined;
  const marks: Marks = {
    ...NO_MARKS,
    nodes: new Set(subject.nodes.map(({ node }) => node)),
    subject,
    ...(isEvidence && { step: { from: 0, to: moment.index } }),
    ...(index !== undefined && { firstLogIndex: index - 1 }),
  };
  const shared = { protocol, branch, moment, selection: undefined, onSelect: ignore };
  const source = sourceOfEvent(event);
  return (
    <MarksContext value={marks}>
      <div className="recording-sequence">
        <SequenceView
          {...shared}
          playhead={still(moment.world.now)}
          marks={marks}
          period={period}
          onAct={ignore}
        />
      </div>
      {logs.nodes.length > 1 && (!isEvidence || index !== undefined) && (
        <div className="recording-logs">
          <LogsView
            key={test}
            {...shared}
            viewModel={protocol.viewModel}
            epoch="term"
            before={undefined}
            event={undefined}
          />
        </div>
      )}
      <p className="recording-event" aria-live="polite">
        <span className="aside">{secondsInWords(event.time)}</span> {describeEvent(event, logs)}{' '}
        {source !== undefined && <code>{source}</code>}
      </p>
    </MarksContext>
  );
});

export function RecordingFigure({ verdict, place, drawn: latest }: OpenRecording): ReactElement {
  // A far seek replaces every arrow and entry, and the slider must not wait for that.
  const drawn = useDeferredValue(latest);
  return (
    <section className="recording-figure" aria-label="The recorded run">
      {drawn ? <Pictures {...drawn} /> : <div className="recording-sequence" />}
      <EventControls
        landmarks={latest?.landmarks ?? []}
        place={place}
        events={verdict.tests[place.test]!.events}
      />
    </section>
  );
}
