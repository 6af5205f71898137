/** Every type of message reaches a server in every role when it is stale, repeated, or from outside the configuration. */
import { expect, it } from 'vitest';
import { playLines, runOf, scenesOf } from '../../../tools/testing/scenes.ts';
import { timedRun } from '../../../tools/testing/timed-runs.ts';
import { after } from '../../simulator/drivers/run.ts';
import { setupOf } from '../../simulator/drivers/setup.ts';
import { sameContent } from '../../engine/fingerprint.ts';
import { type Message, nodeOf } from '../../engine/world.ts';
import type { Moment } from '../../simulator/timeline/timeline.ts';
import { isMember } from './configuration.ts';
import { type Server, serversOf } from './history.ts';
import { raft } from './raft.ts';
import type { RaftBody, ServerState } from './state.ts';

type Sent = Message<Extract<RaftBody, { term: number }>>;

const ROLES = ['follower', 'pre-candidate', 'candidate', 'leader'];
const REPLIES = ['RequestVoteReply', 'PreVoteReply', 'AppendEntriesReply', 'InstallSnapshotReply'];
const REQUESTS = ['RequestVote', 'PreVote', 'AppendEntries', 'InstallSnapshot', 'TimeoutNow', 'ReadIndex'];
const TYPES = [...REQUESTS, ...REPLIES, 'ReadIndexReply'];

const options = { preVote: true, followerReads: true, snapshotEvery: 1, chunk: 1, voters: 3 };

/** A run with every extension. Its timed faults seldom reach a follower with a read, so that is added. */
function randomRun(seed: number) {
  const run = timedRun(raft, setupOf(raft, { nodes: { server: 4, client: 2 }, seed, options }), 1500);
  for (const step of [1, 2, 3].flatMap((n) => [`ask C${(n % 2) + 1} to read X at S${n}`, 'wait 300ms']))
    playLines(run, [step]);
  playLines(run, ['partition S1 | S2 | S3 | S4', 'wait 300ms', 'heal', 'wait 300ms']);
  return run;
}

const runs = [
  ...scenesOf(raft)
    .filter(({ off, breaks }) => off === undefined && breaks.length === 0)
    .map((scene) => ({ name: scene.file, moments: runOf(scene).branch.moments })),
  ...[1, 2, 3, 4, 5, 6, 7, 8].map((seed) => ({
    name: `seed ${seed}`,
    moments: randomRun(seed).branch.moments,
  })),
];

const roleOf = ({ role, preVotesFrom }: ServerState) => (preVotesFrom.length > 0 ? 'pre-candidate' : role);

const sentIn = (moments: readonly Moment[]): Sent[] =>
  [...new Map(moments.flatMap(({ world }) => world.inFlight).map((one) => [one.id, one])).values()].filter(
    ({ body }) => 'term' in body,
  ) as Sent[];

/** One message of each type and outcome. */
const samples = [
  ...new Map(
    runs
      .flatMap(({ moments }) => sentIn(moments))
      .map((one) => [`${one.body.type} ${Object.values(one.body).includes(true)}`, one]),
  ).values(),
];

/** Each running server, at each moment at which its state has changed. */
const situations = runs.flatMap(({ name, moments }) => {
  const sent = sentIn(moments);
  return moments.flatMap((moment, i) =>
    serversOf(moment.world)
      .filter(({ id, up, state }) => up && i > 0 && nodeOf(moments[i - 1]!.world, id).state !== state)
      .map((server) => ({ place: `${name}, event ${i}`, moment, server, sent })),
  );
});

function deliver(moment: Moment, message: Sent): readonly [Moment, Server] {
  const world = { ...moment.world, cuts: [], inFlight: [{ ...message, lost: '' as const }] };
  const next = after(raft, { ...moment, world }, { kind: 'deliver', message: message.id }, 'user');
  return [next, nodeOf(next.world, message.to) as Server];
}

/** Runs the checks that `casesOf` lists, and requires that they cover these types in every role. */
function expectEverywhere(
  types: readonly string[],
  casesOf: (situation: (typeof situations)[number]) => readonly Sent[],
  isHarmless: (moment: Moment, server: Server, message: Sent) => boolean,
): void {
  const untried = new Set(types.flatMap((type) => ROLES.map((role) => `${type} at a ${role}`)));
  const harmful = new Map<string, string>();
  for (const situation of situations)
    for (const message of casesOf(situation).filter(({ body }) => types.includes(body.type))) {
      const name = `${message.body.type} at a ${roleOf(situation.server.state)}`;
      untried.delete(name);
      if (!isHarmless(situation.moment, situation.server, message)) harmful.set(name, situation.place);
    }
  expect([...harmful]).toEqual([]);
  expect([...untried]).toEqual([]);
}

const readdressed = (from: string | undefined, to: string, term: number): Sent[] =>
  from === undefined ? [] : samples.map((one) => ({ ...one, from, to, body: { ...one.body, term } }));

const otherServers = ({ world }: Moment, id: string) =>
  serversOf(world).flatMap((one) => (one.id === id ? [] : one.id));

it('a message from an earlier term changes no state and no timer', () => {
  expectEverywhere(
    // A read index stays valid for its read, whichever leader confirmed it.
    [...REQUESTS, ...REPLIES],
    ({ moment, server: { id, state } }) =>
      state.currentTerm > 0 ? readdressed(otherServers(moment, id)[0], id, state.currentTerm - 1) : [],
    (moment, server, message) => {
      const [, { state, timers }] = deliver(moment, message);
      return sameContent([state, timers], [server.state, server.timers]);
    },
  );
});

it('a reply from a server outside the configuration wins no election and commits nothing', () => {
  expectEverywhere(
    REPLIES,
    ({ moment, server: { id, state } }) => {
      const outsider = otherServers(moment, id).find((other) => !isMember(state.members, other));
      // A granted pre-vote names the next term.
      return readdressed(outsider, id, state.currentTerm).map((one) =>
        one.body.type === 'PreVoteReply' && one.body.granted
          ? { ...one, body: { ...one.body, term: state.currentTerm + 1 } }
          : one,
      );
    },
    (moment, { state: before }, message) => {
      const [, { state }] = deliver(moment, message);
      return (['role', 'currentTerm', 'commitIndex', 'lastApplied'] as const).every(
        (field) => state[field] === before[field],
      );
    },
  );
});

it('a late copy of any message violates nothing, and a second copy changes nothing', () => {
  expectEverywhere(
    TYPES,
    ({ moment, sent, server }) => {
      const received = sent.filter(({ to, sentAt }) => to === server.id && sentAt < moment.world.now);
      return TYPES.flatMap((type) =>
        received
          .filter(({ body }) => body.type === type)
          .filter((_, i, all) => i === 0 || i >= all.length - 2),
      );
    },
    (moment, _, message) => {
      const [once, first] = deliver(moment, message);
      const [twice, second] = deliver(once, message);
      return twice.broken.length === 0 && sameContent(first.state, second.state);
    },
  );
});
