/** A message drawn over the logs: its arrow, its fields, its entries, and the outcome of the comparison. */
import type { CSSProperties, ReactElement } from 'react';
import { displayName, type ViewModel } from '../../../../engine/view-model.ts';
import type { Message, NodeId, World } from '../../../../engine/world.ts';
import type { NetworkProps } from '../../../shared/input/network-input.ts';
import { useMarks } from '../../../shared/subject/marks.ts';
import { Cell } from '../../../shared/value/Cell.tsx';
import { cellIn } from '../../../shared/value/cell-shape.ts';
import { textWidth } from '../../../shared/drawing/text-width.ts';
import type { LogColumn } from '../../../shared/logs/columns.ts';
import { exchangeShape, lostPlace, middleOf } from './exchange-shape.ts';
import type { ComparedMessage, LogExchange } from './exchange.ts';
import { LostMessage } from './LostMessage.tsx';
import type { RowHeights } from './row-heights.ts';
import './exchange.css';

interface Props extends Pick<NetworkProps, 'viewModel' | 'selection' | 'onSelect'> {
  readonly exchange: LogExchange;
  readonly world: World;
  /** The rows of the sender and the receiver. */
  readonly ends: readonly [from: number, to: number];
  /** The nodes in the order of their rows. */
  readonly nodes: readonly NodeId[];
  readonly heights: RowHeights;
  readonly columns: readonly LogColumn[];
  /** The width of the picture. */
  readonly width: number;
}

/** The font size and padding of the card, in a tall picture and in a low one, in px. */
const FONT_SIZE = { tall: 17, low: 13 };
const PADDING = { tall: 38, low: 20 };
/** A low card omits its last fields. This is the height that a line needs, in px. */
const LINE = 17.5;
const ARROWHEAD = 11;
const SIGNS: Readonly<Record<string, string>> = { ok: '✓ ', bad: '✕ ' };

/** `AppendEntriesReply` would only repeat the request's name. */
const replyName = (viewModel: ViewModel, { message: { body } }: ComparedMessage): string =>
  body.type.endsWith('Reply') ? 'reply' : displayName(viewModel, body.type);

