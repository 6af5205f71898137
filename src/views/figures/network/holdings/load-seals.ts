/** Only a protocol with certificates loads the code for seals. */
import { preload } from '../../../shared/drawing/loaded.ts';
import { loads } from '../../../ui/lazy.tsx';

export const loadSeals = () => import('./Seals.tsx');
loads.add(() => preload(loadSeals).catch(() => undefined));
