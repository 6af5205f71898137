/** A lane in use as shapes: its arrows, and the token or the label on them. Lengths are in px. */
import type { ArrowTrail } from '../../../shared/arrows/annotations.ts';
import type { PlacedLabel } from '../../../shared/arrows/labels.ts';
import { faceOnLink, type TokenFace } from '../../../shared/arrows/token-face.ts';
import type { TokenShape } from '../../../shared/arrows/token-shape.ts';
import { fitting, widthOf, type Wording } from '../../../shared/arrows/wording.ts';
import { NEUTRAL } from '../../../shared/drawing/epoch.ts';
import { between, type Point } from '../../../shared/drawing/geometry.ts';
import { textWidth } from '../../../shared/drawing/text-width.ts';
import { clamp } from '../../../ui/clamp.ts';
import { levelOf } from './layout.ts';
import { hueOfMessage, wordingsOnBoard } from './tokens.ts';
import type { TrafficRequest, UsedLane } from './traffic.ts';
import { type LaneAddress, waysOf } from './ways.ts';

export interface LaneShape extends UsedLane {
  readonly y: number;
  readonly addresses: readonly LaneAddress[];
  readonly trails: readonly ArrowTrail[];
  readonly labels: readonly PlacedLabel[];
  /** `at` is where it stands, unless it moves. */
  readonly token:
    | { readonly crowd: readonly TokenShape[]; readonly face: TokenFace; readonly at: Point | undefined }
    | undefined;
  /** The author's words for its message, if they do not fit on the lane. */
  readonly remark: string | undefined;
}

/** The room of the cross on a lost message's line. */
const CROSS = 13;

/** The author's words never take the place of a message's name here, and a cross already says that it was lost. */
const remarkOn = ({ remark, labels: [label], state }: ArrowTrail, own: Wording): string | undefined =>
  [remark ?? label!.text].find((text) => text !== own.text && text !== state);

const sameRemark = (a: ArrowTrail, b: ArrowTrail): boolean =>
  (a.remark ?? a.labels[0]!.text) === (b.remark ?? b.labels[0]!.text);

/** `time` is undefined while the run plays. */
export function laneShape(
  used: UsedLane,
  all: readonly UsedLane[],
  request: TrafficRequest,
  time: number | undefined,
): LaneShape {
  const { layout, viewModel, moment, fontSize, isManual } = request;
  const { row, lane, travelers, stacked } = used;
  const y = levelOf(layout, row, lane);
  const { paths, addresses, stretch, isLeftward } = waysOf(
    layout,
    row,
    y,
    travelers.map(({ message }) => message),
  );
  // The token lasts until the last copy arrives.
  const flying = travelers.flatMap(({ token }) => token ?? []).sort((a, b) => b.endsAt - a.endsAt);
  const { message, state, trail } = travelers.find(({ token }) => token === flying[0]) ?? travelers[0]!;
  const display = viewModel.messageDisplay(message, moment.world);
  const isPast = flying.length === 0 && !trail;
  const isStopped = flying[0]?.lost ?? state !== 'delivered';
  const hue = isPast || flying[0]?.isFaint ? NEUTRAL : hueOfMessage(display, viewModel);

  const [left, right] =
    !isStopped || flying.length > 0
      ? stretch
      : isLeftward
        ? [stretch[0] + CROSS, stretch[1]]
        : [stretch[0], stretch[1] - CROSS];
  const own = wordingsOnBoard(display, viewModel, layout, fontSize);
  const refusal = display.shape === 'refusal' && flying.length > 0 ? fontSize + 2 : 0;
  const wording = fitting(
    isPast ? own.map(({ text }) => ({ text })) : own,
    ((right - left - refusal) * 12) / fontSize,
  );
  const width = widthOf(wording, fontSize) + refusal;
  const play = Math.max(0, right - left - width) / 2;
  const middle = { x: Math.round((left + right) / 2), y };
  const [start, end] = [-1, isStopped ? 0 : 1].map((side) => ({
    x: middle.x + side * (isLeftward ? -1 : 1) * Math.max(0.5, play),
    y,
  })) as [Point, Point];

  const crowd = [...flying, ...stacked].map((token) => ({
    ...token,
    wording,
    hue: flying[0]!.hue,
    shape: display.shape,
    path: [start, end],
    aim: paths[0]!.at(-1)!,
  }));
  const [first] = crowd;
  const gone =
    first && time !== undefined ? clamp((time - first.sentAt) / (first.endsAt - first.sentAt || 1), 0, 1) : 0;
  const token = first && {
    crowd,
    face: { ...faceOnLink(first, fontSize), height: layout.tokenHeight },
    at: isManual || first.isInvited ? middle : time === undefined ? undefined : between(start, end, gone),
  };

  const loss = { x: middle.x + (isLeftward ? -1 : 1) * (width / 2 + CROSS * 0.7), y };
  const trails = travelers.map((one, i): ArrowTrail => {
    const whole = paths[i]!;
    const isBefore = ({ x }: Point): boolean => x > loss.x === isLeftward;
    return {
      ...{
        id: one.message.id,
        labels: [],
        remark: one.trail?.remark,
        title: undefined,
        isReplaced: false,
        isStopped,
        hue,
      },
      state: flying.length > 0 && one.state === 'delivered' ? 'in flight' : one.state,
      path: isStopped ? [...whole.filter(isBefore), loss] : whole,
      missed: isStopped ? [loss, ...whole.filter((point) => !isBefore(point))] : [],
      recedes: isPast || flying[0]?.isFaint === true,
      says: one.trail?.says ?? `${one.message.from} to ${one.message.to}: ${display.label} (${one.state})`,
    };
  });

  // A remark stands over the stems, on either side of the lane's own.
  const remarked = travelers.find((one) => one.trail && remarkOn(one.trail, own[0]!));
  // What is said of a whole broadcast is written once.
  const alike = all.filter((other) =>
    other.travelers.some((one) => one.trail && remarked && sameRemark(one.trail, remarked.trail!)),
  );
  const remark =
    remarked && (alike.length < 3 || alike[0] === used) ? remarkOn(remarked.trail!, own[0]!) : undefined;
  const size = { width: textWidth(remark ?? '', 'sans-measured', fontSize) + 10, height: layout.tokenHeight };
  const [leftmost, rightmost] = [Math.min, Math.max].map((end) => end(...addresses.map(({ x }) => x))) as [
    number,
    number,
  ];
  const [remarkAt] = [
    ...(rightmost + 16 + size.width <= middle.x - play - width / 2 ? [rightmost + 14 + size.width / 2] : []),
    ...(size.width < leftmost - 24 ? [leftmost - 24 - size.width / 2] : []),
  ];
  const hasRoom = layout.ends === 'stems' && remark !== undefined && remarkAt !== undefined;
  const labels: PlacedLabel[] = [
    ...(token ? [] : [{ ...wording, ...middle, ...size, id: message.id, fontSize, hue }]),
    ...(hasRoom ? [{ ...size, id: `${row} ${lane}`, text: remark, x: remarkAt, y, fontSize }] : []),
  ];
  return { ...used, y, addresses, trails, labels, token, remark: hasRoom ? undefined : remark };
}
