/** Computes what the lab can show of a run, and throws if any part of it does. */
import { listEvents } from '../../src/app/explanation/event-list.ts';
import { Figure } from '../../src/app/workbench/Figure.tsx';
import { ruleEffectsAt } from '../../src/app/workbench/rule-effects.ts';
import { answerTo, questionsAbout } from '../../src/playback/explanation/answers/questions.ts';
import { explainPresent } from '../../src/playback/explanation/outcomes/present.ts';
import { outcomeAt, type PlaceInRun } from '../../src/playback/explanation/situation.ts';
import { createPlayer } from '../../src/playback/player/player.ts';
import { latest, type Run } from '../../src/simulator/drivers/run.ts';
import { keyEventsOf } from '../../src/simulator/timeline/key-events.ts';
import { schedule } from '../../src/simulator/timeline/schedule.ts';
import { eventAt } from '../../src/simulator/timeline/timeline.ts';
import { describePicture } from '../../src/views/description/description.ts';
import { narrate } from '../../src/views/narration/narration.ts';
import { titleOf } from '../../src/views/narration/title.ts';
import { details } from '../../src/views/panels/inspector/display.ts';
import { panels } from '../../src/views/panels/panels.ts';
import { traceOf } from '../../src/views/panels/pseudocode/trace.ts';
import { whyNot } from '../../src/views/panels/rules/why-not.ts';
import { AssumedSize } from '../../src/views/shared/drawing/size.ts';
import { NO_MARKS } from '../../src/views/shared/subject/marks.ts';
import { quorumsAt } from '../../src/views/shared/subject/quorums-at.ts';
import { completeMarkup } from '../records/markup.ts';

/** The words for every event after `start`, and for the state that it leaves. */
export function wordsOfEvents(run: Run, start: number): readonly string[] {
  const { protocol, branch } = run;
  const { viewModel } = protocol;
  schedule({ ...run, from: start, to: latest(run).index }, 0);
  const { events } = keyEventsOf({ ...run, start, hidden: viewModel.hidden });
  return [
    ...listEvents(protocol, branch, events).map(({ text }) => text),
    ...branch.moments.slice(start + 1).flatMap(({ index, world, message, fired }) => {
      const event = eventAt(branch, index)!;
      ruleEffectsAt(protocol, branch, index);
      return [
        narrate(protocol, event).happened,
        titleOf(protocol, event),
        ...describePicture({ protocol, moment: branch.moments[index]!, marks: NO_MARKS, shows: ['ledger'] }),
        ...(message ? [viewModel.messageDisplay(message, event.before).says] : []),
        ...fired.map(({ node, rule }) => whyNot(protocol, event, node, rule)),
        ...quorumsAt(viewModel, branch, index).map(({ says }) => says),
        ...traceOf(protocol, event, world.off).procedures.flatMap(({ lines }) =>
          lines.map(({ values }) => values),
        ),
      ];
    }),
    ...latest(run).broken.map(({ says }) => says),
  ];
}

/** The forecast, the present situation, and every answer about one node. */
export function wordsOfExplanations(position: PlaceInRun): readonly string[] {
  const { run, index, start, hidden } = position;
  const { ids } = latest(run).world.setup.cluster;
  return [
    outcomeAt(position),
    explainPresent(run, index, start, hidden),
    ...questionsAbout(run, index, ids[index % ids.length]!).map(({ id }) => answerTo(run, index, id)!),
  ].flatMap(({ headline, reasons, safety }) => [headline, ...reasons, safety?.says ?? '']);
}

/** The figure, all its panels and the inspector. Their lazy parts must be loaded. */
export async function markupAt(run: Run, index: number): Promise<string> {
  const { protocol, branch } = run;
  const { viewModel, epoch } = protocol;
  const [moment, before] = [branch.moments[index]!, branch.moments[index - 1]];
  for (const { id } of moment.world.nodes)
    details(moment.world, before?.world, protocol, { kind: 'node', id });
  const props = { protocol, branch, viewModel, epoch, moment, before, event: eventAt(branch, index) };
  return await completeMarkup(
    <AssumedSize value={{ width: 900, height: 480 }}>
      <Figure view={{ player: createPlayer(run, index), show: ['network'] }} />
      {panels
        .filter(({ isAvailable }) => isAvailable(viewModel, moment.world))
        .map(({ id, View }) => (
          <View key={id} {...props} selection={undefined} onSelect={() => undefined} />
        ))}
    </AssumedSize>,
  );
}
