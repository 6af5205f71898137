import { expect, it } from 'vitest';
import { raft } from '../../src/protocols/raft/raft.ts';
import { playScene, readScene } from './scenes.ts';

const good = `nodes: [S1, S2, S3]
options: { noop: true }
off: SW-VOTE1
breaks: [I1, I6]

# Both ask S3.
> timeout S1
> timeout S2
> deliver RequestVote S1->S3
> deliver RequestVote S2->S3
? S3 voted for S2
> deliver RequestVoteReply S3->S1
> deliver RequestVoteReply S3->S2
`;

const play = (text: string): string => playScene(readScene('raft/scenes/x.txt', text, { raft }));

it('writes a transcript below each action and preserves other lines', () => {
  const told = play(good);
  expect(told).toContain('> timeout S1\nt=0 ms  S1: has not heard from a leader');
  expect(told.replaceAll(/^t=.*\n/gm, '')).toBe(good);
  expect(play(told)).toBe(told);
  expect(play(told.replace('S1: has not heard', 'S1: has heard'))).toBe(told);
});

it.each([
  ['nodes:', 'nods:', '1:1  unknown key "nods"   hint: did you mean "nodes"?'],
  ['nodes:', 'protocol: raftt\nnodes:', '1:1  there is no protocol "raftt"   hint: did you mean "raft"?'],
  ['noop: true', 'nop: true', '2:1  Raft has no option "nop"   hint: did you mean "noop"?'],
  ['noop: true', 'noop: 3', '2:1  the option "noop" is a boolean, not "3"'],
  ['SW-VOTE1', 'SW-VOTE', '3:6  unknown switch "SW-VOTE"   hint: did you mean "SW-VOTE1"?'],
  ['[I1, I6]', '[I1, I66]', '4:14  unknown property "I66"   hint: did you mean "I16"?'],
  ['breaks: [I1, I6]', '', '3:1  the scene does not say what fails without SW-VOTE1'],
  ['> timeout S1', '> timeot S1', '7:3  unknown action "timeot"   hint: did you mean "timeout"?'],
  [
    '> timeout S1',
    'timeout S1',
    '7:1  this line is neither an action nor a claim   hint: did you mean "> timeout S1"?',
  ],
  [
    '? S3 voted',
    'S3 voted',
    '11:1  this line is neither an action nor a claim   hint: did you mean "? S3 voted for S2"?',
  ],
  ['off: SW-VOTE1', 'stalls: leaders are 1', '3:1  stalls needs a switch that is off'],
  [good.slice(good.indexOf('\n\n')), '', '4:1  this scene has no actions'],
  ['> timeout S2', '> write a to S2', '8:1  S2 is not the leader'],
  ['? S3 voted for S2', '? S3 voted for S1', '11:1  "S3 voted for S1" is not true here'],
  ['[I1, I6]', '[I1]', '4:1  the violated properties are: I1, I6'],
  ['breaks: [I1, I6]', 'breaks: [I1, I6]\nstalls: leaders are 2', '5:1  this is true without SW-VOTE1, too'],
  [
    '> timeout S1',
    '> switch off SW-VOTE1\n> timeout S1',
    '4:1  these are also violated with SW-VOTE1 on: I1, I6',
  ],
])('locates the error when %j becomes %j', (right, wrong, says) => {
  expect(() => play(good.replace(right, wrong))).toThrow(`raft/scenes/x.txt:${says}`);
});
