import { describe, expect, it } from 'vitest';
import { act, latest, type Run, startRun } from '../../../simulator/drivers/run.ts';
import { setupOf } from '../../../simulator/drivers/setup.ts';
import { nodeOf, type Options, type World } from '../../../engine/world.ts';
import { languageOf, claimContextOf } from '../../../course/lesson/language/script.ts';
import { playLines } from '../../../../tools/testing/scenes.ts';
import { raft } from '../raft.ts';
import { viewModel } from '../view-model.ts';
import { candidacyOf } from '../electable.ts';
import { panels } from './panels.ts';
import { servers } from '../vocabulary.ts';

const language = languageOf(raft);

function begun(servers: number, options: Options = {}): Run {
  return startRun(
    raft,
    setupOf(raft, { nodes: { server: servers, client: 1 }, seed: 1, held: true, options }),
  );
}

/** Plays these lines and returns the resulting state. */
function played(run: Run, ...lines: readonly string[]): World {
  playLines(run, lines);
  return latest(run).world;
}

const membershipIn = (world: World) => panels.membership!(world);
const electable = (world: World) =>
  panels.electable!(world)
    .filter(({ wins }) => wins)
    .map(({ node }) => node);
const pagesIn = (world: World) => panels.quorumProgress!(world);

describe('the membership', () => {
  it('is hidden while all servers are members', () => {
    expect(membershipIn(played(begun(3), 'elect S1', 'settle'))).toBeUndefined();
  });

  it('distinguishes members, non-members and learners', () => {
    const run = begun(5, { voters: 3 });
    expect(membershipIn(played(run, 'elect S1', 'settle'))).toMatchObject({
      sets: [{ kind: 'now', members: ['S1', 'S2', 'S3'], needed: 2, by: ['S1', 'S2', 'S3'] }],
      outside: ['S4', 'S5'],
      learners: [],
    });
    expect(membershipIn(played(run, 'write X=3 to S1', 'settle', 'add S4 at S1'))).toMatchObject({
      learners: ['S4'],
      outside: ['S5'],
    });
  });

  it('labels a server that is catching up as non-voting', () => {
    const world = played(
      begun(5, { voters: 3 }),
      'elect S1',
      'settle',
      'write X=3 to S1',
      'settle',
      'add S4 at S1',
    );
    const badges = ['S4', 'S5'].map((id) => viewModel.nodeDisplay(nodeOf(world, id), world).badge);
    expect(badges).toEqual(['non-voting', 'not a member']);
  });

  it('labels a removed server by whether the current leader counts it', () => {
    const run = begun(3, { membership: 'single' });
    const badgeAfter = (...lines: string[]) => {
      const world = played(run, ...lines);
      return viewModel.nodeDisplay(nodeOf(world, 'S1'), world).badge;
    };
    played(run, 'elect S1', 'settle', 'write X=3 to S1', 'settle', 'beat S1', 'settle');
    // S1 appends its own removal, but no other server receives the entry.
    expect(badgeAfter('remove S1 at S1', 'drop all', 'crash S1', 'restart S1')).toBe('not a member');
    expect(badgeAfter('partition S1 | S2 S3 C1', 'elect S2', 'settle')).toBe('not yet informed');
    // The new leader's log replaces the entry.
    expect(badgeAfter('heal', 'write X=4 to S2', 'settle', 'beat S2', 'settle')).toBeUndefined();
  });

  it('shows both sets of a joint configuration, and servers that use another', () => {
    const run = begun(5, { voters: 3, catchUp: false });
    played(run, 'elect S1', 'settle', 'write X=3 to S1', 'settle', 'beat S1', 'settle');
    const joint = membershipIn(played(run, 'partition S1 S2 | S3 S4 S5', 'change members to S3 S4 S5 at S1'));
    expect(joint).toMatchObject({
      sets: [
        { kind: 'old', members: ['S1', 'S2', 'S3'], needed: 2 },
        { kind: 'new', members: ['S3', 'S4', 'S5'], needed: 2 },
      ],
      outside: [],
    });
    const rowOf = (id: string) => joint!.rows.find(({ node }) => node === id);
    expect(rowOf('S1')).toMatchObject({ at: 2, committed: false, leads: true, differs: false });
    expect(rowOf('S3')).toMatchObject({ sets: [['S1', 'S2', 'S3']], at: 0, committed: true, differs: true });
    expect(rowOf('S5')).toMatchObject({ sets: [], differs: true });
  });

  it('calls the same sets old and new, whichever of them the leader uses', () => {
    const run = begun(5, { voters: 3 });
    const named = (...lines: string[]) =>
      membershipIn(played(run, ...lines))!.sets.map(({ kind, members }) => `${kind} ${members.join(' ')}`);
    played(run, 'switch off SW-JOINT', 'elect S3', 'settle', 'write X=3 to S3', 'settle', 'beat S3');
    const both = ['old S1 S2 S3', 'new S1 S2 S3 S4 S5'];
    expect(named('partition S1 S2 | S3 S4 S5', 'change members to S1 S2 S3 S4 S5 at S3', 'settle')).toEqual(
      both,
    );
    expect(named('elect S1', 'settle')).toEqual(both);
  });

  it('shows the old set only while a server could win with it', () => {
    const run = begun(5, { voters: 3 });
    played(run, 'elect S1', 'settle', 'write X=3 to S1', 'settle', 'beat S1', 'settle');
    const world = played(
      run,
      'change members to S3 S4 S5 at S1',
      'settle',
      'elect S3',
      'settle',
      'beat S3',
      'settle',
    );
    const is = membershipIn(world)!;
    expect(is.rows.find(({ node }) => node === 'S2')).toMatchObject({ differs: true });
    expect(is.sets.map(({ kind, members }) => [kind, members])).toEqual([['now', ['S3', 'S4', 'S5']]]);
    expect(is.outside).toEqual(['S1', 'S2']);
  });
});

