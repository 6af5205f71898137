/** Provides framer-motion features, respecting reduced motion. */
import { domAnimation, LazyMotion, MotionConfig } from 'framer-motion';
import { createContext, memo, type ReactElement, type ReactNode, use } from 'react';
import { useReducedMotion } from './reduced-motion.ts';

const Content = createContext<ReactNode>(null);
const Outlet = (): ReactNode => use(Content);

/** Each render of `LazyMotion` rerenders every animated element inside it, so the content bypasses it. */
const Providers = memo(function Providers(): ReactElement {
  // The library detects the preference a frame late, after animations have started.
  const reducedMotion = useReducedMotion() ? 'always' : 'never';
  return (
    <LazyMotion features={domAnimation} strict>
      <MotionConfig reducedMotion={reducedMotion}>
        <Outlet />
      </MotionConfig>
    </LazyMotion>
  );
});

/** For lazily loaded components. Inside it, use `m` from `framer-motion/m`. */
export const MotionRoot = ({ children }: { readonly children: ReactNode }): ReactElement => (
  <Content value={children}>
    <Providers />
  </Content>
);
