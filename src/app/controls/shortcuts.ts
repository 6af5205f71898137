/** The lesson's shortcuts, and those shared with the lab. */
import { type Player, SPEEDS } from '../../playback/player/player.ts';
import type { LessonPlayer } from '../../playback/player/lesson-player.ts';
import type { Selection } from '../../views/shared/input/selection.ts';
import { blackOut, isPresenting, present, toggleFullscreen } from '../shell/presenting.ts';
import type { Shortcut } from '../shell/keyboard.ts';
import { toggleTheme } from '../shell/theme.ts';
import { readOnOr } from '../stop/read-on.ts';
import { undoShortcuts } from '../workbench/undo.ts';
import { isOffScript } from '../../playback/player/position.ts';

/** Slower or faster by one notch. */
function nextSpeed(speed: number, direction: 1 | -1): number {
  const at = SPEEDS.findIndex((known) => known === speed);
  return SPEEDS[Math.min(Math.max(at + direction, 0), SPEEDS.length - 1)] ?? 1;
}

/** What both modes share. */
export interface CommonActions {
  readonly player: Player;
  /** The second run of a comparison. */
  readonly beside?: Player | undefined;
  readonly selection: Selection | undefined;
  readonly onSelect: (selection: Selection | undefined) => void;
  readonly onHelp: () => void;
  readonly onPartition: () => void;
  /** Opens the Share dialog. */
  readonly onShare: () => void;
  /** Overrides the default fullscreen toggle. */
  readonly onFill?: () => void;
}

/** The shortcuts shared by lessons and the lab. */
export function commonShortcuts({
  player,
  beside,
  selection,
  onSelect,
  onHelp,
  onPartition,
  onShare,
  onFill = toggleFullscreen,
}: CommonActions): readonly Shortcut[] {
  const speed = (direction: 1 | -1) => () => {
    player.setSpeed(nextSpeed(player.store.getState().speed, direction));
  };
  return [
    { keys: ['['], does: 'Back one message', repeats: true, run: () => player.stepMessage(-1) },
    { keys: [']'], does: 'Forward one message', repeats: true, run: () => player.stepMessage(1) },
    { keys: ['-'], does: 'Slower', run: speed(-1) },
    { keys: ['='], does: 'Faster', run: speed(1) },
    {
      keys: ['C'],
      does: 'Crash or restart the selected node',
      run: () => {
        const id = selection?.kind === 'node' ? selection.id : focusedNode();
        const isBeside = selection
          ? selection.isBeside
          : document.activeElement?.closest('[data-side=right]');
        const side = isBeside && beside ? beside : player;
        const node = side.moment().world.nodes.find((candidate) => candidate.id === id);
        if (node) side.act({ kind: node.up ? 'crash' : 'restart', node: node.id });
        onSelect(undefined);
      },
    },
    ...undoShortcuts(player, onSelect),
    { keys: ['J'], does: 'Partition or heal the network', run: onPartition },
    { keys: ['D'], does: 'Toggle light or dark theme', run: toggleTheme },
    { keys: ['Esc'], does: 'Close the open dialog or menu', always: true, run: () => onSelect(undefined) },
    // Clickers send F5 and Esc to start and stop, and a period or B to black out. The period depends on the
    // keyboard layout, so its physical key is matched too.
    {
      keys: ['B', '.'],
      does: 'Black screen; any clicker key resumes',
      always: true,
      run: () => blackOut('black'),
    },
    { keys: ['code:Period'], always: true, run: () => blackOut('black') },
    { keys: ['W'], does: 'White screen', run: () => blackOut('white') },
    { keys: ['F', 'F5'], does: 'Toggle full screen', always: true, run: onFill },
    { keys: ['Shift F5'], always: true, run: onFill },
    { keys: ['Q'], does: 'Share or export: link, PNG, SVG, handout', run: onShare },
    { keys: ['?', 'F1'], does: 'Show keyboard shortcuts', always: true, run: onHelp },
  ];
}

/** The node that has the focus, if one has. */
function focusedNode(): string | undefined {
  return document.activeElement?.closest<HTMLElement>('[data-node]')?.dataset.node;
}

/** In a lesson, fullscreen also turns on presentation mode. */
const fillForAudience = (): void => present(!isPresenting(), true);

/** Space means Next, except in a menu, and to a reader in a what-if or a pause. Some clickers send it for Next. */
export const pauseShortcut = (lesson: LessonPlayer): Shortcut => ({
  keys: ['Space'],
  does: 'Play or pause a what-if',
  when() {
    const state = lesson.store.getState();
    const isStaging = isOffScript(state) || lesson.player.position().time === 'paused';
    return document.querySelector('.popover') !== null || (isStaging && state.audience !== 'class');
  },
  run: () => lesson.toggle(),
});

/** The keys of a lesson. */
export function lessonShortcuts(
  handlers: CommonActions & {
    readonly lesson: LessonPlayer;
    readonly onOverview: () => void;
    readonly onNext: () => void;
  },
): readonly Shortcut[] {
  const { lesson, onOverview, onNext } = handlers;
  const next = (): void => readOnOr(onNext);
  return [
    pauseShortcut(lesson),
    { keys: ['PageDown', '→', 'Space', 'N'], does: 'Next (or skip the animation)', run: next },
    { keys: ['Enter'], run: next },
    { keys: ['PageUp', '←', 'Backspace', 'P'], does: 'Back', run: () => lesson.back() },
    { keys: ['Shift Space'], run: () => lesson.back() },
    {
      keys: ['↓'],
      does: 'Next step, without animation',
      when: () => !isChoosingMove(lesson),
      run: () => lesson.nextStep(),
    },
    { keys: ['Shift →'], run: () => lesson.nextStep() },
    {
      keys: ['↑'],
      does: 'Previous step, without animation',
      when: () => !isChoosingMove(lesson),
      run: () => lesson.previousStep(),
    },
    { keys: ['Shift ←'], run: () => lesson.previousStep() },
    { keys: ['Home'], does: 'First step', run: () => lesson.go(0) },
    { keys: ['End'], does: 'Last step', run: () => lesson.jump(lesson.playback.stops.length - 1) },
    { keys: ['1–5'], does: 'Pick an answer' },
    ...[1, 2, 3, 4, 5].map((n): Shortcut => ({ keys: [String(n)], run: () => lesson.pick(n - 1) })),
    { keys: ['A'], does: 'Reveal the answer', run: () => lesson.openQuestion() && onNext() },
    { keys: ['K'], does: 'Play or pause the animation', run: () => lesson.toggle() },
    {
      keys: ['R'],
      does: 'Replay, or return from a what-if',
      run: () => (lesson.canEndWhatIf() ? lesson.endWhatIf() : lesson.replayStop()),
    },
    { keys: ['O', 'G'], does: 'All steps', run: onOverview },
    ...commonShortcuts({ ...handlers, beside: lesson.beside, onFill: fillForAudience }),
  ];
}

/** In a challenge, an arrow key in the figure is meant to reach another node or message. */
const isChoosingMove = ({ player }: LessonPlayer): boolean =>
  player.task() !== undefined && Boolean(document.activeElement?.closest('.figure-main'));
