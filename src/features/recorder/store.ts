/** The open recording. It outlasts a visit to a lesson, and a file that is refused or canceled does not replace it. */
import { createStore } from 'zustand';
import { RecordedLogs } from './logic/log-tree.ts';
import type { FieldChoices } from './logic/mapping/names.ts';
import type { ExcerptFrame } from './logic/picture/excerpt.ts';
import type { RecordedTestVerdict, RecordingVerdict } from './logic/verdict.ts';
import type { RecordingAnswer, RecordingPlace, RecordingRequest } from './messages.ts';
import RecordingWorker from './recording.worker.ts?worker';

export interface OpenRecording {
  readonly file: File;
  readonly choices: FieldChoices;
  readonly verdict: RecordingVerdict;
  readonly worker: Worker;
  readonly place: RecordingPlace;
  /** It follows `place` as soon as the worker has answered. */
  readonly drawn?: {
    readonly place: RecordingPlace;
    readonly frames: readonly ExcerptFrame[];
    readonly logs: RecordedLogs;
    readonly landmarks: readonly number[];
  };
}

interface State {
  readonly open?: OpenRecording | undefined;
  readonly checking?: { readonly name: string; readonly share: number; readonly worker: Worker } | undefined;
  readonly refusal?: string | undefined;
}

export const recordingStore = createStore<State>(() => ({}));
const { getState, setState } = recordingStore;

const ask = (worker: Worker, request: RecordingRequest): void => worker.postMessage(request);

export function goTo(change: Partial<RecordingPlace>): void {
  const open = getState().open!;
  const place = { ...open.place, ...change };
  setState({ open: { ...open, place } });
  ask(open.worker, { kind: 'show', place });
}

/** A test opens at its first wrong step, at the likely cause of its failure, at a hang, at the step in doubt, or else at its end. */
export function openingOf({ tests }: RecordingVerdict, test: number): RecordingPlace {
  const { violation, hang, ending, doubts, lastActivity } = tests[test]!;
  const [disputed] = doubts.flatMap(({ readings }) => readings.flatMap((reading) => reading.violation ?? []));
  const finding: RecordingPlace['finding'] =
    violation ??
    ending?.cause ??
    hang ??
    (disputed && { ...disputed, weight: 'note', label: `${disputed.label}?` });
  return { test, at: finding?.at ?? lastActivity, finding, isEvidence: finding !== undefined };
}

/** The test that a recording opens at is the first for which the earliest of these holds. */
const NOTABLE: readonly ((test: RecordedTestVerdict) => unknown)[] = [
  ({ panic }) => panic,
  ({ violation }) => violation,
  ({ ending, hang }) => ending ?? hang,
  ({ doubts }) => doubts[0],
];

export function closeRecording(): void {
  getState().open?.worker.terminate();
  setState({ open: undefined });
}

export function cancelCheck(): void {
  getState().checking?.worker.terminate();
  setState({ checking: undefined });
}

export function checkFile(file: File, choices: FieldChoices = {}): void {
  cancelCheck();
  const worker = new RecordingWorker();
  const refuse = (says: string): void => {
    cancelCheck();
    setState({ refusal: `${file.name}: ${says}` });
  };
  worker.addEventListener('error', () =>
    refuse('The check stopped unexpectedly. Reload the page, or run “parley check” on the file.'),
  );
  worker.addEventListener('message', ({ data }: MessageEvent<RecordingAnswer>) => {
    const { open, checking } = getState();
    if (data.kind === 'excerpt') {
      if (open?.worker !== worker) return;
      const { place, frames, whole } = data;
      const test = whole ? { ...whole, logs: new RecordedLogs(whole.logs) } : open.drawn!;
      setState({ open: { ...open, drawn: { ...test, place, frames } } });
    } else if (checking?.worker !== worker) return;
    else if (data.kind === 'progress') setState({ checking: { ...checking, share: data.share } });
    else if (data.kind === 'refusal') refuse(data.says);
    else {
      const { verdict } = data;
      const notable = NOTABLE.map((is) => verdict.tests.find(is)).find(Boolean);
      const test = open?.file === file ? open.place.test : notable ? verdict.tests.indexOf(notable) : 0;
      open?.worker.terminate();
      setState({
        checking: undefined,
        open: { file, choices, verdict, worker, place: openingOf(verdict, test) },
      });
      goTo({});
    }
  });
  setState({ checking: { name: file.name, share: 0, worker }, refusal: undefined });
  ask(worker, { kind: 'check', file, choices });
}

export function checkSample(): void {
  import('./sample.jsonl?raw').then(
    ({ default: text }) => checkFile(new File([text], 'sample.jsonl')),
    () =>
      setState({ refusal: 'The sample could not be loaded. Check your connection, and reload the page.' }),
  );
}
