import { afterEach, expect, it, vi } from 'vitest';
import { anchorOf, middleOf } from './menu-anchor.ts';

function figureWith(elements: Readonly<Record<string, readonly object[]>>): void {
  vi.stubGlobal('CSS', { escape: (text: string) => text });
  vi.stubGlobal('document', {
    querySelectorAll: (selector: string) => elements[selector.replace(/:not.*/, '')] ?? [],
  });
}
const drawn = (state = '') => ({
  matches: (selector: string) => selector === state,
});

afterEach(() => vi.unstubAllGlobals());

it('anchors a node’s menu at the drawing in focus, under the pointer, or first', () => {
  const [plain, hovered, focused, name, fallback] = [
    drawn(),
    drawn(':hover'),
    drawn(':focus'),
    drawn(),
    drawn(),
  ];
  const anchorAmong = (nodes: readonly object[], names: readonly object[] = []) => {
    figureWith({
      '#a [data-node="S1"]': nodes,
      '#a .panel-name[data-name="S1"]': names,
      '#a .picture-switch': [fallback],
    });
    return anchorOf({ kind: 'node', id: 'S1' }, '#a');
  };
  expect(anchorAmong([plain, hovered, focused])).toBe(focused);
  expect(anchorAmong([plain, hovered])).toBe(hovered);
  expect(anchorAmong([], [name])).toBe(name);
  expect(anchorAmong([])).toBe(fallback);
});

it('anchors a link’s menu at its middle, or at the figure if it is not drawn', () => {
  const [link, stage] = [drawn(), drawn()];
  figureWith({ '#a [data-link~="S1"][data-link~="S2"]': [link], '#a .figure-main': [stage] });
  const anchorTo = (to: string) => anchorOf({ kind: 'link', from: 'S1', to }, '#a');
  expect(anchorTo('S2')).toBe(link);
  expect(anchorTo('S3')).toBe(stage);
  expect(middleOf({ left: 0, right: 10, top: 20, bottom: 40 })).toEqual({
    left: 5,
    right: 5,
    top: 30,
    bottom: 30,
  });
});