describe('electability', () => {
  /** Only S1, S2 and S3 hold entry 1. */
  const split = (): Run => {
    const run = begun(5);
    played(run, 'elect S1', 'settle', 'partition S1 S2 S3 | S4 S5', 'write Y=1 to S1', 'settle', 'heal');
    return run;
  };
  const answersOf = (world: World, id: string) =>
    panels.electable!(world)
      .find(({ node }) => node === id)!
      .votes.map(({ answer }) => answer);

  it('requires a log as up to date as a majority’s', () => {
    const world = played(split());
    expect(electable(world)).toEqual(['S1', 'S2', 'S3']);
    expect(answersOf(world, 'S4')).toEqual(['log', 'log', 'log', 'yes', 'yes']);
    expect(panels.electable!(world)[3]).toMatchObject({
      end: { index: 0, epoch: 0 },
      counts: [{ granted: 2, needed: 3, size: 5 }],
    });
  });

  it('excludes crashed servers and those cut off from a majority', () => {
    const world = played(split(), 'crash S3', 'partition S1 S2 | S4 S5');
    expect(electable(world)).toEqual([]);
    expect(answersOf(world, 'S1')).toEqual(['yes', 'yes', 'down', 'cut', 'cut']);
    expect(panels.electable!(world)[2]!.ineligible).toBe('down');
  });

  it('extends to all servers without the election restriction', () => {
    const run = split();
    act(run, { kind: 'switch', rule: 'SW-UPTODATE', on: false });
    expect(electable(latest(run).world)).toHaveLength(5);
  });

  it('requires membership and both majorities in a joint configuration', () => {
    const run = begun(5, { voters: 3, catchUp: false });
    played(run, 'elect S1', 'settle', 'write X=3 to S1', 'settle', 'beat S1', 'settle', 'settle');
    const world = played(run, 'partition S1 S2 | S3 S4 S5', 'change members to S2 S3 S4 at S1');
    const [s1, , , , s5] = panels.electable!(world);
    expect(s1).toMatchObject({
      wins: false,
      counts: [
        { granted: 2, needed: 2 },
        { granted: 1, needed: 2 },
      ],
    });
    expect(s5).toMatchObject({ ineligible: 'outside', wins: false });
  });

  it('agrees with the lesson claim for every server and state', () => {
    const run = begun(5, { voters: 4 });
    const lines = [
      'elect S1',
      'settle',
      'write X=3 to S1',
      'replicate S1 -> S2',
      'crash S3',
      'partition S1 S2 S5 | S4',
    ];
    for (const line of lines) {
      const world = played(run, line);
      for (const { node, wins } of panels.electable!(world)) {
        const claim = language.claim(`electable ${node}`, { nodes: world.setup.cluster.ids });
        expect(claim.ok && claim.test(claimContextOf(run, 0)) === true, `${node} after ${line}`).toBe(wins);
        expect(candidacyOf(world, servers.at(world, node)).wins).toBe(wins);
      }
    }
  });
});

