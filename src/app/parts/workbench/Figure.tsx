/** Draws a view on any screen: its run and, if it has a second one, that to the right. The caller supplies their grid. */
import { type ReactElement, useMemo } from 'react';
import { useStore } from 'zustand';
import { NO_MARKS } from '../../../views/shared/subject/marks.ts';
import { besideMarks, type FigureView, isPair, noteOn, titlesOf } from './figure-view.ts';
import { RunFigure, type RunFigureProps } from './RunFigure.tsx';

interface FigureProps extends RunFigureProps {
  /** The selection in the second run. By default nothing can be selected there. */
  readonly right?: Pick<RunFigureProps, 'selection' | 'onSelect'>;
  /** Draws a rule between two runs. */
  readonly isDivided?: boolean;
}

const useNote = (view: FigureView): string | undefined =>
  useStore(view.player.store, () => view.beside && noteOn(view));

export function Figure({ right, isDivided, ...props }: FigureProps): ReactElement {
  const { view } = props;
  const { player, beside, marks = NO_MARKS } = view;
  const secondMarks = useMemo(() => besideMarks(marks), [marks]);
  const secondView = beside ? { ...view, player: beside, beside: player, marks: secondMarks } : view;
  const notes = [useNote(view), useNote(secondView)];
  if (!isPair(view)) return <RunFigure {...props} />;
  const titles = titlesOf(view, secondView);
  const half = { ...props, caption: '', compact: true };
  const second = (
    <RunFigure
      {...half}
      view={secondView}
      title={titles[1]}
      besideNote={notes[0]}
      selection={right?.selection}
      onSelect={right?.onSelect}
    />
  );
  return (
    <>
      <RunFigure {...half} title={titles[0]} besideNote={notes[1]} />
      {isDivided ? (
        <div className="figures-beside" data-side="right">
          {second}
        </div>
      ) : (
        second
      )}
    </>
  );
}
