/** Explanations load after the lesson. */
import { lazyPart } from '../../views/ui/lazy.tsx';

export const WhatIf = lazyPart(async () => (await import('./WhatIf.tsx')).WhatIf);
