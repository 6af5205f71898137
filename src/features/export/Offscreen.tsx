/** Renders a figure or the projector's screen offscreen at a fixed size, so that exports do not disturb the visible one. */
import { MotionGlobalConfig } from 'framer-motion';
import type { ReactElement } from 'react';
import { createRoot } from 'react-dom/client';
import { IsVideo } from '../../app/workbench/is-video.ts';
import { Figure } from '../../app/workbench/Figure.tsx';
import { type FigureView, isPair } from '../../app/workbench/figure-view.ts';
import '../../app/workbench/workbench.css';
import './offscreen.css';

export interface Offscreen {
  /** What is drawn. */
  readonly element: HTMLElement;
  /** Renders a view for print, and resolves with its figure once that is stable. */
  readonly show: (view: FigureView) => Promise<Element>;
  /** Renders the screen of a video. */
  readonly project: (screen: ReactElement) => Promise<void>;
  /** Grows whenever what is drawn changes. */
  readonly changes: () => number;
  /** Waits for pending renders. `whole` also waits for layout, which takes a frame or two. */
  readonly settle: (whole: boolean) => Promise<void>;
  readonly close: () => void;
}

function Figures({ view }: { readonly view: FigureView }): ReactElement {
  const figure = <Figure view={view} quiet showProperties isDivided />;
  if (!isPair(view)) return figure;
  return (
    <div className="figures">
      <div className="figures-both">{figure}</div>
    </div>
  );
}

/** Waits one animation frame, with a timeout for hidden windows. */
const frame = (): Promise<void> =>
  new Promise((resolve) => {
    const late = setTimeout(resolve, 120);
    requestAnimationFrame(() => {
      clearTimeout(late);
      // Resolve after resize observers have run.
      setTimeout(resolve, 0);
    });
  });

/** How long to wait for lazy parts before capturing without them, in ms. */
const TIMEOUT_MS = 5_000;

/** Creates an offscreen container of this size in px, with animations disabled. */
export function openOffscreen(width: number, height: number): Offscreen {
  const element = document.createElement('div');
  element.className = 'offscreen figure-printed';
  element.inert = true;
  // A translation would arrive in time for only some of the pictures.
  element.translate = false;
  element.setAttribute('aria-hidden', 'true');
  element.style.width = `${width}px`;
  element.style.height = `${height}px`;
  document.body.append(element);
  const root = createRoot(element);
  const moved = MotionGlobalConfig.skipAnimations ?? false;
  MotionGlobalConfig.skipAnimations = true;
  let changes = 0;
  const observer = new MutationObserver(() => (changes += 1));
  observer.observe(element, { subtree: true, childList: true, attributes: true, characterData: true });

  const isWhole = (): boolean =>
    element.querySelector('.figure-main')?.querySelector('[data-node], table') !== null &&
    [...element.querySelectorAll('.figure-panels')].every((logs) => logs.childElementCount > 0);

  async function settle(whole: boolean): Promise<void> {
    // React renders store updates in a microtask.
    await new Promise((resolve) => setTimeout(resolve, 0));
    if (!whole) return;
    const until = performance.now() + TIMEOUT_MS;
    let quiet = 0;
    while (quiet < 2 && performance.now() < until) {
      const before = changes;
      await frame();
      quiet = changes === before && isWhole() ? quiet + 1 : 0;
    }
    await document.fonts.ready;
  }

  return {
    element,
    settle,
    changes: () => changes,
    project(screen) {
      element.classList.remove('figure-printed');
      root.render(
        <IsVideo key={changes} value>
          {screen}
        </IsVideo>,
      );
      return settle(true);
    },
    async show(view) {
      element.toggleAttribute('data-asking', view.marks?.hidesHints === true);
      root.render(<Figures view={view} />);
      await settle(true);
      const figure = element.querySelector('.figures, .figure');
      if (!figure) throw new Error('there is no figure');
      return figure;
    },
    close() {
      observer.disconnect();
      root.unmount();
      element.remove();
      MotionGlobalConfig.skipAnimations = moved;
    },
  };
}
