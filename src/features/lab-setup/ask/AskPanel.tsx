/** The lab's panel of questions about a state, each answered by a run, an invariant or the bounds of a search. */
import { type ReactElement, useEffect, useMemo, useRef, useState } from 'react';
import { HAS_PANEL } from '../../../engine/view-model-parts.ts';
import type { Run } from '../../../simulator/drivers/run.ts';
import { NO_REPAIRS } from '../../../protocols/kit/states/ask.ts';
import { stateModelOf } from '../../../protocols/kit/states/model.ts';
import { Button } from '../../../views/ui/Button.tsx';
import { TEXT_THROTTLE_MS, usePlayer } from '../../../app/workbench/hooks.ts';
import type { Lab } from '../../../app/lab/open-lab.ts';
import { Verdict } from '../Verdict.tsx';
import { questionsAt } from './questions.ts';
import { RepairSwitches } from './RepairSwitches.tsx';
import { WitnessRun } from './WitnessRun.tsx';
import { electable } from '../../../views/panels/panels.ts';
import './ask.css';

const ignore = (): void => undefined;

/** Every candidate against every voter, on request. */
function VoteTable({ run, index }: { readonly run: Run; readonly index: number }): ReactElement {
  const { protocol, branch } = run;
  const [isOpen, setOpen] = useState(false);
  return (
    <details className="ask-votes" onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>Who would vote for whom?</summary>
      {isOpen && (
        <div className="panels">
          <electable.View
            {...{ protocol, branch }}
            viewModel={protocol.viewModel}
            epoch={protocol.epoch}
            moment={branch.moments[index]!}
            before={undefined}
            event={undefined}
            selection={undefined}
            onSelect={ignore}
          />
        </div>
      )}
    </details>
  );
}

interface Asked {
  readonly run: Run;
  readonly index: number;
  /** The runs of its answers that have been played: the index at which each ends, by branch. */
  readonly played: Readonly<Record<number, number>>;
}

/** The displayed moment, or the starting state if the playhead is before it. */
function momentToAsk({ player, start }: Lab): Asked {
  const { runs, index } = player.store.getState();
  return { played: {}, ...(index <= start ? { run: runs[0]!, index: start } : { run: player.run(), index }) };
}

/** The answers follow the figure whenever it stops, except within their own runs, during which they must stay readable. */
export function AskPanel({ lab }: { readonly lab: Lab }): ReactElement {
  const { protocol, player, origin, start } = lab;
  const [asked, setAsked] = useState(() => momentToAsk(lab));
  const [repairs, setRepairs] = useState(NO_REPAIRS);
  const { run, index, played } = asked;
  usePlayer(player, TEXT_THROTTLE_MS);
  // The throttled state can lag behind a run that has just been started.
  const { runs, current, playing, index: shownIndex } = player.store.getState();
  const shown = momentToAsk(lab);
  const moment = run.branch.moments[index]!;
  const isInOwnRun = shownIndex >= index && shownIndex <= (played[current] ?? -1);
  const hasMoved = shown.run.branch.moments[shown.index] !== moment && !playing && !isInOwnRun;
  // Starting over replaces the player and its branches.
  if (hasMoved || !runs.includes(run)) setAsked(shown);
  const questions = useMemo(
    () => questionsAt(stateModelOf(protocol)!, run, index, repairs),
    [protocol, run, index, repairs],
  );
  const heading = useRef<HTMLHeadingElement>(null);
  // The button that was pressed disappears.
  const focusHeading = (): void => {
    heading.current?.focus();
    heading.current?.scrollIntoView({ block: 'nearest' });
  };
  useEffect(focusHeading, [lab]);
  const isElsewhere = player.moment() !== moment;
  return (
    <div className="lab-scroll ask-panel">
      <h1 ref={heading} tabIndex={-1}>
        {index === start ? 'The starting state' : `The state at event ${index}`}
      </h1>
      <div className="flow">
        <Button
          size="small"
          disabled={!isElsewhere}
          onClick={() => {
            player.goTo(runs.indexOf(run), index);
            focusHeading();
          }}
        >
          Return to this state
        </Button>
        <Button
          size="small"
          disabled={!isElsewhere || shownIndex < start}
          onClick={() => {
            player.pause();
            setAsked(momentToAsk(lab));
            focusHeading();
          }}
        >
          Ask about current state
        </Button>
      </div>
      {typeof questions !== 'string' && (
        <RepairSwitches world={moment.world} repairs={repairs} onChange={setRepairs} />
      )}
      {origin && index === start && (
        <section>
          <h2>Can this state arise?</h2>
          <Verdict origin={origin} />
          {origin.kind === 'reached' && (
            <WitnessRun player={player} witness={origin.witness} about="how this state arises" />
          )}
        </section>
      )}
      {HAS_PANEL.electable(protocol.viewModel) && <VoteTable {...{ run, index }} />}
      {typeof questions === 'string' ? (
        <p className="ask-note">{questions}</p>
      ) : (
        <>
          {questions.map(({ asks, answers }) => (
            <section key={`${run.branch.id} ${index} ${repairs.restart} ${repairs.heal} ${asks}`}>
              <h2>{asks}</h2>
              {answers.length === 0 && <p className="ask-note">Nothing is stored yet.</p>}
              {answers.map(({ subject, verdict, says, witness, invariant }) => (
                <div key={subject} className="ask-answer">
                  <p>
                    <b>
                      {subject}: {verdict}.
                    </b>{' '}
                    {says} {invariant !== undefined && <i>{invariant}.</i>}
                  </p>
                  {witness && (
                    <WitnessRun
                      player={player}
                      witness={witness}
                      from={asked}
                      onPlay={(line, end) => setAsked({ ...asked, played: { ...played, [line]: end } })}
                      about={`${subject}, ${verdict}`}
                    />
                  )}
                </div>
              ))}
            </section>
          ))}
          <p className="ask-note">
            The answers use what the nodes have stored, and treat the messages in flight as lost.
          </p>
        </>
      )}
    </div>
  );
}
