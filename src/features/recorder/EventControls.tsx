/** Steps through a finding's evidence, or steps and seeks through the whole run. */
import type { ReactElement } from 'react';
import { IconButton } from '../../views/ui/Button.tsx';
import { Switch } from '../../views/ui/Switch.tsx';
import { useShortcuts } from '../../app/shell/keyboard.ts';
import type { RecordingPlace } from './messages.ts';
import { goTo } from './store.ts';

export function EventControls({
  place: { at, finding, isEvidence },
  events,
  landmarks,
}: {
  readonly place: RecordingPlace;
  readonly events: number;
  readonly landmarks: readonly number[];
}): ReactElement {
  const cited = finding && isEvidence ? [...finding.evidence, finding].map((one) => one.at) : undefined;
  const [position, count] = cited ? [cited.indexOf(at), cited.length] : [at, events];
  const seek = (to: number): void => {
    if (to >= 0 && to < count) goTo({ at: cited?.[to] ?? to });
  };
  useShortcuts([
    { keys: ['←'], repeats: true, run: () => seek(position - 1) },
    { keys: ['→'], repeats: true, run: () => seek(position + 1) },
  ]);
  const says = `${(position + 1).toLocaleString('en')} of ${count.toLocaleString('en')}`;
  return (
    <div className="recording-controls">
      {!cited && (
        <IconButton
          icon="message-back"
          name="Previous new leader, crash or restart"
          onClick={() => seek(landmarks.findLast((one) => one < at) ?? 0)}
        />
      )}
      <IconButton
        icon="step-back"
        name="Previous event"
        kbd="←"
        aria-disabled={position === 0}
        onClick={() => seek(position - 1)}
      />
      <IconButton
        icon="step-forward"
        name="Next event"
        kbd="→"
        aria-disabled={position === count - 1}
        onClick={() => seek(position + 1)}
      />
      {!cited && (
        <IconButton
          icon="message-forward"
          name="Next new leader, crash or restart"
          onClick={() => seek(landmarks.find((one) => one > at) ?? count - 1)}
        />
      )}
      <input
        type="range"
        aria-label="Event"
        aria-valuetext={says}
        max={count - 1}
        value={position}
        onChange={({ target }) => seek(target.valueAsNumber)}
      />
      <span className="aside recording-position" aria-hidden="true">
        {says}
      </span>
      {finding && (
        <Switch
          label="All events"
          on={!isEvidence}
          onSwitch={(isAll) => goTo(isAll ? { isEvidence: false } : { isEvidence: true, at: finding.at })}
        />
      )}
    </div>
  );
}
