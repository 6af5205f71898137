/**
 * The lab's workload: clients that issue one command after another. Its commands are recorded like the user's, so a
 * link replays them without it.
 */
import { type DueAction, latest, type Run, type Workload } from '../../simulator/drivers/run.ts';
import { isClient } from '../../engine/equivocation.ts';
import { type Leader, leadersOf, newestOf } from '../../engine/facts.ts';
import { isActive } from '../../engine/node-faults.ts';
import type { Protocol } from '../../engine/protocol.ts';
import type { IssuedCommands } from '../../engine/workload.ts';
import { nodeOf, type World } from '../../engine/world.ts';
import { freshCommand, issuedCommands, requestsIn } from './commands.ts';

/** Keeps a link well within its limits on actions and length. */
export const MOST_COMMANDS = 500;

/** In message delays: the time between commands, and how long one that is unanswered holds back the other clients. */
const INTERVAL = 6;
const PATIENCE = 15;

/** The leader of the highest epoch among the running nodes. */
export const leaderIn = ({ facts }: Protocol, world: World): Leader | undefined =>
  newestOf(leadersOf(facts, world).filter(({ id }) => isActive(nodeOf(world, id))));

/** Whether the protocol has yet to elect its first leader. */
const awaitsFirstLeader = ({ protocol, branch }: Run, world: World): boolean =>
  protocol.workload?.awaitsLeader === true &&
  issuedCommands(branch).last === undefined &&
  !leaderIn(protocol, world);

/** A liar needs two requests at once in order to tell two stories, so a client's request to one is joined by another. */
const joinsRequest = ({ byzantine, inFlight, setup }: World, last: IssuedCommands['last']): boolean =>
  inFlight.some(
    ({ from, to, sentAt }) =>
      from === last?.node && sentAt === last.at && to in byzantine && isClient(from, setup),
  );

function nextCommand(run: Run): DueAction | undefined {
  const { protocol, branch } = run;
  const { world } = latest(run);
  const issued = issuedCommands(branch);
  if (issued.byWorkload >= MOST_COMMANDS || awaitsFirstLeader(run, world)) return undefined;
  const { last } = issued;
  const waiting = last ? (protocol.waiting?.(world) ?? []) : [];
  const { index } = world.setup.cluster;
  const free = requestsIn(protocol, world).filter(
    ({ node, command }) =>
      !waiting.includes(node) &&
      (protocol.workload?.allows?.(command, nodeOf(world, node), issued) ?? true) &&
      freshCommand(run, world, node) !== undefined,
  );
  // The clients take turns.
  const { node } = free.find((one) => last && index.get(one.node)! > index.get(last.node)!) ?? free[0] ?? {};
  if (node === undefined) return undefined;
  const delay = Math.max(1, world.network.latencyMax);
  // A liar is soon found out, so nobody is held back then.
  const isHeldBack = waiting.length > 0 && Object.keys(world.byzantine).length === 0;
  const pause = joinsRequest(world, last) ? 0 : delay * (isHeldBack ? PATIENCE : INTERVAL);
  const earliest = last ? last.at + pause : 0;
  const action = { kind: 'command', node, command: freshCommand(run, world, node)! } as const;
  return { at: Math.max(earliest, world.now), action };
}

/** Undefined if the protocol runs without commands. */
export const workloadOf = ({ workload }: Protocol): Workload | undefined =>
  workload === null ? undefined : nextCommand;

/** Whether the protocol reaches one result and then has nothing left to do. */
export const decidesOnce = ({ inRounds, kinds }: Protocol): boolean =>
  inRounds ??
  (Object.values(kinds).some(({ decision }) => decision) && !Object.values(kinds).some(({ log }) => log));
