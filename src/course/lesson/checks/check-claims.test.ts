import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { testRandomRuns } from '../../../../tools/testing/random-runs.ts';
import { fingerprint } from '../../../engine/fingerprint.ts';
import { raft } from '../../../protocols/raft/raft.ts';
import { stopOutlinesOf } from '../stops.ts';
import { type Block, type Lesson, type Step, takesMany } from '../lesson.ts';
import { parseLesson } from '../parser/parse.ts';
import { problemLine } from '../problem.ts';
import { playLesson } from '../playback/playback.ts';
import { type CheckedPlayback, checkClaims } from './check-claims.ts';

const file = 'lessons/raft/log-repair.md';
const text = readFileSync(file, 'utf8');

function lessonOf(source: string): Lesson {
  const parsed = parseLesson(source);
  if (!parsed.ok) throw new Error(parsed.problems.map((problem) => problemLine(file, problem)).join('\n'));
  return parsed.lesson;
}
const played = (source: string): CheckedPlayback => checkClaims(lessonOf(source), raft);
const complaints = (source: string): readonly string[] =>
  played(source).problems.map((problem) => problemLine(file, problem));
const lineOf = (part: string): number => text.slice(0, text.indexOf(part)).split('\n').length;

/** A lesson of one step on three servers. */
const small = (...body: string[]): string =>
  [
    '---',
    'id: a',
    'title: A',
    'protocol: raft',
    'level: beginner',
    'minutes: 1',
    'objectives: [a]',
    'cluster: { nodes: [S1, S2, S3], latency: 10ms }',
    '---',
    '## A {#a}',
    ...body,
  ].join('\n');
const doing = (...lines: string[]): string => small('```do', ...lines, '```');

describe('checking a lesson', () => {
  const { stops, plays, claims, problems, branch } = played(text);

  it('accepts a correct lesson', () => {
    expect(problems).toEqual([]);
    const written = lessonOf(text).steps.flatMap(({ blocks }) =>
      blocks.flatMap((block) => (block.kind === 'check' ? block.claims.map(({ line }) => line) : [])),
    );
    expect(written.length).toBeGreaterThan(30);
    expect(claims.filter(({ option }) => option === undefined).map(({ line }) => line)).toEqual(written);
    expect(claims.some(({ expected }) => !expected)).toBe(true);
    expect(claims.every(({ holds, expected }) => holds === expected)).toBe(true);
  });

  it("starts each stop where the previous stop or the step's setup ended", () => {
    for (const [i, { step, stopNumber, from }] of stops.entries()) {
      const ended = stops[i - 1]?.to ?? 0;
      if (stopNumber > 0) expect(from, `${step} ${stopNumber}`).toBe(ended);
      else expect(from).toBeGreaterThanOrEqual(ended);
    }
    expect(stops.at(-1)?.to).toBe(branch.moments.length - 1);
  });

  it('shows every block once, and answers every question after it was asked', () => {
    const { steps } = lessonOf(text);
    steps.forEach(({ blocks }, step) => {
      const own = stops.filter((stop) => stop.step === step);
      expect(
        own.flatMap((stop) =>
          Array.from({ length: stop.blocks[1] - stop.blocks[0] }, (_, i) => stop.blocks[0] + i),
        ),
      ).toEqual(blocks.map((_, i) => i));
      const asked = own.flatMap(({ asks }) => asks ?? []);
      expect(own.flatMap(({ answers }) => answers)).toEqual(asked);
    });
  });

  it('records the moments produced by each line', () => {
    const probe = plays.find((play) => play.line === lineOf('write Z=6 to S1'))!;
    expect(branch.moments[probe.to]?.action).toMatchObject({ kind: 'command', node: 'S1' });
    plays.slice(1).forEach((play, i) => expect(play.from).toBe(plays[i]!.to));
  });

  it('is deterministic', () => {
    expect(played(text).branch.moments.map(({ world }) => world.now)).toEqual(
      branch.moments.map(({ world }) => world.now),
    );
  });
});

