/** Limits `value` to the range from `min` to `max`. If the range is empty, `min` wins, as in CSS. */
export const clamp = (value: number, min: number, max: number): number => Math.max(min, Math.min(value, max));
