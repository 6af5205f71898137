/** The constructor for inspector fields. */
import type { Field } from '../../engine/view-model.ts';

/** An empty value is shown as a dash. */
export const field = (
  name: string,
  value: string | number | null,
  durable: boolean,
  says: string,
): Field => ({
  name,
  value: value === null || value === '' ? '—' : String(value),
  durable,
  says,
});
