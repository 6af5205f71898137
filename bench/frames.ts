/** Reads from Chromium's trace how many frames were drawn and dropped. Tracing causes no frames. */
import type { Browser } from '@playwright/test';

export interface Frames {
  /** Includes frames drawn by the compositor alone. */
  readonly drawn: number;
  /** Refreshes at which the page had something new to show and it was not ready. */
  readonly dropped: number;
}

interface TraceEvent {
  readonly name: string;
  readonly args?: { readonly frame_reporter?: { readonly state: string; readonly frame_sequence: number } };
}

function framesIn(events: readonly TraceEvent[]): Frames {
  const reports = events.flatMap(
    ({ name, args }) => (name === 'PipelineReporter' && args?.frame_reporter) || [],
  );
  // One refresh may have a report from the compositor and another from the main thread.
  const refreshes = (state: RegExp): ReadonlySet<number> =>
    new Set(reports.filter((report) => state.test(report.state)).map((report) => report.frame_sequence));
  const presented = refreshes(/PRESENTED/);
  const dropped = [...refreshes(/DROPPED/)].filter((refresh) => !presented.has(refresh)).length;
  const drawn = events.filter(({ name }) => name === 'DirectRenderer::DrawFrame').length;
  return { drawn, dropped };
}

/** Starts counting. The returned function stops. */
export async function countFrames(browser: Browser): Promise<() => Promise<Frames>> {
  const session = await browser.newBrowserCDPSession();
  const events: TraceEvent[] = [];
  session.on('Tracing.dataCollected', ({ value }) => {
    events.push(...(value as unknown as readonly TraceEvent[]));
  });
  await session.send('Tracing.start', {
    traceConfig: { includedCategories: ['viz', 'disabled-by-default-devtools.timeline.frame'] },
  });
  return async () => {
    const complete = new Promise((done) => {
      session.once('Tracing.tracingComplete', done);
    });
    await session.send('Tracing.end');
    await complete;
    await session.detach();
    return framesIn(events);
  };
}
