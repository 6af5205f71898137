/** Draws a player's moment as the network, the logs, the ballot board, the sequence diagram or a table, and hands the reader's input to that player. */
import { type CSSProperties, type ReactElement, type ReactNode, use, useMemo, useRef } from 'react';
import type { Picture } from '../../course/lesson/picture.ts';
import { LINK_MOVES } from '../../course/lesson/task/moves.ts';
import { drawsBoard, drawsLogs } from '../../engine/view-model-parts.ts';
import type { Player } from '../../playback/player/player.ts';
import type { QuorumSizes, RunQuorums } from '../../simulator/timeline/subject.ts';
import type { PartitionInput } from '../../views/shared/partition/RowPartition.tsx';
import type { Selection } from '../../views/shared/input/selection.ts';
import { useMarks } from '../../views/shared/subject/marks.ts';
import { HidesPointers } from '../../views/panels/logs/hides-pointers.ts';
import { usePlayer, useQuorums } from './hooks.ts';
import { MainPanel, QuorumOverlap, SequenceFigure, ValleyView } from './lazy-parts.ts';
import { BoardFigure, LogsFigure, NetworkFigure } from './NetworkFigure.tsx';
import { partitionAction } from './partition.ts';
import type { SequenceFigureProps } from './SequenceFigure.tsx';
import { press } from './press.ts';
import { movesAllowedBy } from './task-input.ts';
import { shownQuorums } from './shown-quorums.ts';
import { HealInBar } from './heal-in-bar.ts';
import { useSize } from '../../views/shared/drawing/size.ts';

/** The size of a figure on a laptop, in px. */
const LAPTOP = { width: 880, height: 520 };

/** Lays a figure out at no more than a laptop's size, and enlarges all of it to fill a larger screen. */
function Enlarged({ children }: { readonly children: ReactNode }): ReactElement {
  const root = useRef<HTMLDivElement>(null);
  const { width, height } = useSize(root) ?? LAPTOP;
  // In tenths, so that a line of text that comes and goes does not resize everything.
  const by = Math.floor(10 * Math.min(width / LAPTOP.width, height / LAPTOP.height)) / 10;
  return (
    <div ref={root} className="enlarged">
      <div className={by > 1 ? 'scaled' : undefined} style={{ '--by': Math.max(1, by) } as CSSProperties}>
        {children}
      </div>
    </div>
  );
}

export interface MainPictureProps extends SequenceFigureProps {
  readonly main: Picture;
  /** Draws the nodes as a row of quorums instead. */
  readonly overlap?: RunQuorums | QuorumSizes;
  /** The player of the run beside this one. */
  readonly other: Player | undefined;
  /** The figure's name. */
  readonly of: string | undefined;
  readonly compact: boolean | undefined;
  readonly locksLinks: boolean | undefined;
  readonly hasLogsPanel?: boolean;
  /** No lesson says what the picture is about. */
  readonly isFreePlay?: boolean;
}

export function MainPicture({
  main,
  overlap,
  other,
  of,
  compact,
  locksLinks,
  hasLogsPanel,
  isFreePlay,
  ...picture
}: MainPictureProps): ReactElement {
  const { player, selection, pickable, viewpoint, isPresented } = picture;
  const { facts, viewModel } = player.protocol;
  const { moment, runs, current, mode, why } = usePlayer(player);
  const beside = usePlayer(other ?? player).moment.world;
  const hidesPointers = use(HidesPointers);
  const omitsHeal = use(HealInBar);
  const marks = useMarks();
  const { subject } = marks;
  const formed = useQuorums(player);
  const quorums = useMemo(() => shownQuorums(marks, moment.index, formed), [marks, moment.index, formed]);
  const { act } = player;
  const select = (pressed: Selection | undefined): void => picture.onSelect(press(player, pressed));
  const may = movesAllowedBy(player);
  // By hand, every move is explained, and the messages must still be there for the next one.
  const showsEvidence = subject?.isNamed === true && (may !== undefined || why !== undefined);
  const links: PartitionInput =
    locksLinks || (may && !LINK_MOVES.some(may))
      ? {}
      : {
          onPartition: (groups) => act(partitionAction(moment.world, groups)),
          onHeal:
            (isPresented || omitsHeal) && !marks.invited?.heals ? undefined : () => act({ kind: 'heal' }),
        };
  if (overlap) {
    const run = { ...links, moment, viewModel, selection, pickable, onSelect: select, onAct: act };
    return <QuorumOverlap argument={overlap} run={run} />;
  }
  if (main === 'sequence') return <SequenceFigure {...picture} {...links} onSelect={select} />;
  const shared = {
    ...{ moment, facts, viewModel, selection, quorums, pickable, viewpoint, isPresented, hasLogsPanel },
    branch: runs[current]!.branch,
    playhead: player.head,
    isFreePlay,
    isManual: mode === 'manual' && !showsEvidence,
    isTask: may !== undefined,
    onSelect: select,
    onAct: act,
    onPartition: links.onPartition,
    omitsHeal: !links.onHeal,
    compact: isPresented === true || (compact === true && viewModel.scenery === 'camp'),
  };
  if (main === 'logs' && drawsLogs(viewModel, moment.world))
    return (
      <Enlarged>
        <LogsFigure
          {...shared}
          beside={other && { world: beside, viewModel: other.protocol.viewModel }}
          hidesPointers={hidesPointers}
        />
      </Enlarged>
    );
  if (main === 'ledger' && drawsBoard(viewModel, moment.world))
    return (
      <Enlarged>
        <BoardFigure {...shared} />
      </Enlarged>
    );
  // A lesson's second run may have more nodes than its first.
  const network =
    player.protocol.lessonScenery === 'valley' && moment.world.nodes.length === 2 ? (
      <ValleyView {...shared} />
    ) : viewModel.scenery ? (
      <NetworkFigure {...shared} />
    ) : (
      <Enlarged>
        <NetworkFigure {...shared} />
      </Enlarged>
    );
  return main === 'network' ? (
    network
  ) : (
    <MainPanel {...picture} {...links} {...{ main, other, of }} onSelect={select} fallback={network} />
  );
}
