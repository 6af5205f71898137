/** Judges and shortens the attacks that a projector sends it. It works in slices, so that new attacks can go ahead of the shortening. */
import { openChallenge } from '../../../../course/lesson/task/challenge.ts';
import type { OpenTask } from '../../../../course/lesson/task/task.ts';
import { protocolCalled } from '../../../../protocols/index.ts';
import { latest } from '../../../../simulator/drivers/run.ts';
import { judgeAttack, type WinningAttack, withoutSpareMoves } from './attack.ts';
import { readSentChallenge } from './received-challenge.ts';

/** Each reply renders the projector's screen. */
const SLICE_MS = 250;

export interface JudgeRequest {
  readonly id: string;
  readonly trace: string;
  /** Those that have not been sent before. */
  readonly attacks: readonly string[];
}

export type JudgedAttack = Omit<WinningAttack, 'known'>;

interface Win {
  readonly written: string;
  readonly attack: JudgedAttack;
  readonly isShortened: boolean;
}

export interface Verdicts {
  readonly id: string;
  readonly wins: readonly Win[];
}

function createQueue(
  open: OpenTask,
  reply: (wins: readonly Win[]) => void,
): (attacks: readonly string[]) => void {
  const waiting: string[] = [];
  const won: (readonly [written: string, attack: WinningAttack])[] = [];
  let isWorking = false;

  /** Every win is counted before any is shortened, which takes longer. */
  function next(): readonly Win[] {
    const [written, whole] = waiting.length > 0 ? [waiting.shift()!] : won.shift()!;
    const found = whole ? withoutSpareMoves(open, whole) : judgeAttack(open, written);
    if (!found) return [];
    if (!whole) won.push([written, found]);
    const { track, moves, idea } = found;
    return [{ written, attack: { track, moves, idea }, isShortened: whole !== undefined }];
  }

  function work(): void {
    const wins: Win[] = [];
    for (
      const end = performance.now() + SLICE_MS;
      waiting.length + won.length > 0 && performance.now() < end;
    )
      try {
        wins.push(...next());
      } catch {
        // Whatever a phone sends, it must not end the count.
      }
    if (wins.length > 0) reply(wins);
    isWorking = waiting.length + won.length > 0;
    if (isWorking) setTimeout(work);
  }

  return (attacks) => {
    waiting.push(...attacks);
    if (!isWorking) setTimeout(work);
    isWorking = true;
  };
}

export function createJudge(reply: (verdicts: Verdicts) => void): (request: JudgeRequest) => Promise<void> {
  const queues = new Map<string, Promise<ReturnType<typeof createQueue>>>();
  async function queueFor(id: string, trace: string): Promise<ReturnType<typeof createQueue>> {
    const { lesson, block, run } = await readSentChallenge(trace, protocolCalled);
    return createQueue(openChallenge(block, lesson, run, latest(run).index)!.weak, (wins) =>
      reply({ id, wins }),
    );
  }
  return async ({ id, trace, attacks }) => {
    if (!queues.has(id)) queues.set(id, queueFor(id, trace));
    (await queues.get(id)!)(attacks);
  };
}
