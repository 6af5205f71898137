/** Cuts a recorded test short, as a panic or Ctrl+C does at any moment. */
import { dialectOf } from '../../src/features/recorder/logic/mapping/dialect.ts';
import type { OwnEvent, OwnTest } from '../../src/features/recorder/logic/reading/reader.ts';
import { type RecordedTestVerdict, verdictOn } from '../../src/features/recorder/logic/verdict.ts';

/** The conventions are inferred from these events alone. */
export function verdictOnPrefix({ name, servers, events }: OwnTest, length: number): RecordedTestVerdict {
  const duration = events[length - 1]!.time;
  const tests: readonly OwnTest[] = [
    { name, servers, outcome: 'unfinished', duration, events: events.slice(0, length) },
  ];
  return verdictOn({ tests, notes: [] }, dialectOf(tests, {})).tests[0]!;
}

/** What an event shows of the program: its kind, its type, and the names that it sets. */
function featuresOf(event: OwnEvent): readonly string[] {
  const names = 'set' in event ? Object.keys(event.set ?? {}) : [];
  const type = event.kind === 'send' ? event.type : event.request?.type;
  const place = 'node' in event ? event.node : '';
  return [`${event.kind} ${type}`, ...names.map((name) => `${event.kind} ${name} ${type} ${place}`)];
}

/** The lengths around each event that shows something for the first time, which is where a guess can change. */
export function tellingLengths({ events }: OwnTest, reach: number): readonly number[] {
  const seen = new Set<string>();
  const lengths = new Set<number>();
  events.forEach((event, at) => {
    const { size } = seen;
    for (const feature of featuresOf(event)) seen.add(feature);
    if (seen.size > size)
      for (let i = 0; i <= reach; i++) lengths.add(Math.min(events.length, Math.max(1, at + i)));
  });
  return [...lengths];
}
