/** A question's options, in the markup of each place that shows them. */
import { type ReactElement, type ReactNode } from 'react';
import { Kbd } from '../../views/ui/Kbd.tsx';
import { type OptionList, type OptionState, optionStates } from './option-mark.ts';
import { InlineText } from './ProseView.tsx';

export interface QuestionOptionsProps extends OptionList {
  readonly variant: 'page' | 'projector' | 'phone' | 'paper';
  /** Absent if the choice cannot be changed. */
  readonly onPick?: ((option: number) => void) | undefined;
  /** The options to leave out. */
  readonly folded?: readonly number[];
  /** What accompanies an option, such as its feedback or its votes. */
  readonly detail?: (option: OptionState) => ReactNode;
}

interface OptionProps {
  readonly option: OptionState;
  readonly many: boolean;
  readonly onPick: (() => void) | undefined;
  readonly children: ReactNode;
}

const buttonProps = ({ option, many, onPick }: OptionProps) =>
  ({
    role: many ? 'checkbox' : 'radio',
    'aria-checked': option.isPicked,
    disabled: !onPick,
    onClick: onPick,
  }) as const;

function Mark({ option: { mark, isPicked, verdict } }: Pick<OptionProps, 'option'>): ReactNode {
  return (
    mark && (
      <>
        <b className="option-mark" lang="en">
          {mark}
        </b>
        {isPicked && (
          <span className="visually-hidden" lang="en">
            {verdict === 'right' ? ', correct' : ', incorrect'}
          </span>
        )}
      </>
    )
  );
}

function PageOption(props: OptionProps): ReactElement {
  const { index, text, isPicked, verdict, isMissed } = props.option;
  return (
    <div
      className={`option${isPicked ? ' option-picked' : ''}${verdict ? ` option-${verdict}` : ''}${isMissed ? ' option-missed' : ''}`}
    >
      <button type="button" {...buttonProps(props)}>
        <Kbd>{index + 1}</Kbd>
        <span>
          <InlineText text={text} />
        </span>
        <Mark option={props.option} />
      </button>
      {props.children}
    </div>
  );
}

/** The projector shows the answer key, not one student's result. */
function ProjectorOption(props: OptionProps): ReactElement {
  const { index, text, verdict } = props.option;
  const isCorrect = verdict === 'right';
  return (
    <li role="presentation">
      <button
        type="button"
        className={`presentation-option${verdict ? ` presentation-option-${isCorrect ? 'right' : 'wrong'}` : ''}`}
        {...buttonProps(props)}
      >
        <span className="presentation-letter" aria-hidden="true">
          {isCorrect ? '✓' : index + 1}
        </span>
        <span className="presentation-option-text">
          {verdict && (
            <span className="visually-hidden" lang="en">
              {isCorrect ? 'Correct' : 'Incorrect'}:{' '}
            </span>
          )}
          <InlineText text={text} />
        </span>
        {props.children}
      </button>
    </li>
  );
}

function PhoneOption({ option, many, onPick, children }: OptionProps): ReactElement {
  return (
    <label data-verdict={option.verdict}>
      <input type={many ? 'checkbox' : 'radio'} name="choice" checked={option.isPicked} onChange={onPick} />
      <span aria-hidden="true">{option.index + 1}.</span>
      <span>
        <InlineText text={option.text} /> {children}
      </span>
      <Mark option={option} />
    </label>
  );
}

function PaperOption({ option: { index, text, verdict } }: OptionProps): ReactElement {
  return (
    <li className={verdict === 'right' ? 'paper-right' : undefined}>
      <span className="paper-box" aria-hidden="true">
        {verdict === 'right' ? '✓' : ''}
      </span>
      <b>{index + 1}</b>
      <span>
        <InlineText text={text} />
      </span>
    </li>
  );
}

const OPTION_VIEWS = {
  page: PageOption,
  projector: ProjectorOption,
  phone: PhoneOption,
  paper: PaperOption,
};

export function QuestionOptions({
  variant,
  onPick,
  folded,
  detail,
  ...list
}: QuestionOptionsProps): ReactElement {
  const OptionView = OPTION_VIEWS[variant];
  const shown = optionStates(list).filter(({ index }) => !folded?.includes(index));
  const options = shown.map((option) => (
    <OptionView
      key={option.index}
      option={option}
      many={list.many}
      onPick={onPick && (() => onPick(option.index))}
    >
      {detail?.(option)}
    </OptionView>
  ));
  const group = { role: list.many ? 'group' : 'radiogroup', 'aria-label': 'Answers' };
  switch (variant) {
    case 'page':
      return (
        <div {...group} data-own-arrows={onPick && true}>
          {options}
        </div>
      );
    case 'projector':
      return <ol {...group}>{options}</ol>;
    case 'phone':
      // The poll's fieldset groups them, because it also holds the question.
      return <>{options}</>;
    case 'paper':
      return <ol>{options}</ol>;
  }
}
