/** Judges and shortens the attacks that a projector sends it. It takes one per task, so that new attacks and pauses come first. */
import { openChallenge } from '../../../../course/lesson/task/challenge.ts';
import type { OpenTask } from '../../../../course/lesson/task/task.ts';
import { protocolCalled } from '../../../../protocols/index.ts';
import { latest } from '../../../../simulator/drivers/run.ts';
import { judgeAttack, type WinningAttack, withoutSpareMoves } from './attack.ts';
import { readSentChallenge } from './received-challenge.ts';

/** Each reply renders the projector's screen. */
const REPLY_GAP_MS = 250;
/** Long enough for the frames that answer a press. On a laptop with few cores, they compete with this thread. */
const PAUSE_MS = 150;

interface NewAttacks {
  readonly id: string;
  readonly trace: string;
  /** Those that have not been sent before. */
  readonly attacks: readonly string[];
}

export type JudgeRequest = NewAttacks | 'pause';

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
  pauseLeft: () => number,
): (attacks: readonly string[]) => void {
  const waiting: string[] = [];
  const won: (readonly [written: string, attack: WinningAttack])[] = [];
  const unreported: Win[] = [];
  let repliedAt = -Infinity;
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
    if (pauseLeft() > 0) return void setTimeout(work, pauseLeft());
    try {
      unreported.push(...next());
    } catch {
      // Whatever a phone sends, it must not end the count.
    }
    isWorking = waiting.length + won.length > 0;
    if (unreported.length > 0 && (!isWorking || performance.now() - repliedAt >= REPLY_GAP_MS)) {
      repliedAt = performance.now();
      reply(unreported.splice(0));
    }
    if (isWorking) setTimeout(work);
  }

  return (attacks) => {
    waiting.push(...attacks);
    if (isWorking || waiting.length === 0) return;
    setTimeout(work);
    isWorking = true;
  };
}

export function createJudge(reply: (verdicts: Verdicts) => void): (request: JudgeRequest) => Promise<void> {
  const queues = new Map<string, Promise<ReturnType<typeof createQueue>>>();
  let pausedUntil = 0;
  async function queueFor(id: string, trace: string): Promise<ReturnType<typeof createQueue>> {
    const { lesson, block, run } = await readSentChallenge(trace, protocolCalled);
    return createQueue(
      openChallenge(block, lesson, run, latest(run).index)!.weak,
      (wins) => reply({ id, wins }),
      () => pausedUntil - performance.now(),
    );
  }
  return async (request) => {
    if (request === 'pause') return void (pausedUntil = performance.now() + PAUSE_MS);
    const { id, trace, attacks } = request;
    if (!queues.has(id)) queues.set(id, queueFor(id, trace));
    (await queues.get(id)!)(attacks);
  };
}
