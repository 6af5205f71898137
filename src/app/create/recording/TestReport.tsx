/** The verdict on the chosen test, in words. */
import { type ReactElement, useEffect, useRef } from 'react';
import { plural } from '../../../engine/words.ts';
import type { RecordingFinding } from '../../../course/recording/judging/findings.ts';
import {
  NEVER_CHECKED,
  NOTES_ARE,
  type RecordedTestVerdict,
  skippedChecks,
  verdictInWords,
  whereToLook,
} from '../../../course/recording/verdict.ts';
import { Button } from '../../../views/ui/Button.tsx';
import { Select } from '../../../views/ui/Select.tsx';
import { causeSteps, type ListedStep } from '../../parts/workbench/steps/listed-step.ts';
import { StepList } from '../../parts/workbench/steps/StepList.tsx';
import type { RecordingPlace } from './messages.ts';
import { goTo, openingOf, type OpenRecording } from './store.ts';

const labelOf = ({ name, outcome, violation }: RecordedTestVerdict): string =>
  `${name} (${outcome}${violation ? ', breaks a rule' : ''})`;

function Steps({
  finding,
  place,
}: {
  readonly finding: RecordingFinding;
  readonly place: RecordingPlace;
}): ReactElement {
  const steps = causeSteps(finding).map(({ at, says, source, mark }): ListedStep => ({
    at,
    says: (
      <>
        {says} {source !== undefined && <code>{source}</code>}
      </>
    ),
    mark: finding.weight === 'violation' ? mark : undefined,
  }));
  const show = (at: number): void => goTo({ at, finding, isEvidence: true });
  return <StepList label="Steps" steps={steps} current={place.at} onChoose={show} />;
}

function Rule({ requires, cite, hint, lesson, source }: RecordingFinding): ReactElement {
  return (
    <>
      <p>
        <strong>The rule:</strong> {requires} <span className="aside">({cite})</span>
      </p>
      <p>
        <strong>In your code:</strong> {hint} {source !== undefined && whereToLook(source)}
      </p>
      <p>
        <strong>Learn why:</strong> <a href={`#/lesson/${lesson.id}/${lesson.step}`}>{lesson.title}</a>
      </p>
    </>
  );
}

export function TestReport({ verdict, place }: OpenRecording): ReactElement {
  const { violation, ending, outcome } = verdict.tests[place.test]!;
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => heading.current?.focus(), [verdict]);
  return (
    <div className="recording-report">
      <p className="aside">{[verdictInWords(verdict), ...verdict.notes].join(' ')}</p>
      <Select
        aria-label="Test"
        value={`${place.test}`}
        choices={verdict.tests.map((test, i) => ({ value: `${i}`, label: labelOf(test) }))}
        onChoose={(test) => goTo(openingOf(verdict, Number(test)))}
      />
      <h1 ref={heading} tabIndex={-1}>
        {violation ? `${violation.server} ${violation.label}` : 'No violation found in this test'}
      </h1>
      {violation && <Steps finding={violation} place={place} />}
      {ending && (
        <>
          <p>{`The test ${outcome === 'failed' ? 'failed' : 'did not finish'}. This is what happened in its last ${plural(ending.seconds, 'second')}:`}</p>
          <ul>
            {ending.facts.map((fact) => (
              <li key={fact}>{fact}</li>
            ))}
          </ul>
        </>
      )}
      {!violation && !ending && (
        <p>
          That holds only for this run. Tests with crashes and an unreliable network reach more of your code.
        </p>
      )}
    </div>
  );
}

export function TestDetails({
  verdict,
  place,
  onFields,
}: OpenRecording & { readonly onFields: () => void }): ReactElement {
  const test = verdict.tests[place.test]!;
  const { violation, notes, notChecked } = test;
  return (
    <div className="recording-report">
      {violation && <Rule {...violation} />}
      {notes.length > 0 && (
        <details>
          <summary>{plural(notes.length, 'note')}</summary>
          <p className="aside">{NOTES_ARE}</p>
          {notes.map((note) => (
            <div key={note.rule}>
              <Steps finding={note} place={place} />
              <Rule {...note} />
            </div>
          ))}
        </details>
      )}
      <details>
        <summary>
          {notChecked.length > 0
            ? `${plural(notChecked.length, 'rule')} could not be checked`
            : 'What is not checked'}
        </summary>
        <ul>
          {skippedChecks([test]).map(({ why, names }) => (
            <li key={why}>{`Because ${why}: ${names.join('; ')}.`}</li>
          ))}
          <li>{NEVER_CHECKED}</li>
        </ul>
      </details>
      <Button onClick={onFields}>How your fields were read</Button>
    </div>
  );
}
