/** A printable handout, paginated to fit both A4 and Letter. */
import { type ReactElement, type RefObject, useCallback, useLayoutEffect, useRef, useState } from 'react';
import { Button } from '../../../../views/ui/Button.tsx';
import { Segmented } from '../../../../views/ui/Segmented.tsx';
import { themeStore } from '../../../shell/theme.ts';
import type { HandoutPart } from './part.tsx';
import { Measure, PartView } from './Sheets.tsx';
import './handout.css';

interface HandoutViewProps {
  readonly about: { readonly title: string; readonly lang: string };
  /** Empty until every figure is drawn. */
  readonly parts: readonly HandoutPart[];
  readonly progress: { readonly drawn: number; readonly all: number; readonly failed: string | undefined };
  readonly back: { readonly label: string; readonly href: string };
  readonly notes: boolean;
  /** Undefined if there is only one variant. */
  readonly variantAddress: ((notes: boolean) => string) | undefined;
  readonly whenEmpty: string;
}

/** The parts on each sheet. */
type Sheets = readonly (readonly HandoutPart[])[];

/** Forces the light theme while mounted. */
function useLightTheme(): void {
  useLayoutEffect(() => {
    const root = document.documentElement;
    root.dataset.theme = 'paper';
    root.classList.add('on-paper');
    return () => {
      root.dataset.theme = themeStore.getState().theme;
      root.classList.remove('on-paper');
    };
  }, []);
}

/** How wide a sheet is on the screen, px. */
const SHEET = (210 / 25.4) * 96;

/** Scales the sheets down to fit their container. */
function useFit(table: RefObject<HTMLElement | null>): void {
  useLayoutEffect(() => {
    const element = table.current;
    if (!element) return;
    const observer = new ResizeObserver(([entry]) => {
      const percent = Math.min(100, Math.floor((100 * entry!.contentRect.width) / SHEET));
      element.style.setProperty('--sheet-scale', String(percent / 100));
    });
    observer.observe(element);
    return () => observer.disconnect();
  }, [table]);
}

export function HandoutView(props: HandoutViewProps): ReactElement {
  const { about, parts, back, notes, variantAddress, whenEmpty } = props;
  const { drawn, all, failed } = props.progress;
  useLightTheme();
  const [laid, setLaid] = useState<{ readonly of: unknown; readonly sheets: Sheets }>();
  const lay = useCallback((sheets: Sheets) => setLaid({ of: parts, sheets }), [parts]);
  const sheets = laid?.sheets ?? [];
  // Until layout finishes, the sheets may belong to the previous variant.
  const isReady = drawn === all && all > 0 && laid?.of === parts;
  const table = useRef<HTMLElement>(null);
  useFit(table);

  return (
    <div className="handout">
      <header className="handout-tools">
        <a className="button button-default button-medium" href={back.href}>
          {back.label}
        </a>
        {variantAddress && (
          <Segmented
            label="Variant"
            value={notes ? 'notes' : 'all'}
            choices={[
              { value: 'all', label: 'For students' },
              { value: 'notes', label: 'With notes' },
            ]}
            onChoose={(value) => {
              window.location.hash = variantAddress(value === 'notes');
            }}
          />
        )}
        <p role="status" data-testid="pages">
          {failed !== undefined
            ? `A figure could not be drawn: ${failed}.`
            : all === 0
              ? ''
              : isReady
                ? sheets.length === 1
                  ? '1 page, A4 or Letter'
                  : `${sheets.length} pages, A4 or Letter`
                : `Drawing figure ${Math.min(drawn + 1, all)} of ${all}…`}
        </p>
        <Button variant="primary" disabled={!isReady} onClick={() => window.print()}>
          Print or save as PDF
        </Button>
      </header>
      <main ref={table} id="main" className="sheets" lang={about.lang}>
        {all === 0 && <p className="handout-nothing">{whenEmpty}</p>}
        <div className="scaled-flow">
          <div>
            {sheets.map((on, i) => (
              <article key={on[0]!.key} className="sheet" aria-label={`${i + 1} / ${sheets.length}`}>
                {on.map((part) => (
                  <PartView key={part.key} part={part} />
                ))}
                <footer className="sheet-foot">
                  <span>{about.title}</span>
                  <span>{`${i + 1} / ${sheets.length}`}</span>
                </footer>
              </article>
            ))}
          </div>
        </div>
        {parts.length > 0 && <Measure parts={parts} onSheets={lay} />}
      </main>
    </div>
  );
}
