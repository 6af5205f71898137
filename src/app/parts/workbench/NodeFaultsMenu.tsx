/** The part of a node's menu for faults short of a crash: its clock, its disk and its own rules. */
import type { ReactElement } from 'react';
import type { Action } from '../../../engine/action.ts';
import { durableFields, unsyncedFields } from '../../../engine/disk.ts';
import { clockRateOf } from '../../../engine/node-faults.ts';
import type { Protocol } from '../../../engine/protocol.ts';
import { listInWords } from '../../../engine/words.ts';
import type { Node, World } from '../../../engine/world.ts';
import { Button } from '../../../views/ui/Button.tsx';
import { Select } from '../../../views/ui/Select.tsx';
import { hasTimingFaults, rateInWords } from './fault-choices.ts';

interface NodeFaultsMenuProps {
  readonly protocol: Protocol;
  readonly world: World;
  readonly node: Node;
  readonly act: (action: Action) => void;
  readonly may: (action: Action) => boolean;
}

const RATES = [0.1, 0.5, 1, 2, 10];

function ClockChoice({ protocol, world, node, act, may }: NodeFaultsMenuProps): ReactElement | null {
  const hasTimers = Object.keys(protocol.kinds[node.kind]!.timers(world.setup.options)).length > 0;
  if (!hasTimers || !may({ kind: 'clock', node: node.id, rate: 1 })) return null;
  const rate = clockRateOf(node);
  return (
    <label>
      Clock
      <Select
        isAction
        value={String(rate)}
        choices={[...new Set([...RATES, rate])]
          .sort((a, b) => a - b)
          .map((one) => ({ value: String(one), label: rateInWords(one) }))}
        onChoose={(value) => act({ kind: 'clock', node: node.id, rate: Number(value) })}
      />
    </label>
  );
}

function DiskChoice({ protocol, world, node, act, may }: NodeFaultsMenuProps): ReactElement | null {
  const hasDisk = node.kind !== 'client' && durableFields(protocol, world, node).length > 0;
  if (!hasDisk || !may({ kind: 'disk', node: node.id, syncs: false })) return null;
  const unsynced = unsyncedFields(protocol, world, node);
  return (
    <>
      <label>
        Disk
        <Select
          isAction
          value={node.faults?.synced === undefined ? 'sync' : 'skip'}
          choices={[
            { value: 'sync', label: 'waits for fsync' },
            { value: 'skip', label: 'replies before fsync' },
          ]}
          onChoose={(value) => act({ kind: 'disk', node: node.id, syncs: value === 'sync' })}
        />
      </label>
      {unsynced.length > 0 && <p>A crash now loses its changes to {listInWords(unsynced)}.</p>}
    </>
  );
}

function RuleChoice({ protocol, world, node, act, may }: NodeFaultsMenuProps): ReactElement | null {
  const { switches, kinds } = protocol;
  const off = node.faults?.off ?? [];
  const switched = (rule: string, on: boolean): Action => ({ kind: 'switch', rule, on, node: node.id });
  const choices = Object.entries(switches)
    .filter(
      ([id, { rules }]) => rules.some((rule) => rule in kinds[node.kind]!.rules) && may(switched(id, false)),
    )
    .filter(([id]) => !off.includes(id) && !world.off.includes(id))
    .map(([value, { says }]) => ({ value, label: says }));
  if (choices.length + off.length === 0) return null;
  return (
    <>
      {choices.length > 0 && (
        <label>
          Bug
          <Select
            isAction
            value=""
            choices={[{ value: '', label: `switch a rule off at ${node.id} only` }, ...choices]}
            onChoose={(rule) => act(switched(rule, false))}
          />
        </label>
      )}
      {off.map((rule) => (
        <p key={rule}>
          A rule is off at {node.id}. {switches[rule]?.says}{' '}
          {may(switched(rule, true)) && (
            <Button size="small" onClick={() => act(switched(rule, true))}>
              Switch on
            </Button>
          )}
        </p>
      ))}
    </>
  );
}

export function NodeFaultsMenu(props: NodeFaultsMenuProps): ReactElement | null {
  if (!hasTimingFaults(props.protocol)) return null;
  return (
    <div className="menu-faults">
      <ClockChoice {...props} />
      <DiskChoice {...props} />
      <RuleChoice {...props} />
    </div>
  );
}
