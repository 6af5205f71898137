import { expect, it } from 'vitest';
import { setupOf } from '../../simulator/drivers/setup.ts';
import { initialWorld } from '../../engine/perform.ts';
import type { Panel } from '../../course/lesson/lesson.ts';
import { raft } from '../../protocols/raft/raft.ts';
import { isAboutPanels, panelsOffered } from './panel-choice.ts';

const world = initialWorld(raft, setupOf(raft, { nodes: { server: 3 } }));
const offered = (show?: readonly Panel[], main?: 'logs') =>
  panelsOffered(raft.viewModel, world, show, main).map(({ id }) => id);

it('offers the named panels in their order, except the main picture', () => {
  expect(offered(['machine', 'logs'])).toEqual(['machine', 'logs']);
  expect(offered(['machine', 'logs'], 'logs')).toEqual(['machine']);
});

it('offers the first panel if a step names none, and all of them outside a lesson', () => {
  expect(offered()).toEqual(expect.arrayContaining(['logs', 'machine']));
  expect(offered([])).toEqual(offered().slice(0, 1));
});

it('is about the panels only if an offered one is the stop’s topic', () => {
  const panels = panelsOffered(raft.viewModel, world, ['logs']);
  expect([['logs'], ['machine'], undefined].map((topics) => isAboutPanels(panels, topics))).toEqual([
    true,
    false,
    false,
  ]);
});
