/** Reads and checks a recording, keeps it, and hands the page one excerpt at a time. */
import { messageOf } from '../../engine/words.ts';
import { RecordingError } from './logic/format.ts';
import { dialectOf, type RaftDialect } from './logic/mapping/dialect.ts';
import { translate } from './logic/mapping/translate.ts';
import { RunExcerpts } from './logic/picture/excerpt.ts';
import { refuseIfTooLarge } from './logic/reading/lines.ts';
import { type OwnRecording, RecordingReader } from './logic/reading/reader.ts';
import { verdictOn } from './logic/verdict.ts';
import type { RecordingAnswer, RecordingPlace, RecordingRequest } from './messages.ts';

/** The file is read in this many parts, which take about half of the time. */
const PARTS = 50;

let checked: { readonly recording: OwnRecording; readonly dialect: RaftDialect };
let open: { readonly test: number; readonly excerpts: RunExcerpts } | undefined;

const answer = (message: RecordingAnswer): void => self.postMessage(message);

async function check({ file, choices }: Extract<RecordingRequest, { kind: 'check' }>): Promise<void> {
  refuseIfTooLarge(file.size);
  const reader = new RecordingReader();
  const part = Math.max(16_384, Math.ceil(file.size / PARTS));
  for (let at = 0; at < file.size; at += part) {
    answer({ kind: 'progress', share: at / file.size / 2 });
    reader.push(new Uint8Array(await file.slice(at, at + part).arrayBuffer()));
  }
  const recording = reader.end();
  checked = { recording, dialect: dialectOf(recording.tests, choices) };
  const verdict = verdictOn(recording, checked.dialect, (share) =>
    answer({ kind: 'progress', share: (1 + share) / 2 }),
  );
  answer({ kind: 'verdict', verdict });
}

function show(place: RecordingPlace): void {
  const { test, at, finding, isEvidence } = place;
  const run = open?.test === test ? undefined : translate(checked.recording.tests[test]!, checked.dialect);
  if (run) open = { test, excerpts: new RunExcerpts(run) };
  const frames = finding && isEvidence ? open!.excerpts.evidence(at, finding) : open!.excerpts.latest(at);
  answer({
    kind: 'excerpt',
    place,
    frames,
    whole: run && { logs: run.logs.nodes, landmarks: open!.excerpts.landmarks },
  });
}

self.addEventListener('message', ({ data }: MessageEvent<RecordingRequest>) => {
  if (data.kind === 'show') return show(data.place);
  check(data).catch((error: unknown) =>
    answer({
      kind: 'refusal',
      says:
        error instanceof RecordingError
          ? error.message
          : `It could not be read (${messageOf(error)}). Open it again.`,
    }),
  );
});
