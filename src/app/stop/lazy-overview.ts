/** The list of all steps, which loads when it is first opened. */
import { lazyPart } from '../../views/ui/lazy.tsx';

export const Overview = lazyPart(async () => (await import('./Overview.tsx')).Overview);
