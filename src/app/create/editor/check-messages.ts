/** What the page and its worker say to each other. */
import type { CheckOutcome } from './check-text.ts';

export interface CheckRequest {
  readonly id: number;
  readonly text: string;
}

export interface CheckResponse {
  readonly id: number;
  readonly outcome: CheckOutcome;
}
