// @vitest-environment dom
/** Answers and what-ifs at a stop that shows two runs. */
import { afterEach, expect, it } from 'vitest';
import { all, click, eventually, press, text, texts, withCleanPage } from '../../../tools/testing/dom.ts';
import { openPage } from '../../../tools/testing/pages.tsx';
import { presentingStore } from '../shell/presenting.ts';

withCleanPage();
afterEach(() => presentingStore.setState(presentingStore.getInitialState(), true));

const entry = (side: number): HTMLElement => all('[data-entry="S2 2"]')[side]!;

async function present(hash: string): Promise<void> {
  await openPage(hash);
  await click('Present');
  await eventually(() =>
    expect(all('.presentation-two [data-entry], .presentation-two .held-log')).not.toEqual([]),
  );
}

it('explains an entry of either run on the projector, which Esc leaves on', async () => {
  await present('#/lesson/raft-figure-8/copies?stop=rep-s1');
  for (const [side, answer] of [
    /^Left: b is on a majority, but not committed/,
    /^Right: b is committed/,
  ].entries()) {
    await click(entry(side), 'Explain this entry');
    await eventually(() => expect(text('.what-if')).toMatch(answer));
    await press('Escape');
    expect([all('.what-if'), presentingStore.getState().presenting]).toEqual([[], true]);
  }
});

it('projects both answers if an entry of each run is asked about', async () => {
  await present('#/lesson/raft-figure-8/copies?stop=rep-s1');
  await click(entry(1), 'Explain this entry');
  await click(entry(0), 'Explain this entry');
  expect(texts('.what-if p')).toEqual([
    'Left: b is on a majority, but not committed.',
    'Right: b is committed.',
  ]);
});

it('explains an entry of the right run in the lesson', async () => {
  await openPage('#/lesson/raft-figure-8/copies?stop=rep-s1');
  await click(entry(1), 'Explain this entry');
  await eventually(() => expect(text('.what-if h2')).toBe('b is committed'));
});

it('does not contrast two runs in which a server misses the same entry, and then gets it', async () => {
  await present('#/lesson/raft-figure-8/copies?stop=rep-s1');
  await click(all('[data-side=right] [data-node=S4]')[0]!, /^Pause/);
  await eventually(() => expect(text('.what-if')).toBe('Both runs: S1 carries on without S4.'));
  await press(',');
  await eventually(() =>
    expect(text('.what-if')).toMatch(/^Both runs: S1 carries on without S4\. S1 needs 3/),
  );
  await press('PageDown');
  await eventually(() => expect(text('.what-if')).toMatch(/^Both runs: S4 stores entry 2 \(b\)\./));
});

it('does not compare either run with one that the class cannot see', async () => {
  await openPage('#/lesson/paxos-why-every-rule/lowest?stop=propose-owl');
  await click('Present');
  await eventually(() => expect(all('.presentation-two [data-node=A2]')).not.toEqual([]));
  await click(all('.presentation-two [data-node=A2]')[0]!, /^Crash/);
  await eventually(() =>
    expect(text('.what-if')).toContain('Right: cat is chosen in ballot 3, and dog was chosen in ballot 2.'),
  );
  expect(text('.what-if')).not.toContain('with or without');
});

it('keeps two headlines if a replica fails to recover in only one run', async () => {
  await present('#/lesson/vr-back-from-nothing/disk?stop=crash-s3');
  await click(all('[data-side=right] [data-node=S3]')[0]!, /^Pause/);
  await eventually(() =>
    expect(texts('.what-if p')).toEqual(['Left: S3 does not recover.', 'Right: S3 does not catch up.']),
  );
});