describe('reports the line of', () => {
  it('an incorrectly marked option', () => {
    const wrong = text.replace('- [ ] One. ', '- [x] One. ').replace('- [x] Two.', '- [ ] Two.');
    expect(complaints(wrong)).toEqual([
      `${file}:${lineOf('- [ ] One.')}:1  step "short": the option "One." is marked correct, but "rejections of S4 are 1" is false   hint: rejections of S4 are 2`,
      `${file}:${lineOf('- [x] Two.')}:1  step "short": the option "Two." is marked incorrect, but "rejections of S4 are 2" is true`,
    ]);
  });

  it('a false claim', () => {
    expect(complaints(text.replace('leader of term 4 is S1', 'leader of term 4 is S3'))).toEqual([
      `${file}:${lineOf('leader of term 4 is S1')}:1  step "differ": "leader of term 4 is S3" is not true here   hint: it is S1`,
    ]);
  });

  it('an unknown action, node or claim', () => {
    expect(
      complaints(
        text
          .replace('elect S1\n', 'elekt S1\n')
          .replace('=> write Z=6 to S1', '=> write Z=6 to S9')
          .replace('commitIndex of every node is 7', 'comitIndex of every node is 7'),
      ),
    ).toEqual([
      `${file}:${lineOf('elect S1')}:4  unknown action "elekt"   hint: did you mean "elect"?`,
      `${file}:${lineOf('=> write Z=6 to S1')}:17  no node "S9" in this lesson   hint: did you mean "S1"?`,
      expect.stringMatching(/unknown claim "comitIndex" {3}hint: did you mean "commitIndex"\?$/),
    ]);
  });

  it('an impossible action', () => {
    expect(complaints(doing('restart S1'))).toEqual([
      expect.stringContaining(':12:1  step "a": S1 is running'),
    ]);
    expect(complaints(doing('drop AppendEntries S1->S2'))).toEqual([
      expect.stringContaining('no AppendEntries from S1 to S2 is in flight'),
    ]);
    expect(complaints(doing('fire hartbeat of S1'))).toEqual([
      expect.stringContaining('S1 has no hartbeat timer running, only election'),
    ]);
    expect(complaints(doing('switch off SW-VOTE'))).toEqual([
      expect.stringContaining('did you mean "SW-VOTE1"?'),
    ]);
    expect(complaints(doing('run until S1 is leader'))).toEqual([
      expect.stringContaining('no events are left'),
    ]);
    expect(complaints(doing('run until S1 is leadr'))).toEqual([
      expect.stringContaining(':12:17  unexpected "leadr"   hint: did you mean "leader"?'),
    ]);
  });

  it('an invalid cluster', () => {
    expect(complaints(doing('elect S1').replace('S3]', 'S3, A1]'))).toEqual([
      expect.stringContaining('"A1" is not a valid node name in Raft'),
    ]);
    expect(complaints(doing('elect S1').replace('latency', 'options: { repare: fast }, latency'))).toEqual([
      expect.stringContaining('Raft has no option "repare"   hint: did you mean "repair"?'),
    ]);
  });
});

describe('checking never throws', () => {
  it('when a claim does not apply to its node', () => {
    const wrong = small('```check', 'log of C1 is 1', '```').replace('latency', 'clients: 1, latency');
    expect(complaints(wrong)).toEqual([expect.stringContaining('"log of C1 is 1" is not true here')]);
  });

  testRandomRuns('when the actions are reordered', { all: 60, quick: 6 }, ({ first, last }) => {
    const lines = text.split('\n');
    const isAction = (line: string): boolean =>
      /^(elect|settle|write|beat|crash|restart|partition|heal|drop|delay|heartbeat|run) ?/.test(line);
    const actions = lines.filter(isAction);
    for (let seed = first; seed <= last; seed++) {
      const shuffled = lines.map((line, i) =>
        isAction(line) && (i * seed) % 7 < 2 ? actions[(i * seed) % actions.length]! : line,
      );
      const { problems, stops } = played(shuffled.join('\n'));
      expect(stops.length > 0 || problems.length > 0, `order ${seed}`).toBe(true);
    }
  });
});

