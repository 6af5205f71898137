/** Computes messenger shapes: runners or scrolls while there are few and they have room, and otherwise tokens. */
import type { MessageDisplay, ViewModel } from '../../../engine/view-model.ts';
import type { Message, NodeId, World } from '../../../engine/world.ts';
import type { AnnotatedFigure } from '../../shared/arrows/annotations.ts';
import { type TokenShape, tokenOf, FEW } from '../../shared/arrows/token-shape.ts';
import { type Hue, hueOf, hueOfTone } from '../../shared/drawing/epoch.ts';
import type { Point } from '../../shared/drawing/geometry.ts';
import { offsetPath } from '../../shared/drawing/path.ts';
import type { Size } from '../../shared/drawing/size.ts';
import { textWidth } from '../../shared/drawing/text-width.ts';
import { boxAt, depth } from './box.ts';
import type { CampLayout } from './layout.ts';
import { type MessengerSize, openRoads, part, RUNNER, SCROLL, type Paths, pathsOf } from './road.ts';
import { fitting } from '../../shared/arrows/wording.ts';
import type { Branch } from '../../../simulator/timeline/timeline.ts';

/** How much of a messenger is drawn. */
export type RoadLevel = 'runner' | 'scroll';

export interface MessengerShape {
  readonly id: number;
  readonly level: RoadLevel;
  /** The sender's index, which determines the color. */
  readonly sender: number;
  readonly text: string;
  readonly hue: Hue;
  /** Who has relayed the order, if anyone: `via L2`. An arrow would read as its sender and receiver. */
  readonly route: string;
  /** The honest value; empty if it is the same or hidden. */
  readonly original: string;
  readonly signatures: readonly { readonly signer: number; readonly isValid: boolean }[];
  /** The scroll's size. */
  readonly size: Size;
  /** It runs to the left. */
  readonly leftward: boolean;
  readonly lost: boolean;
  /** Evenly spaced points of its path from `sentAt` to `endsAt`. */
  readonly path: readonly Point[];
  readonly sentAt: number;
  readonly endsAt: number;
  readonly says: string;
}

/** The limit on the tokens that are drawn. */
const DRAWN = 140;
/** The overlap allowed between passing scrolls, in px. */
const SLACK = 14;

/** The space reserved at each level, in px. */
const EXTENT: Readonly<Record<RoadLevel, MessengerSize>> = { runner: RUNNER, scroll: SCROLL };
/** The spacing of a road's two lanes, in px. */
const SIDE_BY_SIDE_WIDTH = 25;

/** Scroll padding, and heights for one and two lines, in px. */
const ROLLS = 26;
const HEIGHT = { one: 25, two: 38 } as const;
/** The fraction of the path at which a message is lost: on a cut road, and otherwise. */
const TORN = 0.46;
const ASTRAY = 0.55;
/** The size of each link's range of message ids; see `messageId`. */
const PER_LINK = 2 ** 20;

/** Paths depend only on the layout and level, so they are cached. */
const paths = new WeakMap<CampLayout, Map<RoadLevel | 'token', Paths>>();

export function waysAt(layout: CampLayout, level: RoadLevel | 'token'): Paths {
  const known = paths.get(layout) ?? new Map<RoadLevel | 'token', Paths>();
  paths.set(layout, known);
  const { plots, roads } = layout;
  const found =
    known.get(level) ?? (level === 'token' ? openRoads(plots, roads) : pathsOf(plots, roads, EXTENT[level]));
  known.set(level, found);
  return found;
}

/** Whether messengers on all these paths avoid overlap at their midpoints, where roads cross. */
function isRoomy(paths: readonly (readonly Point[])[], extent: MessengerSize): boolean {
  const boxes = paths.flatMap((path) => {
    const middle = path[Math.floor(path.length / 2)];
    return middle ? [boxAt(middle, extent.width, extent.height)] : [];
  });
  return boxes.every((box, i) => boxes.slice(i + 1).every((other) => depth(box, other) <= SLACK));
}

const levels = new WeakMap<CampLayout, Map<NodeId | undefined, RoadLevel | 'token'>>();

