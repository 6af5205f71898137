/** Puts a stall into words. */
import type { Blockage } from '../../../simulator/checker/quorums/blockage.ts';
import { absenceInWords, shortfallInWords } from '../../../simulator/checker/quorums/reach-in-words.ts';
import { type Absentee, reachesIn } from '../../../simulator/checker/quorums/reach.ts';
import type { Run } from '../../../simulator/drivers/run.ts';
import type { Protocol } from '../../../engine/protocol.ts';
import { collectorsOf } from '../../../engine/quorum.ts';
import { teachingOf } from '../../../engine/teaching.ts';
import { displayName } from '../../../engine/view-model.ts';
import { listInWords, pluralOf, withVerb } from '../../../engine/words.ts';
import { type NodeId, nodeOf, type World } from '../../../engine/world.ts';
import { decidesOnce } from '../../lab/workload.ts';
import { hasDecided } from '../analysis/decided.ts';
import { citedRule, type Explanation } from '../explanation.ts';
import { sentences } from '../phrases.ts';

const MUST_WAIT =
  'It must wait, because it cannot tell whether the missing nodes have stopped or are carrying on without it.';

/** What textbooks call the replies of these types. */
const REPLIES: Readonly<Record<string, string>> = {
  RequestVoteReply: 'votes',
  PreVoteReply: 'pre-votes',
  AppendEntriesReply: 'acknowledgments',
  Promise: 'promises',
  Yes: 'yes votes',
};

function awaitedInWords(
  protocol: Protocol,
  { awaits, request }: Extract<Blockage, { node: NodeId }>,
): string | undefined {
  if (awaits !== undefined) return REPLIES[awaits] ?? `${displayName(protocol, awaits)} messages`;
  return request === undefined ? undefined : `answers to its ${displayName(protocol, request)}`;
}

/** A Byzantine replica is reachable, but no quorum can rely on it. */
function excessInWords(
  { tolerates }: Protocol,
  world: World,
  absent: readonly Absentee[],
): string | undefined {
  const isReplica = (id: NodeId): boolean => nodeOf(world, id).kind !== 'client';
  const missing = absent.map(({ node }) => node).filter(isReplica);
  const liars = Object.keys(world.byzantine).filter((id) => isReplica(id) && !missing.includes(id));
  const [count, most] = [missing.length + liars.length, tolerates?.(world.setup) ?? Infinity];
  if (liars.length === 0 || count <= most) return undefined;
  return `With the Byzantine ${listInWords(liars)}, that makes ${count} faulty replicas, and the cluster tolerates ${most}. The correct ones are too few to form a quorum on their own, so too few matching answers arrive.`;
}

type StallWords = Pick<Explanation, 'headline' | 'reasons' | 'rule'> & {
  /** The note at the node that waits. */
  readonly label?: string;
};

