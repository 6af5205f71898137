/** Only a protocol with certificates loads the code for seals. */
import { preload } from '../../../shared/drawing/loaded.ts';
import { loads } from '../../../ui/lazy.tsx';

export const loadSeals = () => import('./Seals.tsx');

/** If it fails, votes are dots. */
export const fetchSeals = (): Promise<unknown> => preload(loadSeals).catch(() => undefined);
loads.add(fetchSeals);
