/** Lazy because the link is compressed. */
import { lazyPart } from '../../../views/ui/lazy.tsx';

export const ContinueInLab = lazyPart(async () => (await import('./ContinueInLab.tsx')).ContinueInLab);
