/** A challenge as a room may carry it. A phone cannot tell who opened it, so its text has no links or images. */
import * as v from 'valibot';
import { moveKinds } from '../../../../course/lesson/language/actions.ts';
import type { ChallengeBlock, Inline } from '../../../../course/lesson/lesson.ts';
import { pictures } from '../../../../course/lesson/picture.ts';
import { short, upTo } from '../../../../playback/player/validation.ts';
import { list, panel } from '../logic/messages.ts';
import { screenText } from '../screen-text.ts';

const inline: v.GenericSchema = v.object({
  kind: v.string(),
  text: v.union([v.string(), v.array(v.lazy(() => inline))]),
});
const text = v.pipe(
  v.array(inline),
  v.transform((pieces): readonly Inline[] => screenText(pieces as readonly Inline[])),
);

const names = list(short(80), 60);
const place = { line: upTo(1e7), column: upTo(1e7), text: short(4000) };
const script = list(v.object(place), 200);
const claims = list(v.object({ ...place, feedback: v.exactOptional(text) }), 200);

const rule = v.object({
  switches: names,
  flaws: v.exactOptional(names),
  text,
  blocked: claims,
  result: text,
  ending: v.exactOptional(
    v.object({
      values: list(v.object({ ...place, nodes: names, label: short(200), isFirst: v.boolean() }), 30),
      cure: text,
      actions: script,
    }),
  ),
});

/** It leaves out `nodes`, because the trace has the run to start from. */
export const challengeSchema: v.GenericSchema<unknown, ChallengeBlock> = v.object({
  kind: v.literal('challenge'),
  line: place.line,
  text,
  more: text,
  why: text,
  hints: list(text, 30),
  solved: v.exactOptional(text),
  begin: script,
  solution: script,
  sequel: v.exactOptional(script),
  cases: v.exactOptional(list(v.object({ line: place.line, accepted: v.boolean(), moves: script }), 60)),
  claims,
  never: v.exactOptional(claims),
  forbidden: v.exactOptional(claims),
  remarks: v.exactOptional(claims),
  labels: v.exactOptional(claims),
  harm: v.exactOptional(claims),
  show: list(panel, 20),
  focus: v.exactOptional(v.picklist(pictures)),
  moves: v.exactOptional(upTo(1e4)),
  only: v.exactOptional(list(v.picklist(moveKinds), 60)),
  targets: v.exactOptional(v.record(v.picklist(moveKinds), names)),
  routine: v.exactOptional(names),
  rule: v.exactOptional(rule),
});
