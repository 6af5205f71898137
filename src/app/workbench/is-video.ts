import { createContext } from 'react';

/** A video has a clock of its own, so nothing in it may move in real time, and nobody steps through it. */
export const IsVideo = createContext(false);
