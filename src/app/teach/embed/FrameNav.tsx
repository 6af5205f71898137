/** The controls of an embedded view: back, position, next and a link to the full app. */
import type { ReactElement, ReactNode } from 'react';
import { IconButton } from '../../../views/ui/Button.tsx';
import { fullAddress } from './address.ts';

export interface FrameNavProps {
  /** Omitted if the content already shows the title. */
  readonly title?: string;
  /** The position, such as `2 / 7`. */
  readonly place: string;
  readonly onBack: (() => void) | undefined;
  /** The main button. */
  readonly children: ReactNode;
}

export function FrameNav({ title, place, onBack, children }: FrameNavProps): ReactElement {
  return (
    <nav className="embed-nav" aria-label="Steps" data-step-controls>
      <IconButton icon="step-back" name="Back" variant="default" onClick={onBack} disabled={!onBack} />
      {title === undefined ? (
        <small className="embed-title">{place}</small>
      ) : (
        <h1 className="embed-title">
          <span>{title}</span> <small>{place}</small>
        </h1>
      )}
      {children}
      <a
        className="button button-quiet button-icon embed-open"
        aria-label="Open in Parley"
        title="Open in Parley"
        target="_blank"
        rel="noopener"
        href={fullAddress(window.location.href)}
        // The URL can change without a render, so read it on click.
        onClick={(event) => {
          event.currentTarget.href = fullAddress(window.location.href);
        }}
      >
        <span aria-hidden="true">↗</span>
      </a>
    </nav>
  );
}
