/** Loads the inspector on first use. */
import { lazyPart } from '../../ui/lazy.tsx';

export const InspectorView = lazyPart(async () => (await import('./View.tsx')).InspectorView);