export function stallInWords(
  run: Run,
  index: number,
  blockage: Blockage,
  unserved: readonly NodeId[],
): StallWords {
  const { protocol } = run;
  const { world } = run.branch.moments[index]!;
  const isDecided = hasDecided(run, index);
  const teaching = teachingOf(protocol);
  const isOnce = decidesOnce(protocol);
  const areClients = unserved.length > 0 && unserved.every((id) => nodeOf(world, id).kind === 'client');
  const isClientsQuorum = blockage.kind === 'no quorum' && nodeOf(world, blockage.node).kind === 'client';
  const general = isOnce
    ? 'Nothing can be decided'
    : protocol.commitment && !isClientsQuorum
      ? 'Nothing new can be committed'
      : (teaching.halted ?? 'No request can complete');
  const particular =
    teaching.stalled ??
    (unserved.length === 0
      ? general
      : areClients
        ? `${withVerb(unserved, 'gets', 'get')} no result`
        : isDecided
          ? `${listInWords(unserved)} cannot learn the outcome`
          : `${withVerb(unserved, 'is', 'are')} blocked`);
  const result = teaching.waitsFor ?? (isOnce ? 'the outcome' : areClients ? 'a reply' : 'the others');
  switch (blockage.kind) {
    case 'timers held':
      return {
        headline: 'Timers are paused',
        reasons: [
          'No message is under way, and no node can time out and try again while the timers are paused.',
        ],
      };
    case 'total loss':
      return {
        headline: general,
        reasons: ['The network loses every message, so no node hears from any other.'],
      };
    case 'no collector':
      return {
        headline: isDecided ? particular : general,
        reasons: [
          `${absenceInWords(blockage.absent)}, so nobody is left to ask a quorum of ${pluralOf(blockage.need.noun)}.`,
        ],
      };
    case 'no quorum': {
      const { node, need, present, absent, isGeneral, leads } = blockage;
      const isElection = !isOnce && !leads && blockage.isElecting;
      const awaited = blockage.awaits === undefined ? undefined : awaitedInWords(protocol, blockage);
      const replies = REPLIES[blockage.awaits ?? ''];
      const purpose = isElection
        ? protocol.rotatesLeader
          ? `for a new ${protocol.epoch}`
          : 'to be elected'
        : leads && protocol.commitment
          ? 'to commit'
          : undefined;
      return {
        headline:
          !isGeneral || isDecided
            ? particular
            : isElection
              ? protocol.rotatesLeader
                ? `No new ${protocol.epoch} can start`
                : 'Nobody can be elected'
              : general,
        reasons: sentences(
          shortfallInWords(blockage, replies, purpose),
          awaited !== undefined && !replies && !isDecided && `It waits for ${awaited} that cannot arrive.`,
          present.length > 0 &&
            !isDecided &&
            ((protocol.tolerates?.(world.setup) === 0 ? undefined : teaching.mustWait) ?? MUST_WAIT),
          isGeneral &&
            !isDecided &&
            absent.some(({ obstacle }) => obstacle === 'cut off') &&
            collectorsOf(protocol, world).length > 1 &&
            `No other ${need.voters.includes(node) ? need.noun : nodeOf(world, node).kind} can reach a quorum either.`,
        ),
        rule: citedRule(protocol, isElection ? teaching.electionRule : teaching.commitRule),
        label: `reaches ${present.length}, needs ${need.needed}`,
      };
    }
    case 'unreachable': {
      const { node, needed, had } = blockage;
      if (blockage.isStranded) {
        const { present, need } = reachesIn(protocol, world)!.find(({ suffices }) => suffices)!;
        const near = need.voters.filter(
          (id) => id !== node && blockage.absent.every((one) => one.node !== id),
        );
        return {
          headline: particular,
          reasons: sentences(
            `${withVerb(present, 'is', 'are')} still a quorum, but ${node} is cut off from them.`,
            near.length > 0 &&
              `${node} reaches only ${listInWords(near)}, and nothing completes with fewer than ${need.needed} ${pluralOf(need.noun)}.`,
          ),
          label: 'cut off from the quorum',
        };
      }
      // Nodes that wait for the same thing cannot help each other.
      const helpers = blockage.absent.filter(
        (one) =>
          needed !== undefined ||
          (!unserved.includes(one.node) &&
            (nodeOf(world, one.node).kind !== 'client' || one.obstacle !== 'cut off')),
      );
      const counted =
        needed !== undefined &&
        `${node} has ${had} of the ${needed} ${awaitedInWords(protocol, blockage) ?? 'replies'} that it needs`;
      const repliers = world.nodes.flatMap(({ id, kind }) =>
        kind === 'client' || blockage.absent.some((one) => one.node === id) ? [] : id,
      );
      const isElection = unserved.length === 0 && protocol.facts.node(nodeOf(world, node), world).isElecting;
      return {
        headline: isElection ? 'Nobody can be elected' : particular,
        reasons: sentences(
          `${counted || `${node} waits for ${(unserved.includes(node) ? undefined : awaitedInWords(protocol, blockage)) ?? result}`}, but ${absenceInWords(helpers.length > 0 ? helpers : blockage.absent, node)}.`,
          areClients &&
            repliers.length > 0 &&
            !reachesIn(protocol, world) &&
            `${withVerb(repliers, 'is', 'are')} within reach, but cannot answer alone.`,
          excessInWords(protocol, world, blockage.absent) ??
            (counted && !isOnce ? MUST_WAIT : world.off.length === 0 && teaching.blocks),
        ),
        rule: citedRule(protocol, teaching.commitRule),
        label: counted ? `has ${had}, needs ${needed}` : `waits for ${result}`,
      };
    }
    case 'abandoned':
      return {
        headline: particular,
        reasons: [
          `${blockage.node} waits for ${blockage.awaits === undefined ? result : awaitedInWords(protocol, blockage)}, but no message is under way, and no timer will make a node send one.`,
        ],
        label: `waits for ${result}`,
      };
  }
}
