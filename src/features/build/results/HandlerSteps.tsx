/** The steps of a failing run. The current one shows what its handler did. */
import { type ReactElement, useState } from 'react';
import type { WrongStep } from '../../../engine/lemma.ts';
import { type ListedStep, markAt } from '../../../app/workbench/steps/listed-step.ts';
import { StepList, type StepListProps } from '../../../app/workbench/steps/StepList.tsx';
import type { HandlerStep, Variable } from './steps.ts';

interface Props extends Pick<StepListProps, 'current' | 'onChoose'> {
  readonly steps: readonly HandlerStep[];
  readonly wrong: WrongStep | undefined;
}

export function HandlerSteps({ steps, wrong, current, onChoose }: Props): ReactElement {
  const [isWhole, setWhole] = useState(false);
  const listed = steps.map((step): ListedStep => ({
    at: step.at,
    number: step.at,
    says: <Sentence {...step} />,
    mark: markAt(wrong, step.at),
    details: step.at === current && step.node && <Details step={step} isWhole={isWhole} onWhole={setWhole} />,
  }));
  return (
    <div className="build-steps">
      <StepList label="Steps" steps={listed} current={current} onChoose={onChoose} follows />
    </div>
  );
}

function Sentence({ says, handler, exchange }: HandlerStep): ReactElement {
  const at = handler === undefined ? -1 : says.indexOf(`runs ${handler}`) + 'runs '.length;
  if (handler === undefined || at < 'runs '.length) return <span>{says}</span>;
  return (
    <span>
      {says.slice(0, at)}
      <code>{handler}</code>
      {says.slice(at + handler.length)}
      {exchange && <span className="aside">{` (${exchange})`}</span>}
    </span>
  );
}

const Row = ({ name, before, after }: Variable): ReactElement => (
  <div>
    <dt>{name}</dt>
    <dd>
      {before === after ? (
        after
      ) : (
        <>
          {before} → <b>{after}</b>
        </>
      )}
    </dd>
  </div>
);

interface DetailsProps {
  readonly step: HandlerStep;
  readonly isWhole: boolean;
  readonly onWhole: (isWhole: boolean) => void;
}

function Details({
  step: { node, calls, changes, state, output },
  isWhole,
  onWhole,
}: DetailsProps): ReactElement {
  const received = calls.filter(([what]) => what.startsWith('from '));
  const lines = (some: HandlerStep['calls']): readonly ReactElement[] =>
    some.map(([what, detail], i) => (
      <div key={i}>
        <dt className="build-call">{what}</dt>
        <dd>{detail}</dd>
      </div>
    ));
  return (
    <div className="build-details">
      <dl>
        {lines(received)}
        {lines(output.map((line) => ['console.log', line]))}
        {(isWhole ? state : changes).map((variable) => (
          <Row key={variable.name} {...variable} />
        ))}
        {lines(calls.slice(received.length))}
      </dl>
      <button type="button" className="build-link" aria-expanded={isWhole} onClick={() => onWhole(!isWhole)}>
        {isWhole ? 'Show only what changed' : `Show all of ${node}’s state`}
      </button>
    </div>
  );
}
