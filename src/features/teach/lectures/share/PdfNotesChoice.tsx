/** Lets the lecturer give students the speaker notes in a PDF, which their copy otherwise lacks. */
import type { ReactElement } from 'react';
import { hasNotes } from '../../../../course/lecture/pages.ts';
import { Switch } from '../../../../views/ui/Switch.tsx';
import type { Deck } from '../decks/deck.ts';
import { deckList } from '../decks/deck-list.ts';

interface PdfNotesChoiceProps {
  readonly decks: readonly Deck[];
  readonly isIncluded: boolean;
  readonly onChoose: (isIncluded: boolean) => void;
}

export function PdfNotesChoice({ decks, isIncluded, onChoose }: PdfNotesChoiceProps): ReactElement | null {
  const names = decks.filter(({ pages }) => hasNotes(pages)).map(({ name }) => name);
  return names.length === 0 ? null : (
    <div>
      <Switch
        on={isIncluded}
        onSwitch={onChoose}
        label={`Include the speaker notes in ${deckList(names)}`}
        says={isIncluded ? 'Students can read them.' : 'Students get only the slide of each page.'}
      />
    </div>
  );
}
