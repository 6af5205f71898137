/** What the page and its worker say to each other. */
import type { CodeMistake } from '../../../api/handlers/types.ts';
import type { TestReport, TestOptions } from '../logic/testing/run-tests.ts';

export interface TestRequest {
  readonly exercise: string;
  readonly stage: number;
  readonly code: string;
  readonly options: TestOptions;
}

export type TestResponse =
  | { readonly report: TestReport; readonly isDone: boolean }
  | { readonly mistake: CodeMistake }
  /** An error that is not the code's fault, such as a failed download. */
  | { readonly error: string };
