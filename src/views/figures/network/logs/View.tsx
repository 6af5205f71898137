/** The logs as a picture of the whole system: clients, messages, servers, aligned logs and notes, each in its own column. */
import { type ReactElement, useMemo, useRef, useState } from 'react';
import { plural } from '../../../../engine/words.ts';
import { useLoaded } from '../../../shared/drawing/loaded.ts';
import { useSize } from '../../../shared/drawing/size.ts';
import type { NetworkProps } from '../../../shared/input/network-input.ts';
import { usePlaying } from '../../../shared/motion/motion.ts';
import { useMarks } from '../../../shared/subject/marks.ts';
import { logsDisplay, type LogsRequest } from './display.ts';
import { Picture } from './Picture.tsx';
import { Exchange } from './ExchangeView.tsx';
import { exchangeAt } from './exchange.ts';
import '../../../shared/node/network.css';
import '../../../shared/logs/logs.css';

/** In a narrower picture (px), such as half a phone, no message is enlarged, because the logs need the room. */
const NARROWEST = 260;

export interface LogsViewProps extends NetworkProps {
  readonly beside?: LogsRequest['beside'];
  readonly hidesPointers?: boolean | undefined;
  /** The picture has no notes and names no message. */
  readonly isPlain?: boolean | undefined;
}

/** Fills its container. */
export function LogsView(props: LogsViewProps): ReactElement {
  const { moment, branch, facts, viewModel, playhead, quorums, beside, hidesPointers, isPlain, isManual } =
    props;
  const { isFreePlay, compact: isPresented } = props;
  const { world } = moment;
  const root = useRef<HTMLDivElement>(null);
  const size = useSize(root);
  const marks = useMarks();
  const isPlaying = usePlaying(playhead);
  const [from, setFrom] = useState<number>();
  const lazyModel = useLoaded(viewModel.lazy?.load);
  const isWaiting = isManual === true && world.inFlight.length > 0;
  const hasQueues =
    marks.step && !isFreePlay ? isWaiting || Boolean(marks.invited?.messages.length) : isManual;
  const [display, exchange] = useMemo(() => {
    if (!size?.width || !size.height) return [];
    const whole = { ...viewModel, ...lazyModel };
    const compared =
      branch && !hasQueues && !isFreePlay && size.width >= NARROWEST
        ? exchangeAt(branch, moment.index, whole, { ...marks, isPlaying })
        : undefined;
    const shown = logsDisplay({
      ...{ moment, branch, facts, viewModel, marks, size, beside, from, hasQueues, hidesPointers, isPlain },
      isFreePlay,
      isPresented,
      exchange: compared,
      // The green region shows each commit, and a label that came and went with it would only flicker.
      quorums: isPlaying && !isManual ? [] : quorums,
      membership: whole.membership?.(world),
    });
    return [shown, shown.layout.heights.ends && compared];
  }, [
    moment,
    world,
    branch,
    facts,
    viewModel,
    lazyModel,
    marks,
    size,
    beside,
    from,
    hasQueues,
    hidesPointers,
    isPlain,
    isPlaying,
    isManual,
    isFreePlay,
    isPresented,
    quorums,
  ]);
  return (
    <div
      ref={root}
      role="group"
      aria-label={`Logs of ${world.setup.cluster.ids.join(', ')}; ${plural(world.inFlight.length, 'message')} in flight`}
      className="network network-logs"
    >
      {display && (
        <Picture
          {...props}
          {...{ root, display, isPlaying, from }}
          isCompared={exchange !== undefined}
          onUnfold={setFrom}
        />
      )}
      {display && exchange && (
        <Exchange
          {...{ exchange, world, viewModel }}
          selection={props.selection}
          onSelect={props.onSelect}
          ends={display.layout.heights.ends!}
          nodes={display.layout.ring}
          heights={{
            ...display.layout.heights,
            rows: display.rows.map(({ top, height }) => ({ top: top - 3, height: height + 6 })),
          }}
          columns={display.columns}
          width={display.layout.width - 4}
        />
      )}
    </div>
  );
}
