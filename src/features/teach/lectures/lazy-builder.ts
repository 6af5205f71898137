/** The builder, which is loaded on demand. */
import { type Fetched, fetched } from '../../../views/ui/lazy.tsx';
import type { BuilderPageProps } from './builder/BuilderPage.tsx';

export const BuilderPage: Fetched<BuilderPageProps> = fetched(async () => {
  const builder = await import('./builder/BuilderPage.tsx');
  builder.preloadSlides();
  return builder.BuilderPage;
});
