/** Typesets TeX as MathML, which browsers draw and screen readers speak natively. */
import { type ReactElement, useLayoutEffect, useRef } from 'react';
import temml, { type Options } from 'temml';
import 'temml/dist/Temml-Local.css';
import './formula.css';

const optionsFor = (displayMode: boolean): Options => ({
  displayMode,
  throwOnError: true,
  maxSize: [20, 300],
});

/** One formula. Temml builds DOM nodes, and by default rejects the commands that link to or load anything. */
export function Formula({ tex, display }: { readonly tex: string; readonly display: boolean }): ReactElement {
  const host = useRef<HTMLSpanElement>(null);
  useLayoutEffect(() => {
    temml.render(tex, host.current!, optionsFor(display));
  }, [tex, display]);
  const markup = import.meta.env.SSR ? { __html: temml.renderToString(tex, optionsFor(display)) } : undefined;
  return <span dangerouslySetInnerHTML={markup} ref={host} className="formula" dir="ltr" translate="no" />;
}
