/** The search form's choices about time: a lasting partition for progress, and punctual timers for safety. */
import type { ReactElement } from 'react';
import { FINER_FAULTS, type FinerFault } from './logic/search-types.ts';
import type { Protocol } from '../../engine/protocol.ts';
import { Select } from '../../views/ui/Select.tsx';
import { Switch } from '../../views/ui/Switch.tsx';
import { hasTimingFaults } from '../../app/workbench/fault-choices.ts';
import type { SearchOptions } from './search-options.ts';

const FAULT_LABELS: Readonly<Record<FinerFault, string>> = {
  pause: 'Nodes can pause',
  clock: 'Clocks can be wrong',
  slow: 'Links can be slow',
  disk: 'Nodes can reply before fsync',
};

interface TimingFieldsProps {
  readonly protocol: Protocol;
  readonly settings: SearchOptions;
  readonly isProgress: boolean;
  readonly onChange: (settings: SearchOptions) => void;
}

export function TimingFields({
  protocol,
  settings,
  isProgress,
  onChange,
}: TimingFieldsProps): ReactElement | null {
  const { punctual = false, faults = [], partialPartition = false } = settings;
  if (isProgress)
    return (
      <Switch
        label="Keep a partial partition"
        says="Some links stay cut after the other faults end, but a quorum can still communicate."
        on={partialPartition}
        onSwitch={(on) => onChange({ ...settings, partialPartition: on })}
      />
    );
  if (!hasTimingFaults(protocol)) return null;
  return (
    <div className="checker-field stack">
      <label className="checker-field stack">
        <span className="label">Timers</span>
        <Select
          className="checker-select"
          value={punctual ? 'punctual' : 'any'}
          choices={[
            { value: 'any', label: 'May expire at any moment' },
            { value: 'punctual', label: 'Expire on time, with more faults to choose' },
          ]}
          onChoose={(value) => onChange({ ...settings, punctual: value === 'punctual' })}
        />
      </label>
      {punctual &&
        FINER_FAULTS.map((fault) => (
          <Switch
            key={fault}
            label={FAULT_LABELS[fault]}
            on={faults.includes(fault)}
            onSwitch={(on) =>
              onChange({
                ...settings,
                faults: on ? [...faults, fault] : faults.filter((one) => one !== fault),
              })
            }
          />
        ))}
    </div>
  );
}
