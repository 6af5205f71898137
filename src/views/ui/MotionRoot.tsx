/** Provides framer-motion features, respecting reduced motion. */
import { domAnimation, LazyMotion, MotionConfig } from 'framer-motion';
import type { ReactElement, ReactNode } from 'react';
import { useReducedMotion } from './reduced-motion.ts';

/** For lazily loaded components. Inside it, use `m` from `framer-motion/m`. */
export function MotionRoot({ children }: { readonly children: ReactNode }): ReactElement {
  // The library detects the preference a frame late, after animations have started.
  const reducedMotion = useReducedMotion() ? 'always' : 'never';
  return (
    <LazyMotion features={domAnimation} strict>
      <MotionConfig reducedMotion={reducedMotion}>{children}</MotionConfig>
    </LazyMotion>
  );
}
