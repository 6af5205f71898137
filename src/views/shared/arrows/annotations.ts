/** What a figure of nodes and links draws for its subject: a whole arrow for each message, and notes at nodes. */
import type { MessageDisplay, ViewModel } from '../../../engine/view-model.ts';
import type { Message, NodeId } from '../../../engine/world.ts';
import { endOf, type MessageEnd } from '../../../simulator/timeline/messages.ts';
import { type Hue, hueOfTone } from '../drawing/epoch.ts';
import { USUAL_FONTS } from '../drawing/font-sizes.ts';
import type { Point } from '../drawing/geometry.ts';
import type { Marks } from '../subject/marks.ts';
import { lengthOf, offsetPath, subpath } from '../drawing/path.ts';
import { nodeLabel, relabeled } from '../subject/subject-labels.ts';
import { type TokenShape, FEW, groupsOf, LANE } from './token-shape.ts';
import { needsName, titleWidth, waveName, withNames } from './waves.ts';
import { inWords, type Wording } from './wording.ts';

/** The way that a message took, or is taking. */
export interface ArrowTrail {
  readonly id: number;
  /** `absent`: a message was due, but none came. */
  readonly state: MessageEnd | 'in flight' | 'absent';
  readonly path: readonly Point[];
  /** It was lost, and a later message runs beside it. */
  readonly isReplaced: boolean;
  /** The arrow ends short of its receiver. */
  readonly isStopped?: boolean;
  /** It ends at the mark of a cut link, which takes the place of its cross. */
  readonly isAtBreak?: boolean;
  /** The rest of the way of a lost message, unless it is replaced. */
  readonly missed: readonly Point[];
  readonly hue: Hue;
  /** From the fullest to the shortest. */
  readonly labels: readonly Wording[];
  /** The author's words or the reason for a refusal, if they stand beside the message's own face. */
  readonly remark: string | undefined;
  /** The name of its kind, if its label needs one and has room for it. */
  readonly title: string | undefined;
  /** The highlighted node has no part in it. */
  readonly recedes: boolean;
  readonly says: string;
}

export interface Annotations {
  /** The messages in flight. */
  readonly tokens: readonly TokenShape[];
  readonly trails: readonly ArrowTrail[];
  readonly notes: readonly { readonly node: NodeId; readonly text: string; readonly at: Point }[];
  readonly centerOf?: AnnotatedFigure['centerOf'];
}

/** How a figure lays out and words its messages. */
export interface AnnotatedFigure {
  readonly viewModel: ViewModel;
  readonly viewpoint?: NodeId | undefined;
  readonly centerOf: (node: NodeId) => Point | undefined;
  /** From the sender's edge to the receiver's. */
  readonly linkOf: (message: Message) => readonly Point[] | undefined;
  /** `linkOf` already keeps the messages of a link apart. */
  readonly hasOwnLanes?: boolean;
  /** The fraction of that link at which the message is lost, if it is. `time` is that of the loss. */
  readonly lossOf: (message: Message, link: readonly Point[], time?: number) => number;
  /** A crowd of unnamed messages may rest as dots. */
  readonly allowsDots?: boolean;
  /** Whether the message's link is drawn with a break. */
  readonly isBroken?: (message: Message) => boolean;
  readonly labelsOf: (display: MessageDisplay) => readonly Wording[];
  /** How wide a name above a token may be, in px. Without it, there are none. */
  readonly titleRoom?: number;
}

const ENDINGS = {
  delivered: 'delivered',
  lost: 'lost',
  undeliverable: 'its receiver was down',
  'in flight': 'in flight',
};
/** A message to a crashed node ends this many px before it. */
const SHORT_OF_NODE = 10;
/** A replaced message keeps this many px further aside for its cross, and ends at this fraction of its link, which leaves the rest to the later one's label. */
const REPLACED = { aside: 4, end: 0.46 };

/** With more messages than this, a picture at rest draws those that it is not about as dots. */
const MOST_AT_REST = 4;
const DOT = {
  wording: { text: '' },
  name: '',
  title: undefined,
  isOptional: true,
  isFaint: true,
  isDot: true,
};

/** The requests in flight that would bury the named ones. One broadcast reads as one thing, and so do the messages on a named link. */
function surplusOf(tokens: readonly TokenShape[], named: readonly Message[]): readonly TokenShape[] {
  const others = tokens.filter(
    (token) =>
      token.shape === 'request' &&
      !token.isInvited &&
      !token.wording.isSeal &&
      !named.some(({ from, to }) => from === token.from && to === token.to),
  );
  const broadcasts = groupsOf(others, ({ from, label, wording }) => [from, label, inWords(wording)].join());
  return named.length > 0 && named.length + others.length > MOST_AT_REST && broadcasts.length > 1
    ? others
    : [];
}

