/** The verdict on the chosen test, in words. */
import { type ReactElement, useEffect, useRef } from 'react';
import { plural } from '../../engine/words.ts';
import type { RecordedDoubt } from './logic/doubts.ts';
import type { RecordingFinding } from './logic/judging/findings.ts';
import { choicesInWords } from './logic/mapping/names.ts';
import {
  NEVER_CHECKED,
  NOTES_ARE,
  type RecordedTestVerdict,
  skippedChecks,
  verdictInWords,
  whereToLook,
} from './logic/verdict.ts';
import { Button } from '../../views/ui/Button.tsx';
import { Select } from '../../views/ui/Select.tsx';
import { causeSteps, type ListedStep } from '../../app/workbench/steps/listed-step.ts';
import { StepList } from '../../app/workbench/steps/StepList.tsx';
import type { RecordingPlace } from './messages.ts';
import { checkFile, goTo, openingOf, type OpenRecording } from './store.ts';

const labelOf = ({ name, outcome, panic, violation, hang, doubts }: RecordedTestVerdict): string =>
  `${name} (${[outcome, panic && 'panics', violation && 'breaks a rule', hang && 'hangs', doubts[0] && 'has two readings'].filter(Boolean).join(', ')})`;

function headingOf({ panic, violation, hang, ending, doubts }: RecordedTestVerdict): string {
  if (panic)
    return `${panic.server ?? 'The program'} panics${panic.source === undefined ? '' : ` at ${panic.source}`}`;
  const found = violation ?? ending?.cause ?? hang;
  if (found) return `${found.server} ${found.label}`;
  return doubts.length > 0 ? 'This test has two readings' : 'No violation found in this test';
}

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

function Rule(finding: RecordingFinding): ReactElement {
  const { requires, cite, hint, lesson } = finding;
  return (
    <>
      <p>
        <strong>The rule:</strong> {requires} <span className="aside">({cite})</span>
      </p>
      <p>
        <strong>In your code:</strong> {hint} {whereToLook(finding)}
      </p>
      <p>
        <strong>Learn why:</strong> <a href={`#/lesson/${lesson.id}/${lesson.step}`}>{lesson.title}</a>
      </p>
    </>
  );
}

function Doubt({
  doubt,
  open: { file, choices },
}: {
  readonly doubt: RecordedDoubt;
  readonly open: OpenRecording;
}): ReactElement {
  return (
    <>
      <p>{doubt.says} Choose the reading that describes your code.</p>
      <ul>
        {doubt.readings.map(({ assumes, choices: chosen, violation }) => (
          <li key={assumes}>
            <p>
              If {assumes},{' '}
              {violation
                ? `${violation.server} ${violation.label}: ${violation.says}`
                : 'no rule is found broken.'}
            </p>
            <p className="flow">
              <Button
                aria-label={`Use this reading: ${assumes}`}
                onClick={() => checkFile(file, { ...choices, ...chosen })}
              >
                Use this reading
              </Button>
              <code>{choicesInWords(chosen)}</code>
            </p>
          </li>
        ))}
      </ul>
    </>
  );
}

export function TestReport(open: OpenRecording): ReactElement {
  const { verdict, place } = open;
  const test = verdict.tests[place.test]!;
  const { panic, violation, hang, doubts, ending, outcome } = test;
  const found = violation ?? ending?.cause ?? hang;
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => heading.current?.focus(), [verdict]);
  return (
    <div className="recording-report">
      <p className="aside">{[verdictInWords(verdict), ...verdict.notes].join(' ')}</p>
      <Select
        aria-label="Test"
        value={`${place.test}`}
        choices={verdict.tests.map((one, i) => ({ value: `${i}`, label: labelOf(one) }))}
        onChoose={(one) => goTo(openingOf(verdict, Number(one)))}
      />
      <h1 ref={heading} tabIndex={-1}>
        {headingOf(test)}
      </h1>
      {panic && (
        <p>
          {panic.message === undefined ? 'The test’s own output says why.' : <code>{panic.message}</code>}
          {panic.callers.length > 0 && ` That line is called from ${panic.callers.join(', from ')}.`}
        </p>
      )}
      {panic && violation && <p>{`Before that, ${violation.server} ${violation.label}:`}</p>}
      {ending?.cause && (
        <p>{`This is the likely reason why the test ${outcome === 'failed' ? 'failed' : 'did not finish'}:`}</p>
      )}
      {found && <Steps finding={found} place={place} />}
      {doubts.map((doubt) => (
        <Doubt key={doubt.says} doubt={doubt} open={open} />
      ))}
      {ending && !ending.cause && (
        <>
          <p>{`The test ${outcome === 'failed' ? 'failed' : 'did not finish'}. This is what happened in its last ${plural(ending.seconds, 'second')}:`}</p>
          <ul>
            {ending.facts.map((fact) => (
              <li key={fact}>{fact}</li>
            ))}
          </ul>
        </>
      )}
      {!found && !ending && doubts.length === 0 && (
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
  const { hang, notes, notChecked } = test;
  const found = test.violation ?? test.ending?.cause ?? hang;
  return (
    <div className="recording-report">
      {found && <Rule {...found} />}
      {hang && hang !== found && (
        <>
          <h2>{`${hang.server} ${hang.label}`}</h2>
          <Steps finding={hang} place={place} />
          <Rule {...hang} />
        </>
      )}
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
