/** What the lectures, frames and LMS records of each release's demonstrations mean today. */
import { describe, expect, it } from 'vitest';
import { readDemos } from '../../../tools/demos/demo-files.ts';
import type { DemoFixture } from '../../../tools/release/demos.ts';
import { observe } from '../../../tools/release/observe.ts';
import { course, fixture, openLink, play, sourceOf, onOwnRun } from '../../../tools/release/test-support.ts';
import { embeddedLesson } from '../../features/teach/embed/embedded-lesson.ts';
import { changesIn } from '../lectures/changes.ts';
import { withItemChanged } from '../../course/lecture/edits.ts';
import { parseLecture } from '../../course/lecture/parse.ts';
import type { Demo } from '../../course/lesson/course/demo.ts';
import type { Step } from '../../course/lesson/lesson.ts';
import { demoOutline } from '../editions/step-outline.ts';
import { isOnScript } from '../../../tools/testing/players.ts';
import { restoreLecture } from '../lectures/restore-lecture.ts';
import { EARLIER_RELEASES, WITH_DEMOS } from '../editions/releases.ts';

const demos = new Map(readDemos('lessons', [...course.values()]).map((demo) => [demo.id, demo]));

const libraryOf = (demo: Demo) => ({ ids: [], load: () => Promise.resolve(demoOutline(demo)) });
const lectureOf = ({ lectureText }: DemoFixture) => restoreLecture(parseLecture(lectureText).lecture!);

describe.each(EARLIER_RELEASES.filter(({ release }) => WITH_DEMOS.includes(release)))(
  'the demonstrations of $release',
  ({ release, name }) => {
    const released = fixture<DemoFixture[]>(name, 'demos');

    it('keep their ids', () => {
      expect(released.map(({ id }) => id).filter((id) => !demos.has(id))).toEqual([]);
    });

    // Read the differences before you update this file: a demonstration of something else needs a new id.
    it('have changed only as listed', async () => {
      let listed = '';
      for (const one of released) {
        const lecture = await lectureOf(one);
        expect(lecture.items).toMatchObject([{ release }]);
        for (const { says } of await changesIn(lecture, libraryOf(demos.get(one.id)!)))
          listed += `${one.id}: ${says.replace(/^Since \S+ /, '')}\n`;
      }
      await expect(listed).toMatchFileSnapshot(`changes/demos-since-${release}.txt`);
    });

    const withOtherSetup = (step: Step): Step => ({
      ...step,
      skippedSteps: [
        { ...step, blocks: [{ kind: 'do', line: 1, lines: [{ line: 1, column: 1, text: 'heal' }] }] },
      ],
    });
    const withOtherQuestion = (step: Step): Step => ({
      ...step,
      blocks: step.blocks.map((block) => (block.kind === 'predict' ? { ...block, id: 'other' } : block)),
    });

    it.each([
      ['shows a different run', withOtherSetup],
      ['asks a different question', withOtherQuestion],
    ])('report that one %s, until that is accepted', async (says, edit) => {
      const demo = demos.get(released[0]!.id)!;
      const library = libraryOf({
        ...demo,
        lesson: { ...demo.lesson, title: 'New', steps: demo.lesson.steps.map(edit) },
      });
      const lecture = await lectureOf(released[0]!);
      const [change] = await changesIn(lecture, library);
      expect(change!.says).toContain(says);
      expect(change!.accepted).toMatchObject({ target: demo.id, title: 'New' });
      expect(await changesIn(withItemChanged(lecture, demo.id, change!.accepted!), library)).toEqual([]);
    });

    it.each(released)(
      '$id keeps its grades, and a link opens its moment or says that it cannot',
      async ({ id, links, records }) => {
        const { lesson } = demos.get(id)!;
        for (const { state, score } of records) {
          const view = embeddedLesson(play(lesson));
          view.put((view.read(state) ?? (await view.migrate(state)))!);
          expect(view.score()).toBe(score);
        }
        for (const [link, seen] of links) {
          const { lessonPlayer, warning } = await openLink(link, sourceOf(lesson));
          const { player, beside } = onOwnRun(lessonPlayer);
          const isWhatIf = !isOnScript(lessonPlayer) && !player.task();
          if (warning === undefined || link.includes(`.${lesson.script!}.`))
            expect(observe(player, isWhatIf ? undefined : beside), link).toBe(seen);
        }
      },
    );
  },
);
