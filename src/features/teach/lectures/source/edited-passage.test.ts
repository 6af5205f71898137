import { describe, expect, it, vi } from 'vitest';
import {
  backupOf,
  editPassage,
  importItems,
  importText,
  withEmptyBrowser,
} from '../../../../../tools/testing/own-lectures.ts';
import { SAMPLE_LESSON } from '../../../../../tools/testing/sample-lesson.ts';
import { releasedOutlines } from '../../../../stored/editions/released-steps.ts';
import { withItemChanged } from '../../../../course/lecture/edits.ts';
import { plain, plainProse } from '../../../../course/lesson/lesson.ts';
import { fingerprint } from '../../../../engine/fingerprint.ts';
import { currentStopView } from '../../../../playback/player/stop-view.ts';
import { ownLesson, ownLessons, saveLesson } from '../../../../app/own-lessons/own-lessons.ts';
import { createDraft, openDraft } from '../builder/draft.ts';
import { loadLecture } from '../content/load-lecture.ts';
import { ownLessonUpdates, withLessonUpdated } from '../content/own-lesson-updates.ts';
import { createLecturePlayer } from '../play/lecture-player.ts';
import { resultsOf } from '../play/results.ts';
import { findLecture } from '../storage/find-lecture.ts';
import { openEditedPassage } from './edited-passage.ts';
import { WITH_LECTURES } from '../../../../stored/editions/releases.ts';

withEmptyBrowser();

const OWN = `## {#a step=own-sample/crash}\n\n~~~~lesson own-sample\n${SAMPLE_LESSON}~~~~`;
const reword = (text: string) => text.replace('S2 wins term 2.', 'S2 takes over.');
const touch = (text: string) => `${text}\n`;
const questionsIn = async (key: string) => resultsOf((await loadLecture(key)).items).map(({ name }) => name);

/** What each stop says, asks and shows. */
async function shown(key: string) {
  const loaded = await loadLecture(key);
  expect(loaded.items.flatMap(({ error }) => error ?? [])).toEqual([]);
  const lecture = createLecturePlayer(loaded, () => undefined);
  return loaded.items.flatMap((_, part) => {
    lecture.go(part);
    const lessonPlayer = lecture.lessonPlayer();
    return lessonPlayer.playback.stops.map((_stop, i) => {
      lessonPlayer.go(i);
      const { headline = [], text, question } = currentStopView(lessonPlayer);
      return {
        headline: plain(headline),
        text: text.map(({ prose }) => plainProse(prose)).join(''),
        options: question?.prediction.options.map((one) => plain(one.text)),
        world: fingerprint(lessonPlayer.player.moment().world),
      };
    });
  });
}
const words = async (key: string) => JSON.stringify(await shown(key));

it('changes nothing by opening the editor, or by an edit that is taken back there', async () => {
  const key = await importItems('## {#a step=raft-one-leader/majority}\n```reword\nmajority/1: Mine.\n```');
  const [draft, before] = [await openDraft(key), await backupOf(key)];
  const edited = await openEditedPassage(draft, 'a');
  const { text } = edited.store.getState();
  await edited.saveNow();
  expect([await backupOf(key), draft.store.getState().undo, await ownLessons()]).toEqual([before, [], []]);
  for (const typed of [touch(text), text]) edited.edit(typed, () => undefined);
  await edited.saveNow();
  expect(await backupOf(key)).toBe(before);
});

it('changes neither the own lesson, nor another lecture, nor another item', async () => {
  await saveLesson({ id: 'own-sample', markdown: SAMPLE_LESSON, changed: 1 });
  const [key, other] = [await importItems(`## {#b step=own-sample/crash}\n\n${OWN}`), await importItems(OWN)];
  const before = await words(other);
  await editPassage(key, 'a', reword);
  expect((await shown(key)).map(({ text }) => text).filter(Boolean)).toEqual([
    'S2 wins term 2.',
    'S2 takes over.',
  ]);
  expect([await words(other), (await ownLesson('own-sample'))!.markdown]).toEqual([before, SAMPLE_LESSON]);
});

it('restores a backup exactly, whatever has been edited since', async () => {
  await saveLesson({ id: 'own-sample', markdown: 'Spoiled.', changed: 1 });
  const key = await importItems(OWN);
  await editPassage(
    key,
    'a',
    (text) => `${reword(text)}\n<!-- A note -->\n\n\`\`\`\`\n## Code\n\`\`\`\`\n\n`,
  );
  const [backup, before] = [await backupOf(key), await findLecture(key)];
  await editPassage(key, 'a', (text) => text.replace('takes over', 'is spoiled'));
  const restored = await importText(backup);
  expect([await backupOf(restored), (await findLecture(restored)).items]).toEqual([backup, before.items]);
  expect(await words(restored)).toContain('S2 takes over.');
  expect(await words(key)).toContain('S2 is spoiled.');
});

it('is undone in the builder, a visit at a time', async () => {
  const key = await importItems(OWN);
  const [draft, before] = [await openDraft(key), await backupOf(key)];
  const edited = await openEditedPassage(draft, 'a');
  for (const change of [reword, touch]) edited.edit(change(edited.store.getState().text), () => undefined);
  await editPassage(key, 'a', (text) => text.replace('takes over', 'leads'));
  draft.revert('undo');
  await draft.saveNow();
  expect(await words(key)).toContain('S2 takes over.');
  draft.revert('undo');
  await draft.saveNow();
  expect(await backupOf(key)).toBe(before);
});

