/** Lets a page leave nextIndex and matchIndex out of its logs. */
import { createContext } from 'react';

export const HidesPointers = createContext(false);
