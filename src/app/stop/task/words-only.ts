import { createContext } from 'react';

/** Hints never name a move, because a class counts who has found an attack. */
export const HintsInWordsOnly = createContext(false);