describe('the vote and replication tallies', () => {
  it('count votes, per set in a joint configuration', () => {
    const run = begun(5);
    expect(pagesIn(played(run, 'timeout S2', 'deliver RequestVote S2 -> S3'))).toMatchObject([
      {
        node: 'S2',
        tallies: [{ needed: 3, responses: [{ from: 'S2' }] }],
        verdict: 'It needs 2 more to win.',
      },
    ]);
    expect(pagesIn(played(run, 'deliver RequestVoteReply S3 -> S2'))[0]!.verdict).toBe(
      'It needs 1 more to win.',
    );
    const joint = begun(5, { voters: 3, catchUp: false });
    played(joint, 'elect S1', 'settle', 'write X=3 to S1', 'settle', 'beat S1', 'settle');
    const [, page] = pagesIn(
      played(joint, 'change members to S3 S4 S5 at S1', 'replicate S1 -> S3', 'drop all', 'timeout S3'),
    );
    expect(page).toMatchObject({
      node: 'S3',
      tallies: [{ label: 'votes, old' }, { label: 'votes, new' }],
      verdict: 'It needs 1 more of C_old and 1 more of C_new to win.',
    });
  });

  it('count pre-votes', () => {
    expect(pagesIn(played(begun(3, { preVote: true }), 'timeout S2'))).toMatchObject([
      { title: 'S2 requests pre-votes for term 1', verdict: 'It needs 1 more to start an election.' },
    ]);
  });

  it('show uncommitted entries, including old-term entries on a majority', () => {
    const run = begun(5);
    const w = played(run, 'elect S1', 'settle', 'write Y=1 to S1', 'replicate S1 -> S2');
    expect(pagesIn(w)).toMatchObject([
      {
        node: 'S1',
        tallies: [{ label: 'entry 1, Y=1', needed: 3, responses: [{ from: 'S1' }, { from: 'S2' }] }],
        verdict: 'Entry 1 must be stored by 1 more.',
      },
    ]);
    // Figure 8: the old entry reaches a majority in a later term.
    const [page] = pagesIn(
      played(
        run,
        'crash S1',
        'restart S1',
        'drop all',
        'elect S1 with S2 S3',
        'drop all',
        'replicate S1 -> S2',
        'replicate S1 -> S3',
      ),
    );
    expect(page).toMatchObject({ tone: 'bad', tallies: [{ responses: [{}, {}, {}] }] });
    expect(page!.verdict).toBe(
      'Entry 1 is on a majority, but from term 1. The leader commits it only by committing an entry from term 2.',
    );
    expect(pagesIn(played(run, 'write Z=2 to S1', 'settle'))[0]).toMatchObject({
      tone: 'ok',
      tallies: [],
      verdict: 'Everything in its log is committed.',
    });
  });

  it('group entries that the same servers store', () => {
    const run = begun(3);
    played(run, 'elect S1', 'settle', 'partition S1 | S2 S3', 'write X=1 to S1', 'write X=2 to S1');
    expect(pagesIn(latest(run).world)[0]!.tallies.map(({ label }) => label)).toEqual(['entries 1–2']);
  });
});

describe('a compacted log', () => {
  it('shows the snapshot’s values, sessions and members', () => {
    const run = begun(3, { snapshotEvery: 2 });
    played(run, 'elect S1', 'settle');
    act(run, { kind: 'command', node: 'C1', command: 'X=1', to: 'S1' });
    const world = played(
      run,
      'settle',
      'beat S1',
      'settle',
      'write Y=2 to S1',
      'settle',
      'beat S1',
      'settle',
    );
    const picture = raft.viewModel.log(nodeOf(world, 'S1'))!;
    expect([picture.first, picture.last]).toEqual([3, 2]);
    expect(picture.snapshot).toEqual({
      index: 2,
      epoch: 1,
      values: [
        ['X', '1'],
        ['Y', '2'],
      ],
      sessions: [{ client: 'C1', seq: 1, answer: 'X=1' }],
      members: [['S1', 'S2', 'S3']],
    });
    expect(raft.viewModel.sessions!(nodeOf(world, 'S2'))).toEqual([{ client: 'C1', seq: 1, answer: 'X=1' }]);
  });
});