describe('every lesson may', () => {
  const holds = (...body: string[]): void => expect(complaints(small(...body))).toEqual([]);
  const after = (actions: readonly string[], claims: readonly string[]): void =>
    holds('```do', ...actions, '```', '```check', ...claims, '```');

  it('crash and restart', () =>
    after(['elect S1', 'settle', 'crash S1', 'crash S2', 'restart S2'], ['S1 is down', 'S2 is up']));
  it('cut and heal', () => {
    after(['partition S1 | S2 S3', 'timeout S1', 'settle'], ['votes of S1 are 1']);
    after(['partition S1 | S2 S3', 'partition S3 | S1 S2', 'elect S1'], ['S1 is leader']);
    after(
      ['cut S1 - S2', 'cut S1 -> S3', 'heal S1 - S2', 'elect S1'],
      ['votes of S1 are 2', 'S3 is follower'],
    );
  });
  it('drop, delay, duplicate and deliver messages', () => {
    after(['timeout S1', 'drop RequestVote S1->S2', 'drop all RequestVote'], ['messages in flight are 0']);
    after(
      ['timeout S1', 'delay requestvote S1->S2 by 1s', 'wait 20ms'],
      ['S1 is leader', 'S2 is follower', 'term of S2 is 0'],
    );
    after(
      ['timeout S1', 'duplicate message S1->S3', 'deliver RequestVote S1->S3'],
      ['S3 voted for S1', 'messages in flight are 3'],
    );
  });
  it('let time pass, with the timers held or running', () => {
    after(['wait 2s'], ['leaders are 0']);
    after(['release timers', 'wait 2s'], ['leaders are 1', 'election safety']);
    after(
      ['release timers', 'run until leaders are 1', 'hold timers', 'settle', 'wait 2s'],
      ['messages in flight are 0'],
    );
  });
  it('set a state and switch a rule off', () => {
    holds(
      '```given',
      'S1 S2 follower term 3 : 1:X=3 2 | commit 1',
      '```',
      '```check',
      'log of S1 S2 is 1 2',
      'commitIndex of S2 is 1',
      '```',
    );
    expect(complaints(small('```given', 'S7 follower term 1 :', '```'))).toEqual([
      expect.stringContaining('no node "S7"'),
    ]);
    after(['switch off sw-vote1', 'timeout S1', 'drop all', 'timeout S2', 'settle'], ['term of S1 is 1']);
  });
});

describe('the stops of a step', () => {
  const step = (...kinds: Block['kind'][]): Step => ({
    id: 'a',
    title: 'A',
    line: 1,
    show: [],
    blocks: kinds.map((kind) => ({ kind, lines: [], prose: [] }) as unknown as Block),
  });
  const shape = (...kinds: Block['kind'][]) =>
    stopOutlinesOf(step(...kinds), 0).map(({ blocks, asks, answers }) => ({ blocks, asks, answers }));

  it('end at questions, which the next action answers', () => {
    expect(shape('prose', 'predict', 'do', 'check')).toEqual([
      { blocks: [0, 2], asks: 1, answers: [] },
      { blocks: [2, 4], asks: undefined, answers: [1] },
    ]);
    expect(shape('predict', 'predict', 'do').map(({ answers }) => answers)).toEqual([[], [], [0, 1]]);
  });

  it('include an extra stop for the answer to a final question', () => {
    expect(shape('do', 'predict')).toEqual([
      { blocks: [0, 2], asks: 1, answers: [] },
      { blocks: [2, 2], asks: undefined, answers: [1] },
    ]);
  });

  it('begin at each passage that is followed by actions', () => {
    const cut = (...kinds: Block['kind'][]) => shape(...kinds).map(({ blocks }) => blocks);
    expect(cut('prose', 'do', 'prose', 'do', 'prose', 'check')).toEqual([
      [0, 2],
      [2, 6],
    ]);
    expect(cut('do', 'prose', 'do', 'note', 'prose', 'do')).toEqual([
      [0, 4],
      [4, 6],
    ]);
  });

  it('keep a question open until the last stop before the next question', () => {
    const asked = shape('prose', 'predict', 'prose', 'do', 'prose', 'do', 'prose', 'predict', 'prose', 'do');
    expect(asked.map(({ answers }) => answers)).toEqual([[], [], [1], [7]]);
  });

  it('number one for a simple or empty step', () => {
    expect(shape('prose', 'do')).toHaveLength(1);
    expect(shape()).toHaveLength(1);
  });
});