export function Exchange(props: Props): ReactElement {
  const { exchange, world, ends, nodes, heights, columns, viewModel, selection, onSelect } = props;
  const { hidesHints, invited } = useMarks();
  const { request } = exchange;
  const [outcome, reply] = hidesHints ? [] : [request.outcome, exchange.reply];
  const { message, entries = [] } = request;
  const range = [...new Set([entries[0]?.index, entries.at(-1)?.index])].join('–');
  const title = `${displayName(viewModel, message.body.type)} ${range}`.trim();
  const fields = heights.isFlat
    ? request.fields
    : request.fields.slice(0, Math.floor(heights.card.height / LINE) - 1);
  const lines = fields.map((field) => field.join(' '));
  const size = heights.isTall ? 'tall' : 'low';
  const texts = [title, ...(heights.isFlat ? [lines.join('  ')] : lines)];
  const widest = Math.max(...texts.map((text) => textWidth(text, 'mono', FONT_SIZE[size])));
  const cardWidth = Math.ceil(widest) + PADDING[size];
  const shape = exchangeShape(request, columns, props.width, cardWidth);

  const [sender, receiver] = [heights.rows[ends[0]]!, heights.rows[ends[1]]!];
  const isDown = ends[0] < ends[1];
  const [x0, x1] = [middleOf(shape.from), middleOf(shape.to)];
  const y0 = isDown ? sender.top + sender.height - 2 : sender.top + 2;
  const y1 = isDown ? receiver.top : receiver.top + receiver.height;
  const neck = isDown ? y1 - ARROWHEAD : y1 + ARROWHEAD;
  const level = heights.card.top + heights.card.height / 2;
  const isInFlight = request.deliveredAt === undefined;
  const entryHeight = Math.min(sender.height, heights.card.height, 52) - 4;
  const top = Math.min(sender.top, receiver.top);

  const lostMessage = (lost: Message): ReactElement | undefined => {
    const [from, to] = [lost.from, lost.to].map((id) => heights.rows[nodes.indexOf(id)]);
    if (!from || !to) return undefined;
    const start = from.top < to.top ? from.top + from.height - 2 : from.top + 2;
    const goal = from.top < to.top ? to.top : to.top + to.height;
    // The strip of the card is the only one without cells, so the cross is there if the message passes it.
    const end = (level - start) * (level - goal) < 0 ? level : (start + goal) / 2;
    const label = lost.from === message.to && lost.to === message.from ? 'reply lost' : 'lost';
    const place = lostPlace(shape, columns, cardWidth, textWidth(label, 'sans-measured', FONT_SIZE[size]));
    return <LostMessage message={lost} label={label} place={place} from={start} to={end} />;
  };

  /** A message in flight can be selected, which opens its menu. */
  const card = (
    one: ComparedMessage,
    className: string,
    content: ReactElement,
    style?: CSSProperties,
  ): ReactElement => {
    const { id } = one.message;
    const { says } = viewModel.messageDisplay(one.message, world);
    const isSelected = selection?.kind === 'message' && selection.id === id;
    return one.deliveredAt === undefined ? (
      <button
        type="button"
        className={`${className} exchange-in-flight`}
        style={style}
        data-message={id}
        data-invited={invited?.messages.includes(id) ? true : undefined}
        aria-label={`${says} In flight.`}
        aria-pressed={isSelected}
        onClick={() => onSelect(isSelected ? undefined : { kind: 'message', id })}
      >
        {content}
      </button>
    ) : (
      <span className={className} style={style}>
        <span className="visually-hidden">
          {one.message.from} to {one.message.to}:{' '}
        </span>
        {content}
      </span>
    );
  };

  return (
    <div
      key={message.id}
      className={`exchange${isDown ? '' : ' exchange-up'}${heights.isTall ? ' exchange-tall' : ''}${heights.isFlat ? ' exchange-flat' : ''}`}
      style={{ '--width': `${shape.width}px` } as CSSProperties}
    >
      <svg className="exchange-arrow" width={shape.width} height={Math.max(y0, y1)} aria-hidden="true">
        {x0 === x1 && shape.to.isShown && (
          <rect
            x={shape.to.left - 1}
            y={top - 2}
            width={shape.to.width + 2}
            height={Math.max(sender.top, receiver.top) + sender.height - top + 4}
            rx="8"
          />
        )}
        <path className="exchange-tie" d={`M${shape.edge} ${level}H${x0}`} />
        <path
          className={isInFlight ? 'exchange-line exchange-in-flight' : 'exchange-line'}
          d={`M${x0} ${y0}V${level}H${x1}V${neck}`}
        />
        <path className="exchange-head" d={`M${x1} ${y1}L${x1 - 6} ${neck}h12z`} />
      </svg>
      {exchange.lost && lostMessage(exchange.lost)}
      {shape.entries.map(({ left, width, ...entry }) => (
        <span
          key={entry.index}
          className="exchange-entry"
          aria-hidden="true"
          style={{ left: left + 2, top: level }}
        >
          <Cell
            cell={cellIn(
              entry,
              { width: width - 4, height: entryHeight },
              { fontSize: 15, firstEpoch: viewModel.firstEpoch },
            )}
          />
        </span>
      ))}
      {card(
        request,
        `exchange-card exchange-${shape.side}`,
        <>
          <b>{title}</b>
          {fields.map(([name, value]) => (
            <span key={name} className="exchange-field">
              {' '}
              {name} <b>{String(value)}</b>
            </span>
          ))}
        </>,
        { left: shape.edge, top: level },
      )}
      {shape.to.isShown && (
        <i
          className="exchange-compared"
          data-tone={outcome?.tone}
          style={{ left: shape.to.left, top: receiver.top, width: shape.to.width, height: receiver.height }}
        />
      )}
      <p
        className={x1 > shape.width / 2 ? 'exchange-result exchange-leftward' : 'exchange-result'}
        style={{ ...heights.outcome, '--x': `${x1}px` } as CSSProperties}
      >
        {outcome && (
          <strong className="exchange-outcome" data-tone={outcome.tone}>
            <span aria-hidden="true">{SIGNS[outcome.tone]}</span>
            {outcome.text}
          </strong>
        )}
        {reply &&
          card(
            reply,
            'exchange-reply',
            <>
              {replyName(viewModel, reply)}: {reply.fields.map((field) => field.join(' ')).join(', ')}
              {reply.outcome && <b> · {reply.outcome.text}</b>}
            </>,
          )}
      </p>
    </div>
  );
}
