/** Describes the sequence diagram for screen readers, a sentence for each band. */
import { listInWords, plural } from '../../../../engine/words.ts';
import type { SequenceArrow } from './arrows.ts';
import type { LifelineMark, SequenceDisplay } from './display.ts';

const EVENTS: Readonly<Record<LifelineMark['kind'], string>> = {
  crash: 'crashes',
  restart: 'restarts',
  pause: 'is paused',
  resume: 'resumes',
  fault: 'changes its clock or its disk',
  timeout: 'times out',
  leads: 'becomes the leader',
  settled: 'commits or decides',
  violation: 'violates a property',
};

/** With more broadcasts than this, a band's messages are only counted. */
const MAX_BROADCASTS = 5;

function trafficInWords(arrows: readonly SequenceArrow[], { lifelines }: SequenceDisplay): string {
  const receivers = new Map<string, string[]>();
  for (const { fromRow, toRow, label, state, notes } of arrows) {
    const remarks = [
      ...notes,
      ...(state === 'delivered' ? [] : [state === 'undeliverable' ? 'down' : state]),
    ];
    const key = `${lifelines[fromRow]!.id} sends ${label}`;
    const to = `${lifelines[toRow]!.id}${remarks.length > 0 ? ` (${remarks.join(', ')})` : ''}`;
    receivers.set(key, [...(receivers.get(key) ?? []), to]);
  }
  if (receivers.size <= MAX_BROADCASTS && !arrows.some(({ isRoutine }) => isRoutine))
    return [...receivers].map(([sends, to]) => `${sends} to ${listInWords(to)}`).join('; ');
  const counts = (['in flight', 'lost'] as const).flatMap((state) => {
    const { length } = arrows.filter((arrow) => arrow.state === state);
    return length > 0 ? [`${length} ${state}`] : [];
  });
  return [plural(arrows.length, 'message'), ...counts].join(', ');
}

export function describeSequence(display: SequenceDisplay): readonly string[] {
  const { bands, arrows, marks, intervals, lifelines } = display;
  const origin = display.bars[0]?.since;
  if (origin !== undefined)
    return [
      ...display.bars.map(
        ({ node, label, since, until }) =>
          `${node}: ${label}, from ${Math.round(since - origin)} ms${until < Infinity ? ` to ${Math.round(until - origin)} ms` : ''}.`,
      ),
      trafficInWords(arrows, display),
    ].filter(Boolean);
  if (bands.length === 0) return [trafficInWords(arrows, display) || 'No message has been sent yet.'];
  return bands.map(({ kind, title, x, width, columns: [first, last] }, i) => {
    const sent = arrows.filter(
      ({ column, isRoutine }) =>
        (i === 0 || column >= first) &&
        column <= last &&
        isRoutine === (kind !== 'phase' && kind !== 'fault'),
    );
    // A mark on a boundary is the effect of the band before it, unless it is the timeout that begins the next.
    const isHere = (mark: LifelineMark): boolean => {
      const at = mark.kind === 'timeout' ? mark.x + 1 : mark.x - display.unit / 5;
      return (i === 0 || at >= x) && at < x + width;
    };
    const events = marks.filter(isHere).map((mark) => `${mark.node} ${EVENTS[mark.kind]}`);
    const cutOff = intervals
      .filter(({ kind, left }) => kind === 'cut off' && left >= x && left < x + width)
      .flatMap(({ top, bottom }) => lifelines.filter(({ y }) => y >= top && y <= bottom).map(({ id }) => id));
    const values = display.preferences
      .filter((one) => one.x >= x - 1 && one.x < x + width - 1)
      .map(({ node, text }) => `${node} starts with ${text}`);
    const parts = [
      ...values,
      trafficInWords(sent, display),
      ...events,
      cutOff.length > 0 ? `${listInWords(cutOff)} cut off` : '',
    ].filter(Boolean);
    return parts.length > 0 ? `${title}: ${parts.join('; ')}.` : `${title}.`;
  });
}
