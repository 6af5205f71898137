/** The messages in flight as tokens, on the ring and beside the logs. Lengths are in px. */
import type { MessageDisplay, ViewModel } from '../../../engine/view-model.ts';
import { findInFlight, type Message, type World } from '../../../engine/world.ts';
import type { Moment } from '../../../simulator/timeline/timeline.ts';
import type { AnnotatedFigure } from '../../shared/arrows/annotations.ts';
import { type TokenShape, tokenOf } from '../../shared/arrows/token-shape.ts';
import { bearsName, needsName, titleWidth, waveName } from '../../shared/arrows/waves.ts';
import { fitting, type Wording, wordingsOf } from '../../shared/arrows/wording.ts';
import { type Hue, hueOfTone } from '../../shared/drawing/epoch.ts';
import { USUAL_FONTS } from '../../shared/drawing/font-sizes.ts';
import { messageInWords } from '../../shared/labels/spoken.ts';
import { clamp } from '../../ui/clamp.ts';

export interface FlightFigure extends AnnotatedFigure {
  /** How wide a token may be, and how wide if every node sends one to every other. */
  readonly room: number;
  readonly allToAllRoom: number;
  /** The nodes have slots for the seals of signed votes. */
  readonly hasSeals?: boolean;
}

/** The fraction of its link at which a message is lost: on a cut link that no partition line crosses, and on any other. */
const CUT = 0.48;
const ASTRAY = 0.6;
/** A message that is dropped later than that is lost where it had got to, but visibly short of its receiver. */
const LATEST = 0.82;

/** The fraction of its link at which a message is lost at `time`. `crossing` is where a partition line crosses the link. */
export function lossAt(
  { lost, sentAt, endsAt }: Message,
  crossing: () => number | undefined,
  time = sentAt,
): number {
  if (lost === '') return clamp((time - sentAt) / (endsAt - sentAt || 1), ASTRAY, LATEST);
  return lost === 'cut' ? (crossing() ?? CUT) : ASTRAY;
}

/** More messages of one type than this are more than a broadcast. */
const CROWD = 8;

/** Messages pile up in a burst of requests, and on a network that has been slowed down. */
const PILE = 8;

/** A view change under load has this many kinds of message in flight. In such a pile, one token of each kind says enough. */
const MIXED = 4;

/** The state just after a message was sent, the message whose arrival caused that, and who made it arrive. */
type Sending = Pick<Moment, 'world' | 'message'> & Partial<Pick<Moment, 'by'>>;
export type SendingOf = (message: Message) => Sending;

/** Whether a message joins a pile, and so travels as a dot. A single broadcast, even from all to all, is no pile. */
function joinsPile(message: Message, { world, by }: Sending, viewModel: ViewModel): boolean {
  if (world.inFlight.length <= PILE) return false;
  const { id, sentAt, from, to, body } = message;
  const labeled = world.inFlight.filter((one) => viewModel.messageDisplay(one, world).shape !== 'heartbeat');
  const isMixed = labeled.length > PILE && new Set(labeled.map((one) => one.body.type)).size >= MIXED;
  // Whoever delivers messages by hand, or follows a script, needs to read each of them.
  const runsFreely = by === 'clock' && !world.held;
  if (runsFreely && isMixed && !bearsName(findInFlight(world, id) ?? message, world, viewModel)) return true;
  const earlier = labeled.filter((one) => one.sentAt < sentAt);
  return (
    earlier.length >= PILE &&
    (world.network.latencyMax > world.setup.network.latencyMax ||
      earlier.some((one) => one.from === from && one.to === to && one.body.type === body.type))
  );
}

const hueOf = ({ tone, epoch }: MessageDisplay, { firstEpoch }: ViewModel): Hue =>
  hueOfTone(tone, epoch, firstEpoch);

/** The width of a value with its ballot. */
const CELL_ROOM = 64;

/** In a narrow token, the value travels alone, in its ballot's color. */
const withBareValues = (display: MessageDisplay): MessageDisplay => ({
  ...display,
  cells: (display.cells ?? []).map((cell) => ({ ...cell, text: cell.brief ?? cell.text })),
});

export const wordingsIn = (
  display: MessageDisplay,
  viewModel: ViewModel,
  room: number,
  fontSize: number,
): readonly Wording[] =>
  wordingsOf(room < CELL_ROOM ? withBareValues(display) : display, hueOf(display, viewModel), {
    fontSize,
    room: Math.max(CELL_ROOM, room),
    firstEpoch: viewModel.firstEpoch,
  });

/** A message is drawn as of its sending, so nothing that happens later changes its face. */
function flightOf(message: Message, figure: FlightFigure, sendingOf: SendingOf): TokenShape | undefined {
  const { viewModel, linkOf, lossOf, labelsOf } = figure;
  const link = linkOf(message);
  if (!link) return undefined;
  const sending = sendingOf(message);
  const { world, message: cause } = sending;
  const display = viewModel.messageDisplay(message, world);
  const { label, glyph, shape, value, isAllToAll, isRedundant } = display;
  const answered =
    shape === 'success' && cause?.from === message.to && viewModel.messageDisplay(cause, world);
  const heartbeat = answered && answered.shape === 'heartbeat' ? answered : undefined;
  const isQuiet =
    shape === 'heartbeat' ||
    isRedundant === true ||
    heartbeat !== undefined ||
    joinsPile(message, sending, viewModel);
  const isCrowded = world.inFlight.filter(({ body }) => body.type === message.body.type).length > CROWD;
  const room = isAllToAll ? figure.allToAllRoom : figure.room / (isCrowded ? 3 : 1);
  // A shortened value keeps its end, which is what tells X=1 from X=2.
  const wordings =
    isAllToAll && value
      ? [value.text, value.text.replace(/.*=/, '').slice(0, 2)].map((text) => ({ text }))
      : [...labelsOf(display), ...(isAllToAll ? [{ text: glyph }] : [])];
  const isSeal = figure.hasSeals && display.isSeal;
  const wording = isQuiet ? { text: '' } : isSeal ? { text: message.from, isSeal } : fitting(wordings, room);
  const name = heartbeat ? '' : waveName(viewModel, message, display);
  const isNamed =
    !isQuiet &&
    needsName(name, wording) &&
    titleWidth(name, USUAL_FONTS.smallest) <= (figure.titleRoom ?? 0) &&
    bearsName(findInFlight(world, message.id) ?? message, world, viewModel);
  return tokenOf(message, world, link, message.lost === '' ? 1 : lossOf(message, link), {
    ...{ label, wording, name },
    says: messageInWords(display),
    title: isNamed ? name : undefined,
    aim: figure.centerOf(message.to)!,
    shape: isQuiet ? 'heartbeat' : shape,
    hue: hueOf(heartbeat ?? display, viewModel),
    isForged: message.meant !== undefined,
  });
}

/** The tokens of a figure's last display. An event changes few of them. */
const drawn = new WeakMap<FlightFigure, ReadonlyMap<Message, TokenShape | undefined>>();

export function flightsOf(
  world: World,
  figure: FlightFigure,
  sendingOf: SendingOf = () => ({ world, message: undefined }),
): readonly TokenShape[] {
  const known = drawn.get(figure);
  const tokens = new Map(
    world.inFlight.map((message) => [message, known?.get(message) ?? flightOf(message, figure, sendingOf)]),
  );
  drawn.set(figure, tokens);
  return [...tokens.values()].filter((token) => token !== undefined);
}
