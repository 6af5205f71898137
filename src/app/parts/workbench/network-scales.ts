/** The values between which the sliders for delay and loss choose. */
import type { Action } from '../../../engine/action.ts';
import type { NetworkSettings } from '../../../engine/world.ts';

type Change = Omit<Extract<Action, { kind: 'network' }>, 'kind'>;

export interface NetworkScale {
  readonly label: string;
  /** In ascending order. */
  readonly notches: readonly Change[];
  readonly valueOf: (settings: Change) => number;
  readonly inWords: (settings: Change) => string;
}

/** The longest delay at each notch, in ms. They are closest around the usual timeouts. */
const DELAYS = [5, 10, 25, 50, 75, 100, 150, 200, 300, 500, 1000, 2000];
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
): readonly NetworkScale[] {
  const spread = known[0].latencyMin / Math.max(1, known[0].latencyMax);
  const delays = [
    ...known.map(({ latencyMin, latencyMax }) => ({ latencyMin, latencyMax })),
    ...DELAYS.map((latencyMax) => ({ latencyMin: Math.max(1, Math.round(latencyMax * spread)), latencyMax })),
  ];
  return [
    scale(
      'Delay',
      delays,
      ({ latencyMax = 0 }) => latencyMax,
      ({ latencyMin, latencyMax }) => `${latencyMin === latencyMax ? '' : `${latencyMin}–`}${latencyMax} ms`,
    ),
    scale(
      'Loss',
      [...known.map(({ loss }) => loss), ...LOSSES].map((loss) => ({ loss })),
      ({ loss = 0 }) => loss,
      ({ loss = 0 }) => `${Math.round(loss * 1000) / 10} %`,
    ),
  ];
}

export function nearestNotch({ notches, valueOf }: NetworkScale, settings: Change): number {
  const distances = notches.map((notch) => Math.abs(valueOf(notch) - valueOf(settings)));
  return distances.indexOf(Math.min(...distances));
}
