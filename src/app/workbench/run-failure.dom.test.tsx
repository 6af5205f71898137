// @vitest-environment dom
/** A bug in a protocol is reported wherever the page meets it, and the user can go on. */
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { all, click, eventually, text, withCleanPage } from '../../../tools/testing/dom.ts';
import { labelOf, node, openLab } from '../../../tools/testing/lab-page.ts';
import { openPage } from '../../../tools/testing/pages.tsx';
import type { RunEvent } from '../../engine/event.ts';
import { raft } from '../../protocols/raft/raft.ts';
import { present } from '../shell/presenting.ts';

withCleanPage();

const BUG = 'a planted bug';

// A browser reports a microtask's exception to the window, whereas Node.js ends the process.
beforeEach(() => {
  vi.spyOn(globalThis, 'queueMicrotask').mockImplementation(
    (task) => void Promise.resolve().then(task).catch(reportError),
  );
});

afterEach(() => {
  present(false);
  // eslint-disable-next-line no-console -- any other logged error still fails the test
  const { calls } = vi.mocked(console.error).mock;
  calls.splice(0, Infinity, ...calls.filter((words) => !String(words).includes(BUG)));
});

function throwWhen(isBroken: (event: RunEvent) => boolean): void {
  const next = raft.history.next.bind(raft.history);
  vi.spyOn(raft.history, 'next').mockImplementation((past, event) => {
    if (isBroken(event)) throw new TypeError(BUG);
    return next(past, event);
  });
}

const afterCrash = ({ before, action }: RunEvent): boolean => !before.nodes[1]!.up && action.kind !== 'hold';
const reported = (): Promise<void> => eventually(() => expect(text('dialog')).toContain(BUG));
const crashS2 = (): Promise<void> => click(node('S2'), 'Crash S2');

it('reports a step that only the lab’s lookahead has reached', async () => {
  await openLab();
  throwWhen(({ action }) => action.kind === 'deliver');
  await click('Play');
  await reported();
  expect(text('dialog')).not.toContain('Undo');
  expect(document.activeElement?.textContent).toBe('Show the last good state');
  await click('Show the last good state');
  expect(all('dialog')).toEqual([]);
  expect(text('.playback-play')).toBe('Play');
});

it.each([
  ['the lab', '#/lab/raft/five?mode=paused', false],
  ['a lesson', '#/lesson/raft-one-leader', false],
  ['a presentation', '#/lesson/raft-one-leader', true],
])('undoes an action whose forecast throws in %s', async (_, address, isPresented) => {
  present(isPresented);
  await openPage(address);
  expect(all('.presentation').length > 0).toBe(isPresented);
  throwWhen(afterCrash);
  await crashS2();
  await reported();
  expect(labelOf('S2')).toContain('crashed');
  await click('Undo the last action');
  expect(labelOf('S2')).not.toContain('crashed');
});

it.each([
  ['the lab', '#/lab/raft/five?mode=paused'],
  ['a task', '#/puzzles/kingmaker'],
  ['a task that tries moves out to see whether they are forbidden', '#/puzzles/skeleton-crew'],
])('does not take a bug for an impossible action in %s', async (_, address) => {
  await openPage(address);
  await eventually(() => expect(all('[data-node=S2]')).not.toEqual([]));
  throwWhen(({ action }) => action.kind === 'crash');
  await click(all('[data-node=S2]')[0]!, 'Crash S2');
  await reported();
  await click('Show the last good state');
  expect(text('[data-testid=summary]')).not.toMatch(/S2\W+(is )?crashed/);
});

it.each(['at=50', 'do=50.900.crash.S1'])('opens a link with %s at the last good state', async (query) => {
  throwWhen(({ action }) => action.kind === 'deliver');
  await openLab(`raft/five?${query}`);
  expect(text('.lesson-warning')).toMatch(
    /internal error occurred after event \d, which is the last good state \(a planted bug\)/,
  );
  expect(labelOf('S4')).toContain('candidate');
});

it('does the same for the link to a what-if', async () => {
  await openPage('#/lesson/raft-one-leader');
  await crashS2();
  await eventually(() => expect(location.hash).toContain('crash'));
  throwWhen((event) => afterCrash(event) && !event.before.held && event.before.nodes[0]!.up);
  await openPage(`${location.hash.replace(/&at=\d+/, '')}&at=900`);
  expect(text('.lesson-warning')).toContain('last good state');
  await reported();
  expect(labelOf('S2')).toContain('crashed');
});
