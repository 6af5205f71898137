import { expect, it } from 'vitest';
import { createCodec } from '../../../api/handlers/codec.ts';
import { createRunner } from '../../../api/handlers/runner.ts';
import { isTimerLength } from '../../../api/handlers/timer-length.ts';
import { raft } from '../logic/raft/raft.ts';
import { complete } from './complete.ts';
import { NODE } from './interface.ts';

/** The suggestions at the end of a line that is typed into `onRequestVoteReply`. */
function after(line: string) {
  const code = raft.starter.replace(/function onRequestVoteReply\(.*/, `$&\n  ${line}|`);
  return complete(code.replace('|', ''), code.indexOf('|'), NODE)?.suggestions.map(({ label }) => label);
}

it('describes exactly the members that a node has', () => {
  let members: string[] = [];
  createRunner(
    { onStart: (node: object) => (members = Object.keys(node)) },
    createCodec(),
    isTimerLength,
  ).call('["onStart","S1",[],[],0,{},[]]');
  expect(after('node.se')!.sort()).toEqual(members.sort());
});

it('suggests the fields, timers and message fields of the student’s own file', () => {
  for (const line of ['s.', 'node.state.cu', "node.persist('log', '"])
    expect(after(line)).toEqual([
      'role',
      'currentTerm',
      'votedFor',
      'votes',
      'log',
      'commitIndex',
      'lastApplied',
      'nextIndex',
      'matchIndex',
    ]);
  expect(after("node.setTimer('")).toEqual(['election', 'heartbeat']);
  expect(after('if (reply.')).toEqual(['type', 'term', 'voteGranted']);
});

it('leaves other words to the editor', () => {
  expect([after('Math.'), after('vot')]).toEqual([undefined, undefined]);
});
