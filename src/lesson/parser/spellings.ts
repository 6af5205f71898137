/** The names that lessons use for panels and moves. The internal ids are older spellings, which are still accepted. */
import { type MoveKind, moveKinds, type Panel, panels } from '../lesson.ts';
import { type Picture, pictures } from '../picture.ts';

/** A set of ids with their spellings. */
interface Spellings<Id> {
  /** The preferred spelling of each id. */
  readonly names: readonly string[];
  idOf(word: string): Id | undefined;
}

function spellings<Id extends string>(
  ids: readonly Id[],
  preferred: Partial<Record<Id, string>>,
  older: Partial<Record<Id, string>> = {},
): Spellings<Id> {
  return {
    names: ids.map((id) => preferred[id] ?? id),
    idOf: (word) => ids.find((id) => [id, preferred[id], older[id]].includes(word.toLowerCase())),
  };
}

const PANEL_NAMES = { places: 'slots', notebook: 'progress', heard: 'received' };

export const panelSpellings: Spellings<Panel> = spellings(
  panels,
  { ...PANEL_NAMES, stage: 'network', rules: 'algorithm' },
  { 'space-time': 'score' },
);

export const pictureSpellings: Spellings<Picture> = spellings(
  pictures,
  { ...PANEL_NAMES, stage: 'network' },
  { sequence: 'space-time' },
);

export const moveSpellings: Spellings<MoveKind> = spellings(moveKinds, {
  ask: 'request',
  tell: 'submit',
  turn: 'byzantine',
});
