// @vitest-environment dom
import { expect, it } from 'vitest';
import { attributes, show, texts, withCleanPage } from '../../../../tools/testing/dom.ts';
import { momentsOf } from '../../../../tools/testing/lesson-moments.ts';
import { still } from '../../../simulator/timeline/playhead.ts';
import { emptySubject } from '../../../simulator/timeline/subject.ts';
import { type Marks, MarksContext, NO_MARKS } from './marks.ts';
import { OperationsView } from '../../panels/operations/View.tsx';
import type { PanelProps } from '../../panels/Panel.tsx';
import { TicketOfficeView } from '../../figures/ticket-office/View.tsx';

withCleanPage();

const naming = (at: number, ...ids: readonly string[]): Marks => ({
  ...NO_MARKS,
  subject: {
    ...emptySubject(at),
    isNamed: true,
    nodes: ids.map((node) => ({ node, label: `about ${node}` })),
  },
});

const showTheater = (props: PanelProps, marks: Marks): Promise<void> =>
  show(
    <MarksContext value={marks}>
      <TicketOfficeView
        {...props}
        facts={props.protocol.facts}
        playhead={still(props.moment.world.now)}
        quorums={[]}
        onAct={() => undefined}
      />
    </MarksContext>,
  );

it('labels ticket machines and customers once the picture is at rest', async () => {
  const props = (await momentsOf('foundations/same-order'))[0]!;
  await showTheater(props, naming(props.moment.index, 'M1', 'Ben'));
  expect(texts('.trail-note')).toEqual(['about M1', 'about Ben']);
  await showTheater(props, naming(props.moment.index + 1, 'M1', 'Ben'));
  expect(texts('.trail-note')).toEqual([]);
});

it('draws a connected machine that is down, even if nothing mentions it', async () => {
  const props = (await momentsOf('foundations/two-machines')).at(-1)!;
  await showTheater(props, naming(props.moment.index, 'M2'));
  expect(attributes('.ticket-office-down', 'data-node')).toEqual(['M1']);
});

it('leaves out an unused ticket machine, unless the lesson mentions it or the run goes on', async () => {
  const props = (await momentsOf('foundations/two-machines')).find(({ moment }) =>
    moment.world.nodes.some(({ up }) => !up),
  )!;
  const { index } = props.moment;
  for (const [marks, machines] of [
    [naming(index, 'M1'), ['M1']],
    [naming(index, 'M2'), ['M1', 'M2']],
    [{ ...naming(index, 'M1'), stepText: 'M2 is down.' }, ['M1', 'M2']],
    [naming(index - 1, 'M1'), ['M1', 'M2']],
    [NO_MARKS, ['M1', 'M2']],
  ] as const) {
    await showTheater(props, marks);
    expect(attributes('.ticket-office-machine', 'data-node')).toEqual(machines);
  }
});

it.each([
  [true, ['about C2']],
  [false, []],
])('labels a client in a history only if that is the main picture: %s', async (isMain, labels) => {
  const props = (await momentsOf('quorums/linearizability')).at(-1)!;
  await show(
    <MarksContext value={naming(props.moment.index, 'C2')}>
      <OperationsView {...props} isMain={isMain} />
    </MarksContext>,
  );
  expect(texts('mark')).toEqual(labels);
});
