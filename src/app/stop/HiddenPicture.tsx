/** Stands in an overview for a picture that would answer the open question. */
import type { ReactElement } from 'react';
import type { Size } from '../../views/shared/drawing/size.ts';

export const HiddenPicture = (size: Size): ReactElement => (
  <span className="overview-hidden" style={size} aria-hidden="true">
    Hidden until the question is answered
  </span>
);
