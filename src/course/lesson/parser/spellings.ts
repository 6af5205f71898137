/** The names that lessons use for panels and moves. */
import { type MoveKind, moveKinds } from '../language/actions.ts';
import type { Panel } from '../lesson.ts';
import { panels, type Picture, pictures } from '../picture.ts';

/** A set of ids with their spellings. */
interface Spellings<Id> {
  /** The preferred spelling of each id. */
  readonly names: readonly string[];
  idOf(word: string): Id | undefined;
}

const spellings = <Id extends string>(
  ids: readonly Id[],
  current = (word: string): string => word,
): Spellings<Id> => ({
  names: ids,
  idOf: (word) => ids.find((id) => id === current(word.toLowerCase())),
});

export const panelSpellings: Spellings<Panel> = spellings(panels);

export const pictureSpellings: Spellings<Picture> = spellings<Picture>(
  pictures.filter((id) => id !== 'argument'),
  (word) => (word === 'space-time' ? 'sequence' : word),
);

const MOVE_NAMES: Partial<Record<MoveKind, string>> = {
  ask: 'request',
  tell: 'submit',
  turn: 'byzantine',
};

export const moveSpellings: Spellings<MoveKind> = {
  names: moveKinds.map((id) => MOVE_NAMES[id] ?? id),
  idOf: (word) => moveKinds.find((id) => [id, MOVE_NAMES[id]].includes(word.toLowerCase())),
};
