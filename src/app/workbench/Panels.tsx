/** Draws a panel as the main picture, or chooses and arranges the panels that support it. */
import { type ReactElement, useMemo, useRef, useState } from 'react';
import type { NodeId } from '../../engine/world.ts';
import type { Panel } from '../../course/lesson/lesson.ts';
import type { Picture } from '../../course/lesson/picture.ts';
import type { Player } from '../../playback/player/player.ts';
import type { Moment } from '../../simulator/timeline/timeline.ts';
import { MotionRoot } from '../../views/ui/MotionRoot.tsx';
import { Segmented } from '../../views/ui/Segmented.tsx';
import type { Pickable } from '../../views/shared/input/network-input.ts';
import type { PanelProps } from '../../views/panels/Panel.tsx';
import { panels } from '../../views/panels/panels.ts';
import type { PartitionInput } from '../../views/shared/partition/RowPartition.tsx';
import type { Selection } from '../../views/shared/input/selection.ts';
import { useSize } from '../../views/shared/drawing/size.ts';
import { TEXT_THROTTLE_MS, usePlayer } from './hooks.ts';
import { panelsOffered } from './panel-choice.ts';
import { useMarks } from '../../views/shared/subject/marks.ts';
import { fullestMoments } from '../../views/shared/subject/step-moments.ts';
import { RoomFor } from '../../views/ui/RoomFor.tsx';
import { Select } from '../../views/ui/Select.tsx';

interface PanelSource {
  readonly player: Player;
  /** The figure's main picture. */
  readonly main: Picture;
  /** The run that is shown beside this one. */
  readonly other?: Player | undefined;
  readonly isPresented?: boolean | undefined;
  readonly selection: Selection | undefined;
  readonly onSelect: (selection: Selection | undefined) => void;
  readonly pickable?: Pickable | undefined;
  /** Identifies the figure if there are several. */
  readonly of?: string | undefined;
  /** The viewpoint node. */
  readonly viewpoint?: NodeId | undefined;
}

function usePanelProps(source: PanelSource): PanelProps {
  const { player, other, selection, onSelect, pickable, of, isPresented, viewpoint } = source;
  const { moment, event, playing } = usePlayer(player, TEXT_THROTTLE_MS);
  const otherMoment = usePlayer(other ?? player, TEXT_THROTTLE_MS).moment;
  const otherRun = useMemo(
    () => other && { moment: otherMoment, viewModel: other.protocol.viewModel },
    [other, otherMoment],
  );
  const { protocol } = player;
  const { branch } = player.run();
  return {
    ...{ moment, event, branch, protocol, selection, onSelect, pickable, of, isPresented, viewpoint },
    before: branch.moments[moment.index - 1],
    viewModel: protocol.viewModel,
    epoch: protocol.epoch,
    other: otherRun,
    isPlaying: playing,
    playhead: player.head,
  };
}

/** Draws `fallback` if the protocol has no such panel. */
export function MainPanel(
  props: PanelSource & PartitionInput & { readonly fallback: ReactElement },
): ReactElement {
  const shared = usePanelProps(props);
  const panel = panels.find(({ id }) => id === props.main);
  if (!panel?.isAvailable(shared.viewModel, shared.moment.world)) return props.fallback;
  return (
    <div className="figure-panel" data-panel={panel.id}>
      <MotionRoot>
        <div className="panels">
          <panel.View {...shared} isMain onPartition={props.onPartition} onHeal={props.onHeal} />
        </div>
      </MotionRoot>
    </div>
  );
}

export interface PanelsProps extends PanelSource {
  /** The panels to show, in order. Empty: the usual one. Absent: all there are. */
  readonly show?: readonly Panel[] | undefined;
}

/** With more panels than this, and less width (px) than the next limit, the tabs become a select. */
const MANY = 3;
const ROOMY = 760;

/** The moments are chosen when a step or a challenge begins, so that the reader's moves do not rearrange the figure. */
function useFullestMoments({ branch, other, isPresented }: PanelProps): readonly Moment[] {
  const marks = useMarks();
  const moments = other || isPresented ? [] : fullestMoments(marks, branch);
  // eslint-disable-next-line react-hooks/exhaustive-deps -- see above
  return useMemo(() => moments, [moments[0], marks.stepText]);
}

/** Renders nothing if no panel applies. */
export function Panels(props: PanelsProps): ReactElement | null {
  const { main, show } = props;
  const shared = usePanelProps(props);
  const root = useRef<HTMLDivElement>(null);
  const { width = 0, height = 0 } = useSize(root) ?? {};
  const fullest = useFullestMoments(shared);
  const [chosen, onChoose] = useState<string>();
  const all = panelsOffered(shared.viewModel, shared.moment.world, show, main);
  const open = all.find(({ id }) => id === chosen) ?? all[0];
  if (!open || (!show && all.every(({ isExtra }) => isExtra))) return null;
  const choices = all.map(({ id, title }) => ({ value: id, label: title }));
  const choice = { value: open.id, choices, onChoose };
  const isTight = choices.length > MANY && width < ROOMY;
  const head =
    choices.length > 1 &&
    (isTight ? <Select aria-label="Panel" {...choice} /> : <Segmented label="Panel" {...choice} />);
  const isNarrow =
    fullest.length > 0 &&
    fullest.every((moment) => all.every((panel) => panel.isNarrow?.(shared.viewModel, moment)));
  return (
    <>
      <div
        className="figure-panels"
        data-panel={choice.value}
        data-tabs={choices.length > 1 || undefined}
        data-narrow={isNarrow || undefined}
        data-wide={open.isWide}
        data-low={(all.length === 1 && open.isLow) || undefined}
      >
        <MotionRoot>
          <div ref={root} className="panels">
            <open.View key={open.id} {...shared} head={head} />
          </div>
        </MotionRoot>
      </div>
      {fullest.length > 0 && (
        <RoomFor
          key={[open.id, width, height, ...fullest.map(({ index }) => index)].join()}
          className="panel-room"
        >
          {fullest.map((moment) => (
            <div
              key={moment.index}
              className="panels"
              data-panel={choice.value}
              data-tabs={choices.length > 1 || undefined}
            >
              <open.View {...shared} {...{ moment, head }} before={undefined} event={undefined} />
            </div>
          ))}
        </RoomFor>
      )}
    </>
  );
}
