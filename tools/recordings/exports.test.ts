// @module-tag search
import { describe, expect, it } from 'vitest';
import { dialectOf } from '../../src/features/recorder/logic/mapping/dialect.ts';
import { translate } from '../../src/features/recorder/logic/mapping/translate.ts';
import { RunExcerpts } from '../../src/features/recorder/logic/picture/excerpt.ts';
import { recordedPicture } from '../../src/features/recorder/logic/picture/picture.ts';
import { recordedRaft } from '../../src/features/recorder/logic/picture/protocol.ts';
import { tip } from '../../src/simulator/timeline/timeline.ts';
import { sequenceDisplay } from '../../src/views/figures/space-time/sequence/display.ts';
import { testRandomRuns } from '../testing/random-runs.ts';
import { DIALECTS, inStates, preVotesBy, renamed, threaded } from './dialects.ts';
import { exported } from './export.ts';
import { tellingLengths, verdictOnPrefix } from './prefixes.ts';
import { randomRun, type RecordedWalk } from './runs.ts';
import { readRecording, recordingText, verdictOnText } from './text.ts';

const linesOf = (walk: RecordedWalk) => [...exported('run', randomRun(walk))];

const OPTIONS = [
  {},
  { noop: true, preVote: true },
  { snapshotEvery: 3 },
  { snapshotEvery: 2, batch: 1, noop: true },
];

testRandomRuns(
  'checks every rule of a correct Raft in every dialect, and finds nothing',
  { all: 24, quick: 4, batch: 4 },
  ({ first, last }) => {
    for (let seed = first; seed <= last; seed++) {
      const lines = linesOf({ seed, servers: seed % 3 ? 3 : 5, options: OPTIONS[seed % 4]! });
      for (const [name, rewrite] of Object.entries(DIALECTS)) {
        const { violation, doubts, notes, notChecked } = verdictOnText(recordingText(rewrite(lines)))
          .tests[0]!;
        expect(
          [
            violation,
            ...doubts,
            ...notes,
            ...notChecked.filter(({ why }) => why !== 'no command is applied'),
          ],
          name,
        ).toEqual([undefined]);
      }
    }
  },
);

testRandomRuns(
  'finds no violation in any prefix of a correct run, in any dialect',
  { all: 4, quick: 1, batch: 1 },
  ({ first, last }) => {
    for (let seed = first; seed <= last; seed++) {
      const lines = linesOf({ seed, steps: 160, options: OPTIONS[(seed + 1) % 4]! });
      for (const [name, rewrite] of Object.entries({
        ...DIALECTS,
        'a flag of unknown meaning': preVotesBy('trial', true, false),
      })) {
        const own = rewrite(lines);
        const test = readRecording(recordingText(seed % 2 ? threaded(own) : own)).tests[0]!;
        for (const length of tellingLengths(test, 3))
          expect(verdictOnPrefix(test, length).violation, `${name}, ${length} events`).toBeUndefined();
      }
    }
  },
);

describe.each<[string, string, Partial<RecordedWalk>]>([
  ['SW-VOTE1', 'vote-is-kept', { seed: 2, servers: 5 }],
  ['SW-VOTE-DISK', 'vote-is-saved', {}],
  ['SW-UPTODATE', 'vote-is-for-current-log', {}],
  ['SW-ADOPT', 'vote-is-recorded', {}],
  ['SW-QUORUM', 'leader-has-quorum', { servers: 4 }],
  ['SW-CONSIST', 'follower-copies-leader', {}],
  ['SW-DELCONF', 'acknowledgment-is-true', { seed: 3 }],
  ['SW-STALE-AE', 'leader-appends', { seed: 3 }],
  ['SW-TRUNC-ALWAYS', 'only-conflicts-are-deleted', {}],
  ['SW-IS6', 'only-conflicts-are-deleted', { seed: 11, options: { snapshotEvery: 2 } }],
  ['SW-LOG-DISK', 'entries-are-saved', { seed: 2 }],
  ['SW-COMMIT-TERM', 'commit-has-quorum', { seed: 2 }],
  ['SW-MIN', 'commit-is-known', { seed: 89, steps: 800, options: { batch: 1, noop: true } }],
])('without %s', (off, rule, walk) => {
  const lines = () => linesOf({ seed: 1, off: [off], ...walk });

  it(`breaks ${rule} in every dialect`, { tags: 'slow' }, () => {
    const all = lines();
    for (const [name, rewrite] of Object.entries(DIALECTS))
      expect(verdictOnText(recordingText(rewrite(all))).tests[0]!.violation?.rule, name).toBe(rule);
  });

  it(`breaks ${rule}, and draws that step and its evidence`, () => {
    const text = recordingText(lines());
    const found = verdictOnText(text).tests[0]!.violation!;
    expect(found.rule).toBe(rule);
    const { tests } = readRecording(text);
    const run = translate(tests[0]!, dialectOf(tests, {}));
    const [excerpts, protocol] = [new RunExcerpts(run), recordedRaft(run.logs, run.servers)];
    for (const { at } of [...found.evidence, found])
      for (const isEvidence of [true, false]) {
        const frames = isEvidence ? excerpts.evidence(at, found) : excerpts.latest(at);
        const picture = recordedPicture(protocol, frames, found, isEvidence);
        const { arrows, marks } = sequenceDisplay({
          ...picture,
          protocol,
          index: tip(picture.branch).index,
          size: { width: 800, height: 400 },
        });
        expect(marks.filter(({ kind }) => kind === 'violation').map(({ node }) => node)).toEqual(
          at === found.at ? [found.server] : [],
        );
        expect(arrows.every(({ start, end }) => start.x < end.x)).toBe(true);
        if (isEvidence) expect(arrows).toHaveLength(picture.subject.messages.length);
      }
  });
});