/** The most detailed level that fits a broadcast by one general, or by all if undefined. */
function roomiest(layout: CampLayout, teller: NodeId | undefined): RoadLevel | 'token' {
  const found = levels.get(layout) ?? new Map<NodeId | undefined, RoadLevel | 'token'>();
  levels.set(layout, found);
  const first = layout.plots[0]?.id;
  const level =
    found.get(teller) ??
    (['runner', 'scroll'] as const).find((one) => {
      const those = [...waysAt(layout, one)].filter(([key]) => {
        const [from, to] = key.split(' ');
        return teller === undefined ? from !== first && to !== first : from === teller;
      });
      return isRoomy(
        those.map(([, path]) => path),
        EXTENT[one],
      );
    }) ??
    'token';
  found.set(teller, level);
  return level;
}

/** How much is drawn of each messenger. */
function levelOf(world: World, layout: CampLayout): RoadLevel | 'token' {
  const inFlight = world.inFlight.filter(({ from, to }) => from !== to);
  const teller = inFlight[0]?.from;
  if (inFlight.length > FEW || layout.detail === 'initials' || layout.hasShortRoads) return 'token';
  return roomiest(layout, inFlight.every(({ from }) => from === teller) ? teller : undefined);
}

/** The level at which the latest messengers left. It stays while they arrive, so that the last ones keep their form. */
export function levelAt({ moments }: Branch, index: number, layout: CampLayout): RoadLevel | 'token' {
  const count = (at: number): number => moments[at]?.world.inFlight.length ?? 0;
  let peak = index;
  // The generals send one after the other, but at the same time.
  while (count(peak + 1) >= count(peak) && moments[peak + 1]?.world.now === moments[index]!.world.now) peak++;
  while (count(peak) > 0 && count(peak - 1) >= count(peak)) peak--;
  return levelOf(moments[peak]!.world, layout);
}

/** The width and height of a scroll with these words on it. */
export function scrollSize(text: string, second: string): Size {
  const width = Math.max(textWidth(text, 'sans-capitals', 13, 0.057), textWidth(second, 'mono', 12)) + ROLLS;
  return { width: Math.round(Math.max(52, width)), height: second === '' ? HEIGHT.one : HEIGHT.two };
}

const inWords = (display: MessageDisplay, original: string): string =>
  [
    display.says,
    original === '' ? '' : `a lie: should say ${original}`,
    display.signatures?.some(({ isValid }) => !isValid) ? 'invalid signature' : '',
  ]
    .filter((words) => words !== '')
    .map((words, i) => (i === 0 ? words.replace(/\.$/, '') : words))
    .join('; ');

/** The paper's notation for the signatures that follow a value: `:C:L2`. */
export const signedBy = (signatures: MessageDisplay['signatures'] = []): string =>
  signatures.map(({ signer, isValid }) => `:${signer}${isValid ? '' : '✕'}`).join('');

/** In full and in short. Signatures are what a signed order is judged by, so both list them. */
function tokenLabels({ value, label, glyph, signatures }: MessageDisplay): readonly [string, string] {
  const signed = signedBy(signatures);
  return [(value?.text ?? label) + signed, (value?.text[0] ?? glyph) + signed];
}

/** How the camp lays out and words the messages that stay. */
export const campFigure = (
  viewModel: ViewModel,
  layout: CampLayout,
  viewpoint: NodeId | undefined,
): AnnotatedFigure => ({
  viewModel,
  viewpoint,
  centerOf: (node) => layout.plots.find(({ id }) => id === node)?.at,
  linkOf: ({ from, to }) => waysAt(layout, 'token').get(`${from} ${to}`),
  lossOf: ({ lost }) => (lost === 'cut' ? TORN : ASTRAY),
  labelsOf(display) {
    const labels = tokenLabels(display);
    const source = display.signatures?.length ? undefined : display.route?.at(-2);
    return (source === undefined ? labels : [`${source} said ${labels[0]}`, ...labels]).map((text) => ({
      text,
    }));
  },
});