/** `now` is the index of the moment shown. */
export function annotationsOf(
  marks: Marks,
  now: number,
  inFlight: readonly TokenShape[],
  figure: AnnotatedFigure,
): Annotations {
  const { subject, invited, isLeftOut } = marks;
  const { viewModel, viewpoint, centerOf, titleRoom = 0 } = figure;
  const fits = (name: string): boolean => titleWidth(name, USUAL_FONTS.smallest) <= titleRoom;
  const tokens = inFlight.flatMap((token) =>
    invited?.messages.includes(token.id) ? { ...token, isInvited: true } : isLeftOut?.(token) ? [] : token,
  );
  if (!subject || now > subject.at || now < (marks.stop?.from ?? 0))
    return { tokens, trails: [], notes: [], centerOf };
  const trails = subject.messages.flatMap(({ message, sent, ended }): readonly ArrowTrail[] => {
    const { id, from, to } = message;
    const link = figure.linkOf(message);
    if (!link || sent.index > now) return [];
    const end = ended && ended.index <= now ? endOf(ended)! : 'in flight';
    // A node knows of a message to it only once it arrives, and never learns that its own was lost.
    if (viewpoint !== undefined && from !== viewpoint && (to !== viewpoint || end !== 'delivered')) return [];
    const state = viewpoint !== undefined && end !== 'in flight' ? 'delivered' : end;
    const { meant: _, ...asReceived } = message;
    const display = viewModel.messageDisplay(viewpoint === undefined ? message : asReceived, sent.world);
    const label = relabeled(marks, now, id, display);
    const isGuided =
      subject.isNamed || (tokens.length <= FEW && display.shape !== 'heartbeat' && !display.isRedundant);
    if (state === 'in flight' && !(isGuided && tokens.some((token) => token.id === id))) return [];
    const later = subject.messages.filter(
      (one) => one.message.from === from && one.message.to === to && one.message.id > id,
    );
    const isReplaced = state === 'lost' && later.length > 0 && !figure.hasOwnLanes;
    const aside = LANE * (1 + 2 * later.length) + (isReplaced ? REPLACED.aside : 0);
    const lane = figure.hasOwnLanes ? link : offsetPath(link, aside);
    const whole = lengthOf(lane);
    const isStopped = state === 'lost' || (state === 'in flight' && message.lost === 'cut');
    const reach = isStopped
      ? whole *
        (isReplaced && message.lost !== 'cut' ? REPLACED.end : figure.lossOf(message, link, ended?.world.now))
      : state === 'undeliverable'
        ? whole - SHORT_OF_NODE
        : whole;
    const own = figure.labelsOf(display);
    // Words never take the place of a token's face or of a value.
    const keepsFace = state === 'in flight' || own[0]!.cells !== undefined;
    const labels = label === undefined || keepsFace ? own : [{ text: label }, ...own];
    const remark =
      keepsFace && label && !`${inWords(own[0]!)} ${display.label}`.includes(label) ? label : undefined;
    const name = waveName(viewModel, message, display);
    return [
      {
        ...{ id, state, labels, remark, isReplaced, isStopped },
        ...(message.lost === 'cut' && figure.isBroken?.(message) && { isAtBreak: true }),
        title: needsName(name, labels[0]!) && fits(name) ? name : undefined,
        path: subpath(lane, 0, Math.max(1, reach)),
        missed: state === 'lost' && !isReplaced ? subpath(lane, reach, whole) : [],
        hue: hueOfTone(display.value?.tone ?? display.tone, display.epoch, viewModel.firstEpoch),
        recedes: subject.observer !== undefined && (to !== subject.observer || state === 'lost'),
        says: `${from} to ${to}: ${label ?? (keepsFace || display.face ? display.label : own[0]!.text)} (${ENDINGS[state]})`,
      },
    ];
  });
  const isSelective = subject.isNamed && now === subject.at && !subject.keepsOthers;
  const isUnnamed = !subject.isNamed && now === marks.stop?.to;
  // A few entries on their way are still part of the story.
  const hasRoom = tokens.length <= FEW && !marks.hidesHints;
  const surplus = surplusOf(
    tokens,
    subject.messages.map(({ message }) => message),
  );
  const weighed = tokens.map((token): TokenShape => {
    if (token.isInvited || subject.messages.some(({ message }) => message.id === token.id && isSelective))
      return token;
    if (!isSelective) return isUnnamed ? { ...token, isOptional: true } : token;
    if (figure.allowsDots && isLeftOut && surplus.includes(token)) return { ...token, ...DOT };
    if (hasRoom && token.wording.cells?.[0]!.corner) return token;
    return isLeftOut ? { ...token, isOptional: true, isFaint: true } : { ...token, isIrrelevant: true };
  });
  return {
    trails,
    centerOf,
    tokens: now === subject.at ? withNames(weighed, fits) : weighed,
    notes: [...new Set(subject.nodes.map(({ node }) => node))].flatMap((node) => {
      const [text, at] = [nodeLabel(marks, now, node), centerOf(node)];
      return text !== undefined && at && (viewpoint ?? node) === node ? { node, text, at } : [];
    }),
  };
}
