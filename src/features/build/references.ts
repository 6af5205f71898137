/** Whether this site offers the reference solutions. A course that grades an exercise can turn them off. */
import { NO_REFERENCES_META } from '../../playback/links/site-settings.ts';

export const offersReferences = (): boolean =>
  document.head.querySelector(`meta[name=${NO_REFERENCES_META}]`) === null;