it('merges with another tab, and shows that tab’s edit', async () => {
  const key = await importItems(OWN);
  const lecture = await findLecture(key);
  const [edited, theirs] = [
    await openEditedPassage(await openDraft(key), 'a'),
    createDraft(key, lecture, lecture),
  ];
  const stopWatching = edited.watchPage();
  edited.edit(reword(edited.store.getState().text), () => undefined);
  await edited.saveNow();
  theirs.edit((old) => withItemChanged(old, 'a', { notes: 'Theirs' }));
  await theirs.saveNow();
  expect((await findLecture(key)).items[0]).toMatchObject({
    notes: 'Theirs',
    edited: edited.store.getState().text,
  });
  theirs.edit((old) => withItemChanged(old, 'a', { edited: SAMPLE_LESSON }));
  await theirs.saveNow();
  await edited.saveNow();
  await expect.poll(() => edited.store.getState().text).toBe(SAMPLE_LESSON);
  stopWatching();
});

it('says which step an edit has lost, and opens that text again', async () => {
  const key = await importItems(OWN);
  await editPassage(key, 'a', (text) => text.replace('{#crash}', '{#other}'));
  expect((await loadLecture(key)).items[0]!.error).toContain('write {#crash} in the heading');
  await editPassage(key, 'a', (text) => reword(text.replace('{#other}', '{#crash}')));
  expect(await words(key)).toContain('S2 takes over.');
});

it('checks a lesson again after its checker could not be started', async () => {
  const key = await importItems(OWN.replace('Nothing else', 'No other server'));
  const working = Worker;
  class Failing extends EventTarget {
    postMessage = () => this.dispatchEvent(new Event('error'));
    terminate = vi.fn();
  }
  vi.stubGlobal('Worker', Failing);
  expect((await loadLecture(key)).items[0]!.error).toContain('could not be checked');
  vi.stubGlobal('Worker', working);
  expect(await words(key)).toContain('S2 wins term 2.');
});

it('keeps the notes in a reworded sentence off the projector', async () => {
  const key = await importItems(
    '## {#a demo=figure-8}\n~~~reword\ntwo/write-b: Mine. <!-- PRIVATE --> \\note{PRIVATE}\n> [!speaker] PRIVATE\n~~~',
  );
  await editPassage(key, 'a', touch);
  expect([await words(key), await backupOf(key)].map((text) => text.match(/Mine|PRIVATE/g)!.at(-1))).toEqual([
    'Mine',
    'PRIVATE',
  ]);
  expect(await words(key)).not.toContain('PRIVATE');
});

describe('an edit starts from what the item plays', () => {
  async function expectSameAfterEdit(heading: string, release: string) {
    const key = await importItems(`## {#a ${heading}}`, release);
    const outline = async () => [
      (await shown(key)).map(({ text: _, ...stop }) => stop),
      await questionsIn(key),
    ];
    const before = await outline();
    await editPassage(key, 'a', touch);
    expect((await findLecture(key)).items[0]!.edited).toBeDefined();
    expect(await outline(), heading).toEqual(before);
  }

  it('in Figure 8 of 1.1.0', () => expectSameAfterEdit('demo=figure-8', '1.1.0'));

  it('in a demonstration of 0.10.0, whose answer has no passage', () =>
    expectSameAfterEdit('demo=same-order', '0.10.0'));

  it.each(WITH_LECTURES)('in all of %s', { tags: 'slow', timeout: 900_000 }, async (release) => {
    for (const { id } of await releasedOutlines('demo', release))
      await expectSameAfterEdit(`demo=${id}`, release);
    const lessons = new Map(
      (await releasedOutlines('step', release)).map(({ id }) => [id.split('/')[0], id]),
    );
    for (const id of lessons.values()) await expectSameAfterEdit(`step=${id}`, release);
  });
});

describe('a question', () => {
  it('keeps its name when it is reworded, also without a written id', async () => {
    const key = await importItems(OWN);
    const before = await questionsIn(key);
    await editPassage(key, 'a', (text) => text.replace('Who leads?', 'Who is elected?'));
    expect([before.length, await questionsIn(key)]).toEqual([1, before]);
  });

  it('gets a name of its own only if the lecture also asks it with other options', async () => {
    const key = await importItems(`## {#b step=own-sample/crash}\n\n${OWN}`);
    const before = await questionsIn(key);
    await editPassage(key, 'b', reword);
    expect(await questionsIn(key)).toEqual(before);
    await editPassage(key, 'b', (text) => text.replace(/- \[ \] S3.*\n/, ''));
    expect(await questionsIn(key)).toEqual([expect.stringContaining('/b.'), ...before]);
  });
});

it('takes a changed own lesson only when that is accepted, and keeps its reworded question', async () => {
  const key = await importItems(OWN);
  const before = [await words(key), await questionsIn(key)];
  await saveLesson({
    id: 'own-sample',
    markdown: reword(SAMPLE_LESSON).replace('Who leads?', 'Who wins?'),
    changed: 1,
  });
  expect([await words(key), await questionsIn(key)]).toEqual(before);
  const [draft, [update]] = [await openDraft(key), await ownLessonUpdates(await findLecture(key))];
  draft.edit((old) => withLessonUpdated(old, update!));
  await draft.saveNow();
  expect(await words(key)).toContain('S2 takes over.');
  expect([await questionsIn(key), await ownLessonUpdates(await findLecture(key))]).toEqual([before[1], []]);
});
