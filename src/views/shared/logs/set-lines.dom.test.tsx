// @vitest-environment dom
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';
import { linesWidth, type Rail, type RowNote } from './notes.ts';
import { SetLines } from './SetLines.tsx';

const ring = ['S1', 'S2', 'S3', 'S4', 'S5'];
const levelOf = (id: string) => 20 + 40 * ring.indexOf(id);
const quorum = (...nodes: string[]): RowNote => ({
  nodes,
  text: '',
  cells: [],
  tone: 'accent',
  isQuorum: true,
});

/** The studs of each line, as pairs of x and y. */
function studs(rails: Rail[], ...notes: RowNote[]) {
  const heights = { header: { top: 0, height: 0 }, rows: [], ends: undefined };
  const root = document.createElement('div');
  root.innerHTML = renderToStaticMarkup(
    <SetLines
      {...{ rails, levelOf, left: 0, textAt: 100 }}
      layout={{ ring, heights, width: 200, height: 200 }}
      quorums={notes.map((note) => ({ note, y: 40 }))}
    />,
  );
  return [...root.querySelectorAll('g')].map((line) =>
    [...line.querySelectorAll('circle')].map((stud) =>
      ['cx', 'cy'].map((at) => Number(stud.getAttribute(at))),
    ),
  );
}

it('gives each quorum its own line, so that a server in both has two studs side by side', () => {
  const notes = [quorum('S3', 'S4', 'S5'), quorum('S1', 'S2', 'S5')];
  const lines = studs([], ...notes);
  expect(lines.map((line) => line.map(([, y]) => y))).toEqual(notes.map(({ nodes }) => nodes.map(levelOf)));
  const [first, second] = lines.map((line) => [...new Set(line.map(([x]) => x!))]);
  expect([first!.length, second!.length]).toEqual([1, 1]);
  expect(second![0]! - first![0]!).toBeGreaterThan(10);
  expect(second![0]! + 5).toBeLessThan(linesWidth({ rails: [], notes }));
});

it('draws no second line for a count of a configuration’s members', () => {
  const rails = [{ name: 'old', members: ['S1', 'S2', 'S3'], says: '' }];
  expect(studs(rails, quorum('S1', 'S2', 'S3'))).toEqual(studs(rails));
  expect(studs(rails, quorum('S1', 'S2'))).toHaveLength(2);
});