describe('a field in doubt', () => {
  const buggy = () => linesOf({ seed: 1, off: ['SW-TRUNC-ALWAYS'], steps: 300 });
  const compacting = () => linesOf({ seed: 2, options: { snapshotEvery: 3 } });
  const skipped = (text: string) => verdictOnText(text).tests[0]!.notChecked.map(({ rule }) => rule);

  it('switches its rules off until the user maps it', () => {
    const text = recordingText(renamed({ currentTerm: 'era' })(buggy()));
    expect(skipped(text)).toContain('only-conflicts-are-deleted');
    expect(verdictOnText(text, { currentTerm: 'era' }).tests[0]!.violation?.rule).toBe(
      'only-conflicts-are-deleted',
    );
    expect(() => verdictOnText(text, { currentTerm: 'eon' })).toThrow(/offers era/);
  });

  it.each([
    [
      'a commit index that counts from the snapshot',
      'commit-has-quorum',
      inStates((set) => ({ ...set, commitIndex: Number(set.commitIndex) - Number(set.lastIncludedIndex) })),
    ],
    ['a hidden offset', 'follower-copies-leader', inStates(({ lastIncludedIndex: _, ...set }) => set)],
    [
      'votes that count from 1',
      'vote-is-saved',
      inStates((set) => ({ ...set, votedFor: Number(set.votedFor ?? -1) + 1 })),
    ],
    [
      'two likely names',
      'commit-is-known',
      inStates(({ commitIndex, ...set }) => ({ ...set, myCommitIndex: commitIndex, maxCommitIndex: 99 })),
    ],
  ])('is not guessed: %s', (_, rule, rewrite) => {
    const text = recordingText(rewrite(compacting()));
    expect(verdictOnText(text).tests[0]!.violation).toBeUndefined();
    expect(skipped(text)).toContain(rule);
  });

  it('gets both readings, and the flag that settles it', () => {
    const text = recordingText(
      preVotesBy('trial', true, false)(linesOf({ seed: 1, steps: 100, options: { preVote: true } })),
    );
    const { violation, doubts } = verdictOnText(text).tests[0]!;
    expect([violation, doubts]).toMatchObject([
      undefined,
      [
        {
          readings: [
            { choices: { 'RequestVote.preVote': 'trial' }, violation: undefined },
            { violation: { rule: 'vote-is-recorded' } },
          ],
        },
      ],
    ]);
    for (const { choices, violation: found } of doubts[0]!.readings)
      expect(verdictOnText(text, choices).tests[0]).toMatchObject({ violation: found, doubts: [] });
  });

  it('is not misread from a request that leaves after its entries were compacted', () => {
    const entry = (command: string) => ({ term: 1, command });
    const body = { term: 1, prevLogIndex: 0, prevLogTerm: 0, entries: [entry('a')] };
    const { tests } = readRecording(
      recordingText([
        { kind: 'start', node: 0, servers: 2 },
        { kind: 'state', node: 0, set: { log: [{}], lastIncludedIndex: 0, commitIndex: 0 } },
        { kind: 'state', node: 0, set: { log: [{}, entry('a')] } },
        { kind: 'send', id: 1, from: 0, to: 1, type: 'AppendEntries', body },
        { kind: 'state', node: 0, set: { log: [entry('a')], lastIncludedIndex: 1, commitIndex: 1 } },
        { kind: 'send', id: 2, from: 0, to: 1, type: 'AppendEntries', body },
      ]),
    );
    expect(dialectOf(tests, {}).keepsPlaceholder).toBe(true);
  });

  it('is not relied on if it changes outside the lock', () => {
    const text = recordingText(
      buggy().map((line) => (line.kind === 'state' ? { ...line, unlocked: true } : line)),
    );
    expect(verdictOnText(text).tests[0]!.notChecked[0]!.why).toBe(
      'currentTerm changes outside the server’s lock',
    );
  });

  it('leaves the checks of messages, and says so, if no state is recorded', () => {
    const text = recordingText(
      linesOf({ seed: 1, servers: 4, off: ['SW-QUORUM'] }).filter((line) => !('set' in line)),
    );
    expect(verdictOnText(text).tests[0]!.violation?.says).toMatch(
      /sends AppendEntries in term \d+, which it has not won/,
    );
    expect(skipped(text)).toContain('term-grows');
  });
});
