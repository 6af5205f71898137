/** A challenge that the projector has sent, as a lesson of one stop. */
import * as v from 'valibot';
import type { ChallengeBlock, Lesson } from '../../../../course/lesson/lesson.ts';
import type { Protocol } from '../../../../engine/protocol.ts';
import { short } from '../../../../playback/player/validation.ts';
import { screenPassages } from '../logic/messages.ts';
import { challengeInTrace, readTrace } from '../logic/trace.ts';
import type { Run } from '../../../../simulator/drivers/run.ts';
import { challengeSchema } from './challenge-schema.ts';

export const stepSchema = v.object({
  title: short(300),
  lang: short(40),
  passage: screenPassages,
  block: challengeSchema,
});

/** The challenge begins where `run` ends. Rejects if the trace has none. */
export async function readSentChallenge(
  trace: string,
  load: (id: string) => Promise<Protocol | undefined>,
): Promise<{ readonly lesson: Lesson; readonly block: ChallengeBlock; readonly run: Run }> {
  const run = await readTrace(trace, load);
  const { protocol, branch } = run;
  const { title, lang, passage, block } = v.parse(stepSchema, challengeInTrace(trace));
  const { world } = branch.moments.at(-1)!;
  const { cluster, seed, options, timeouts } = world.setup;
  const lesson: Lesson = {
    ...{ id: 'class', title, lang, protocol: protocol.id },
    ...{ level: 'beginner', minutes: 0, objectives: [], teaches: [] },
    cluster: { nodes: cluster.ids, clients: [], seed, options, timers: 'held', timeouts },
    steps: [
      {
        id: 'challenge',
        title,
        line: 0,
        show: [],
        blocks: [{ kind: 'prose', line: 0, prose: passage }, block],
      },
    ],
  };
  return { lesson, block, run };
}
