/** The pages that are compared between two revisions. */
import type { Page } from '@playwright/test';
import type { WindowSize } from './app-page.ts';

export interface Subject {
  readonly name: string;
  /** Its address within the site. */
  readonly at: string;
  readonly size?: WindowSize;
  readonly theme?: 'night';
  /** What to do before the picture is taken. */
  readonly enter?: (page: Page) => Promise<unknown>;
  /** Includes what lies below the window. */
  readonly full?: boolean;
}

export const present = (page: Page): Promise<void> => page.getByRole('button', { name: 'Present' }).click();

const lab = (name: string, at: string, more?: Partial<Subject>): Subject => ({
  name: `lab-${name}`,
  at: `#/lab/${at}`,
  ...more,
});
const lesson = (name: string, at: string, more?: Partial<Subject>): Subject => ({
  name: `lesson-${name}`,
  at: `#/lesson/${at}`,
  ...more,
});

/** Steps captured in presentation mode, at both projector sizes. */
const PROJECTED = {
  raft: 'raft-diverging-logs/nap',
  many: 'raft-six-followers/wrong',
  machines: 'raft-reading/cut',
  pair: 'raft-why-every-rule/far',
  paxos: 'paxos-four-phases/bound',
  'paxos-pair': 'paxos-two-leaders/broken',
  camp: 'generals-camp/commander',
  camps: 'generals-seven/lists',
  signal: 'shuttle/third',
  commit: 'two-phase-commit-blocks/gone',
};

export const SUBJECTS: readonly Subject[] = [
  { name: 'front', at: '#/' },
  { name: 'front-phone', at: '#/', size: 'phone', theme: 'night' },
  { name: 'front-small', at: '#/', size: 'small' },
  { name: 'end', at: '#/end/raft-one-leader', size: 'small' },
  lab('raft', 'raft/five?at=60'),
  lab('raft-night', 'raft/five?at=60', { theme: 'night', size: 'small' }),
  lab('raft-phone', 'raft/five?at=60', { size: 'phone' }),
  lab('raft-seven', 'raft/seven?at=90', { size: 'square' }),
  lab('raft-diverged', 'raft/diverged?mode=paused', { size: 'small' }),
  lab('multi-paxos', 'multi-paxos/gap?at=70'),
  lab('paxos', 'paxos/duel?at=24'),
  lab('paxos-phone', 'paxos/duel?at=24', { size: 'phone', theme: 'night' }),
  lab('paxos-small', 'paxos/9001', { size: 'square' }),
  lab('generals', 'generals/four?at=9'),
  lab('generals-seven', 'generals/seven?at=40', { size: 'small', theme: 'night' }),
  lab('generals-phone', 'generals/four?at=9', { size: 'phone' }),
  lab('signed', 'signed/four?at=9', { size: 'square' }),
  lab('shuttle', 'shuttle/history?at=12'),
  lab('consensus', 'consensus/five?at=14', { size: 'small' }),
  lab('commit', 'two-phase-commit/told-one?at=9'),
  lab('break', 'raft/five?mode=find', { size: 'small' }),
  lesson('raft', 'raft-diverging-logs/nap'),
  lesson('raft-night', 'raft-diverging-logs/nap', { size: 'small', theme: 'night' }),
  lesson('raft-square', 'raft-replication/knows', { size: 'square' }),
  lesson('raft-phone', 'raft-diverging-logs/nap', { size: 'phone' }),
  lesson('raft-many', 'raft-six-followers/wrong', { size: 'small' }),
  lesson('raft-members', 'raft-membership/new'),
  lesson('raft-pair', 'raft-why-every-rule/far'),
  lesson('raft-pair-small', 'raft-why-every-rule/far', { size: 'small' }),
  lesson('paxos', 'paxos-four-phases/bound'),
  lesson('paxos-pair', 'paxos-two-leaders/broken', { size: 'square' }),
  lesson('paxos-phone', 'paxos-four-phases/bound', { size: 'phone' }),
  lesson('camp', 'generals-camp/commander', { size: 'small' }),
  lesson('camps', 'generals-seven/lists'),
  lesson('camps-phone', 'generals-seven/lists', { size: 'phone' }),
  lesson('signal', 'shuttle/third', { size: 'small' }),
  ...Object.entries(PROJECTED).flatMap(([name, at]) => [
    lesson(`${name}-hall`, at, { size: 'small', enter: present }),
    lesson(`${name}-hall-square`, at, { size: 'square', enter: present }),
  ]),
  lesson('raft-hall-night', PROJECTED.raft, { size: 'page', theme: 'night', enter: present }),
  { name: 'beside', at: '#/beside/raft/five/multi-paxos/five?at=400000' },
  { name: 'beside-phone', at: '#/beside/raft/five/multi-paxos/five?at=400000', size: 'phone' },
  { name: 'frame-lesson', at: '?embed=1#/lesson/raft-diverging-logs.latest/nap', size: 'frame' },
  { name: 'frame-lab', at: '?embed=1#/lab/paxos/duel?at=24', size: 'frame' },
  { name: 'frame-pair', at: '?embed=1#/lesson/raft-why-every-rule.latest/far', size: 'square' },
  { name: 'frame-phone', at: '?embed=1#/lesson/generals-camp.latest/traitor', size: 'phone' },
  {
    name: 'frame-hall',
    at: '?embed=1&look=presentation#/lesson/raft-diverging-logs.latest/nap',
    size: 'frame',
  },
  { name: 'speaker', at: '#/speaker/0123456789abcdef01234567/raft-diverging-logs/nap' },
  { name: 'handout', at: '#/handout/raft-one-leader?notes=1', full: true },
  { name: 'handout-camps', at: '#/handout/generals-seven', full: true },
  { name: 'cost', at: '#/cost' },
  { name: 'puzzles', at: '#/puzzles', full: true },
  { name: 'puzzle-phone', at: '#/puzzles/save-the-cat', size: 'phone' },
  { name: 'papers', at: '#/papers', full: true },
  { name: 'write', at: '#/write', size: 'small' },
  {
    name: 'editor',
    at: '#/write',
    enter: async (page) => {
      await page.locator('.write-gallery button').first().click();
      await page.locator('.findings-head > span', { hasText: 'all true' }).waitFor();
    },
  },
  {
    name: 'share',
    at: '#/lesson/raft-diverging-logs/nap',
    size: 'small',
    enter: (page) => page.keyboard.press('q'),
  },
  { name: 'legend', at: '#/lab/paxos/duel?at=24', size: 'small', enter: (page) => page.keyboard.press('?') },
  {
    name: 'menu',
    at: '#/lab/generals/four?at=9',
    enter: (page) => page.locator('[data-node]').first().click(),
  },
];
