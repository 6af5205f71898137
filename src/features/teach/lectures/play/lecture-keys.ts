/** Adapts the shortcuts of a lesson to a lecture. */
import type { Shortcut } from '../../../../app/shell/keyboard.ts';
import { numberedItems } from '../content/numbering.ts';
import type { LecturePlayer } from './lecture-player.ts';

/** These act on the figure, which a slide does not have. */
const FIGURE_KEYS = ['[', ']', 'C', 'J', 'K', 'M'];

/** The descriptions that differ in a lecture, by key. */
const DESCRIPTIONS: Readonly<Record<string, string>> = {
  '↓': 'Next item, without animation',
  '↑': 'Previous item, without animation',
  O: 'Overview of all items',
};

export function lectureShortcuts(
  shortcuts: readonly Shortcut[],
  player: LecturePlayer,
  onFind: () => void,
): readonly Shortcut[] {
  const { detour } = player.store.getState();
  const removed = ['Home', 'End', ...(player.isSlide() ? FIGURE_KEYS : [])];
  return [
    ...shortcuts
      .filter(({ keys }) => !removed.includes(keys[0]!))
      .map((shortcut) => {
        const does = DESCRIPTIONS[shortcut.keys[0]!];
        return does === undefined ? shortcut : { ...shortcut, does };
      }),
    { keys: ['Home'], does: 'First item', run: () => player.go(0) },
    { keys: ['End'], does: 'Last item', run: () => player.goToNumber(numberedItems(player.items).length) },
    { keys: ['E'], does: 'Go to another lesson', run: onFind },
    {
      keys: ['Shift E'],
      does: 'Back to the lecture',
      when: () => detour !== undefined,
      run: player.endDetour,
    },
  ];
}