/** A message whose content the viewpoint cannot know. */
const UNSEEN = {
  label: '',
  wording: { text: '' },
  name: '',
  shape: 'heartbeat',
  hue: hueOf(undefined),
  says: '',
  isForged: false,
} as const;

/** The messages in flight. A crowd is thinned to those for `followed`, or to a stable sample, and always includes `selected`. */
export function messengersOf(
  world: World,
  viewModel: ViewModel,
  layout: CampLayout,
  viewpoint: NodeId | undefined,
  selected: number | undefined,
  level = levelOf(world, layout),
  followed?: NodeId,
): {
  readonly flights: readonly MessengerShape[];
  readonly tokens: readonly TokenShape[];
  readonly more: number;
} {
  const all = world.inFlight.filter(({ from, to }) => from !== to);
  const wanted = all.filter(
    ({ id, from, to }) => (followed ?? to) === to || from === layout.plots[0]?.id || id === selected,
  );
  const oneIn = wanted.length <= DRAWN ? 1 : 2 ** Math.ceil(Math.log2(wanted.length / DRAWN));
  const kept = wanted.filter(({ id }) => (id + Math.floor(id / PER_LINK)) % oneIn === 0 || id === selected);
  const indexOf = (id: NodeId) => world.setup.cluster.index.get(id) ?? 0;
  const flights: MessengerShape[] = [];
  const tokens: TokenShape[] = [];
  for (const message of kept) {
    const { id, from, to, sentAt, endsAt } = message;
    const isUnseen = viewpoint !== undefined && from !== viewpoint && to !== viewpoint;
    const road = waysAt(layout, isUnseen ? 'token' : level).get(`${from} ${to}`);
    if (!road) continue;
    const end = message.lost === '' ? 1 : message.lost === 'cut' ? TORN : ASTRAY;
    if (isUnseen) {
      tokens.push(tokenOf(message, world, road, end, UNSEEN));
      continue;
    }
    const display = viewModel.messageDisplay(
      viewpoint === undefined ? message : withoutHonestValue(message),
      world,
    );
    const route = routeOf(display);
    const original = viewpoint === undefined ? (display.original?.text ?? '') : '';
    const text = display.value?.text ?? display.label;
    const hue = hueOfTone(display.value?.tone ?? display.tone, display.epoch);
    const says = inWords(display, original);
    const signatures = display.signatures ?? [];
    if (level === 'token') {
      const [label, glyph] = tokenLabels(display);
      const look = {
        label,
        // Relays outnumber the commander's orders.
        wording: fitting(
          [{ text: label }, { text: glyph }],
          layout.width / (route ? (world.nodes.length - 1) * (world.nodes.length - 2) + 1 : 3),
        ),
        name: message.body.type,
        shape: 'request',
        hue,
        says,
        isForged: original !== '',
      } as const;
      tokens.push(tokenOf(message, world, road, end, look));
      continue;
    }
    const aside = ((id % PER_LINK) % 2) * (from === layout.plots[0]?.id ? 2 : SIDE_BY_SIDE_WIDTH);
    const lane = aside === 0 ? road : offsetPath(road, aside);
    flights.push({
      ...{ id, level, text, hue, route, original, sentAt, endsAt, says },
      sender: indexOf(from),
      signatures: signatures.map(({ signer, isValid }) => ({ signer: indexOf(signer), isValid })),
      size: scrollSize(text, [route, original].filter((words) => words !== '').join(' ')),
      leftward: road.at(-1)!.x < road[0]!.x,
      lost: message.lost !== '',
      path: end === 1 ? lane : part(lane, 0, end),
    });
  }
  return { flights, tokens, more: wanted.length - kept.length };
}

/** The messenger stands at the end of its way until the reader lets it in. */
export const atReceiver = (messenger: MessengerShape): MessengerShape => ({
  ...messenger,
  path: [messenger.path.at(-1)!, messenger.path.at(-1)!],
});

/** Removes the honest value, which the receiver cannot know. */
function withoutHonestValue(message: Message): Message {
  const { meant: _, ...rest } = message;
  return rest;
}

const routeOf = ({ route }: MessageDisplay): string =>
  route && route.length > 1 ? `via ${route.slice(1).join(' ')}` : '';
