/** The values between which the sliders for delay and loss choose. */
import type { Action } from '../../engine/action.ts';
import { formatPercent } from '../../engine/words.ts';
import type { NetworkSettings } from '../../engine/world.ts';
import { type FailureTimeout, rangeInWords } from '../../playback/explanation/failure-timeout.ts';

type Change = Omit<Extract<Action, { kind: 'network' }>, 'kind'>;

export interface NetworkScale {
  readonly label: string;
  /** In ascending order. */
  readonly notches: readonly Change[];
  readonly valueOf: (settings: Change) => number;
  readonly inWords: (settings: Change) => string;
  /** A timeout, and where it lies on the track, from 0 to 1. */
  readonly mark?: FailureTimeout & { readonly from: number; readonly to: number };
}

/** The longest delay at each notch, in ms. */
const DELAYS = [2, 5, 10, 15, 25, 50, 75, 100, 150, 200, 250, 300, 400, 500, 600, 800, 1000, 1500, 2000];
/** The track runs from this share of the timeout to this multiple of it. */
const [SHORTEST, LONGEST] = [1 / 30, 2];
/** Stands for the timeout of a protocol that has none, in ms. */
const USUAL_TIMEOUT = 250;
const LOSSES = [0, 0.01, 0.05, 0.1, 0.2, 0.3, 0.4, 0.5, 0.6, 0.7, 0.8, 0.9, 1];

/** Of two notches with one value, the earlier stays. */
function scale(
  label: string,
  all: readonly Change[],
  valueOf: NetworkScale['valueOf'],
  inWords: NetworkScale['inWords'],
): NetworkScale {
  const notches = all
    .filter((one, i) => all.findIndex((other) => valueOf(other) === valueOf(one)) === i)
    .sort((a, b) => valueOf(a) - valueOf(b));
  return { label, notches, valueOf, inWords };
}

/** Each of the `known` settings has a notch, so the user can return to it. Other delays vary as much as the first one's. */
export function networkScales(
  known: readonly [NetworkSettings, ...NetworkSettings[]],
  timeout: FailureTimeout | undefined,
): readonly NetworkScale[] {
  const spread = known[0].latencyMin / Math.max(1, known[0].latencyMax);
  const { min = USUAL_TIMEOUT, max = USUAL_TIMEOUT } = timeout ?? {};
  const bounds = [min, max, LONGEST * max].map(Math.round);
  const isApart = (delay: number): boolean =>
    [...bounds, known[0].latencyMax].every((other) => Math.abs(delay - other) > other / 10);
  const usual = DELAYS.filter((delay) => delay >= SHORTEST * max && delay < LONGEST * max && isApart(delay));
  const delays = [
    ...known.map(({ latencyMin, latencyMax }) => ({ latencyMin, latencyMax })),
    ...[...usual, ...bounds].map((latencyMax) => ({
      latencyMin: Math.max(1, Math.round(latencyMax * spread)),
      latencyMax,
    })),
  ];
  const delay = scale(
    'Delay',
    delays,
    ({ latencyMax = 0 }) => latencyMax,
    ({ latencyMin = 0, latencyMax = 0 }) => rangeInWords({ min: latencyMin, max: latencyMax }),
  );
  const placeOf = (latencyMax: number): number =>
    nearestNotch(delay, { latencyMax }) / (delay.notches.length - 1);
  return [
    timeout ? { ...delay, mark: { ...timeout, from: placeOf(min), to: placeOf(max) } } : delay,
    scale(
      'Loss',
      [...known.map(({ loss }) => loss), ...LOSSES].map((loss) => ({ loss })),
      ({ loss = 0 }) => loss,
      ({ loss = 0 }) => formatPercent(loss),
    ),
  ];
}

export function nearestNotch({ notches, valueOf }: NetworkScale, settings: Change): number {
  const distances = notches.map((notch) => Math.abs(valueOf(notch) - valueOf(settings)));
  return distances.indexOf(Math.min(...distances));
}