describe('a question', () => {
  const questions = lessonOf(text).steps.flatMap(({ blocks }) =>
    blocks.flatMap((block) => (block.kind === 'predict' ? [block] : [])),
  );

  it('accepts several answers with pick=many or several correct nodes', () => {
    const several = questions.filter(({ options }) => options.filter(({ right }) => right).length > 1);
    expect(several.map(({ pick }) => pick)).toContain('node');
    expect(several.every(takesMany)).toBe(true);
    expect(questions.filter(({ pick }) => pick === 'one').some(takesMany)).toBe(false);
  });
});

describe('a second run beside the first', () => {
  const pair = (...body: string[]): string =>
    small(...body).replace('---\n## A', 'beside: { protocol: raft, off: [SW-VOTE1] }\n---\n## A');
  const checked = (source: string): CheckedPlayback => checkClaims(lessonOf(source), raft, raft);
  const election = [
    '```do',
    'both: timeout S1',
    'both: timeout S2',
    'both: settle',
    '```',
    '```check',
    'leaders are 1',
    'beside: leaders are 2',
    'both: term of every node is 1',
    'beside: election safety is broken',
    '```',
  ];

  it('runs the same script with different rule switches', () => {
    const { problems, claims } = checked(pair(...election));
    expect(problems.map(({ message }) => message)).toEqual([]);
    expect(claims).toHaveLength(4);
  });

  it('is at the same time at every stop', () => {
    const { stops, branch, beside } = checked(
      pair(...election, '```do', 'wait 40ms', '```', '```do', 'beside: beat S1', '```'),
    );
    for (const stop of stops)
      expect(beside!.branch.moments[stop.beside!.to]!.world.now).toBe(branch.moments[stop.to]!.world.now);
    expect(beside!.branch.moments.at(-1)!.world.now).toBeGreaterThan(40);
  });

  it('advances only the run that is behind, keeping withheld messages in flight', () => {
    const { problems } = checked(
      pair(
        '```do',
        'both: timeout S1',
        'both: deliver RequestVote S1->S2',
        'both: deliver RequestVoteReply S2->S1',
        '```',
        '```check',
        'both: S1 is leader',
        'both: term of S3 is 0',
        '```',
      ),
    );
    expect(problems.map(({ message }) => message)).toEqual([]);
  });

  it('has its claims checked separately', () => {
    const { problems } = checked(pair(...election.map((text) => text.replace('beside: leaders', 'leaders'))));
    expect(problems.map(({ message }) => message)).toEqual(['step "a": "leaders are 2" is not true here']);
    const both = checked(pair(...election.map((text) => text.replace('beside: leaders', 'both: leaders'))));
    expect(both.problems).toHaveLength(1);
  });

  it('causes an error if it is missing or its protocol is unknown', () => {
    const [problem] = played(doing('beside: crash S1')).problems;
    expect(problem).toMatchObject({ line: 12, message: 'there is no second run here' });
    const unknown = checked(pair(...election).replace('SW-VOTE1', 'SW-NONE'));
    expect(unknown.problems[0]?.message).toBe('Raft has no switch "SW-NONE"');
  });

  it('produces the same run with and without checking claims', () => {
    const lesson = lessonOf(text);
    const [judged, trusted] = [checkClaims(lesson, raft), playLesson(lesson, raft)];
    expect(trusted.problems).toEqual([]);
    expect([trusted.stops, trusted.plays]).toEqual([judged.stops, judged.plays]);
    expect(trusted.branch.moments.map(({ world }) => fingerprint(world))).toEqual(
      judged.branch.moments.map(({ world }) => fingerprint(world)),
    );
  });
});
