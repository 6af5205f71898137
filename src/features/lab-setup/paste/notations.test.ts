/** States as students, homework sheets, lecture notes and the papers write them. */
import { describe, expect, test } from 'vitest';
import type { Protocol } from '../../../engine/protocol.ts';
import { roll } from '../../../engine/random.ts';
import { encodeGrid } from '../../../playback/lab/grid.ts';
import { protocolCalled } from '../../../protocols/index.ts';
import { readPaste } from './read-paste.ts';

const paxos = (await protocolCalled('paxos'))!;
const raft = (await protocolCalled('raft'))!;
const vr = (await protocolCalled('vr'))!;

/** The text, and its likeliest reading in the form of a link. */
type Sample = readonly [text: string, state: string];

const RAFT: readonly Sample[] = [
  [
    'Server 1\n  currentTerm: 3\n  votedFor: 2\n  log[]: 1, 1, 2\nServer 2\n  currentTerm: 3\n  votedFor: 2\n  log[]: 1, 1, 2, 3',
    '1_1_2;3;;S2/1_1_2_3;3;;S2',
  ],
  [
    'S1: state=Leader currentTerm=2 votedFor=S1 commitIndex=2 lastApplied=2 log=[1,2] nextIndex=[3,3]\nS2: state=Follower currentTerm=2 votedFor=null commitIndex=0 lastApplied=0 log=[1]',
    '1_2;2;leader;S1;2/1;2;follower;nobody;0',
  ],
  [
    'S1: [{term: 1, cmd: "x=1"}, {term: 2, cmd: "y=2"}]\nS2: [{term: 1, cmd: "x=1"}]\nS3: []',
    '1:x=1_2:y=2/1:x=1/-',
  ],
  [
    '{\n  "s1": {"currentTerm": 2, "votedFor": "s1", "log": [{"term": 1}, {"term": 2}]},\n  "s2": {"currentTerm": 1, "votedFor": null, "log": [{"term": 1}]}\n}',
    '1_2;2;;S1/1;1;;nobody',
  ],
  [
    '[{"id": 0, "term": 2, "log": [1, 2]}, {"id": 1, "term": 2, "log": [1]}, {"id": 2, "term": 1, "log": []}]',
    '1_2;2/1;2/;1',
  ],
  [
    '/\\ currentTerm = (s1 :> 2 @@ s2 :> 2 @@ s3 :> 1)\n/\\ state = (s1 :> Leader @@ s2 :> Follower @@ s3 :> Follower)\n/\\ log = (s1 :> <<[term |-> 2, value |-> v1]>> @@ s2 :> <<>> @@ s3 :> <<>>)',
    '2:v1;2;leader/;2;follower/;1;follower',
  ],
  ['S1: <1, x←3> <1, y←1> <2, x←2>\nS2: <1, x←3>', '1:x←3_1:y←1_2:x←2/1:x←3'],
  [
    'log index      1 2 3 4 5\nleader for term 8: 1 1 1 4 4\n(a) 1 1 1 4\n(b) 1 1',
    '1_1_1_4_4;8;leader/1_1_1_4/1_1',
  ],
  [
    'S1 has log [1, 1, 2] and is in term 3.\nS2 has log [1, 1] and has crashed.\nS3 is the leader of term 3 with log [1, 1, 2, 3].',
    '1_1_2;3/1_1;;crashed/1_1_2_3;3;leader',
  ],
  [
    'Consider the following logs (each number is a term):\n\nS1: 1 1 2\nS2: 1 1\nS3: 1 3\n\nWhich servers could become leader?',
    '1_1_2/1_1/1_3',
  ],
  [
    '| Index | S1 | S2 | S3 |\n|---|---|---|---|\n| 1 | 1 | 1 | 1 |\n| 2 | 1 | 1 | |\n| 3 | 2 | | |',
    '1_1_2/1_1/1',
  ],
  [
    'Node   Role       Term   Log\nA      leader     3      1 1 3\nB      follower   3      1 1\nC      down       1      1',
    '1_1_3;3;leader/1_1;3;follower/1;1;crashed',
  ],
  ['S1 | 1 | 1 | 2 |\nS2 | 1 | 1 |   |\nS3 | 1 |   |   |', '1_1_2/1_1/1'],
  ['S1: [1][1][2]\nS2: [1][1]\nS3: [1]', '1_1_2/1_1/1'],
  ['S1: 1a 1b 2c\nS2: 1a 1b\nS3: 1a', '1:a_1:b_2:c/1:a_1:b/1:a'],
  ['n1 = [(1, "a"), (1, "b"), (2, "c")]\nn2 = [(1, "a")]\nn3 = []', '1:a_1:b_2:c/1:a/-'],
  ['S₁: T1 → T1 → T2\nS₂: T1\nS₃: (empty)', '1_1_2/1/-'],
  ['S1: (idx 1, term 1), (idx 2, term 3)\nS2: (idx 1, term 1)', '1_3/1'],
  ['S1: 1 1 2\nS2: 1 1\nS3: 1\nLeader: S1\nS3 is down', '1_1_2;;leader/1_1/1;;crashed'],
  ['$S_1$ & 1 & 1 & 2 \\\\ \\hline\n$S_2$ & 1 & 1 & \\\\\n$S_3$ & 1 & & \\\\', '1_1_2/1_1/1'],
  ['S1 (t=3): 1 1 2\nS2 (t=2): 1 1', '1_1_2;3/1_1;2'],
  ['S1: x=1 (term 1), y=2 (term 1), x=3 (term 2)\nS2: x=1 (term 1)', '1:x=1_1:y=2_2:x=3/1:x=1'],
];

const VR: readonly Sample[] = [
  [
    'Replica 0: view-number 1, status normal, op-number 2, commit-number 1, log [0, 1]\nReplica 1: view-number 1, status normal, op-number 2, commit-number 2, log [0, 1]\nReplica 2: view-number 0, status normal, op-number 1, commit-number 0, log [0]',
    '0_1;1/0_1;1/0;0',
  ],
  [
    "R0: v=2, v'=0, n=2, k=1, l=[0,0]\nR1: v=2, v'=1, n=2, k=1, l=[0,1]\nR2: v=2, v'=1, n=1, k=1, l=[0]",
    '0_0;0/0_1;1/0;1',
  ],
  ['R0 (primary): ⟨0,1⟩ ⟨0,2⟩\nR1 (backup): ⟨0,1⟩\nR2 (crashed): ⟨0,1⟩', '0_0/0/0;;crashed'],
  ['replica,last normal view,log\n0,0,0 0\n1,1,0 1\n2,1,0', '0_0;0/0_1;1/0;1'],
  ['S1: v0:A v0:B\nS2: v0:A v1:C\nS3: v0:A', '0:A_0:B/0:A_1:C/0:A'],
  ['S1: 0.1 0.2 1.3\nS2: 0.1 0.2 1.3\nS3: 0.1', '0_0_1/0_0_1/0'],
];

const PAXOS: readonly Sample[] = [
  [
    '/\\ maxBal = (a1 :> 1 @@ a2 :> 1 @@ a3 :> -1)\n/\\ maxVBal = (a1 :> 0 @@ a2 :> -1 @@ a3 :> -1)\n/\\ maxVal = (a1 :> v1 @@ a2 :> None @@ a3 :> None)',
    '2;1;v1/2/-',
  ],
  [
    'maxBal[a1] = 2, maxVBal[a1] = 1, maxVal[a1] = "x"\nmaxBal[a2] = 2, maxVBal[a2] = -1, maxVal[a2] = None',
    '2;1;x/2',
  ],
  [
    'Acceptor A has accepted proposal 2 with value 8.\nAcceptor B has promised 4.\nAcceptor C has not accepted anything.',
    ';2;8/4/-',
  ],
  [
    'A1: highest-numbered prepare request 5, highest-numbered accepted proposal (3, v)\nA2: highest-numbered prepare request 5',
    '5;3;v/5',
  ],
  [
    'S1: minProposal=4.5 acceptedProposal=3.1 acceptedValue=X\nS2: minProposal=4.5 acceptedProposal=null acceptedValue=null',
    '4.5;3.1;X/4.5',
  ],
  [
    'S1: P 3.1  A 3.1 X\nS2: P 3.1  A 3.1 X\nS3: P 3.1  A 3.1 X  P 4.5  A 4.5 X',
    '3.1;3.1;X;;p3.1_a3.1:X/3.1;3.1;X;;p3.1_a3.1:X/4.5;4.5;X;;p3.1_a3.1:X_p4.5_a4.5:X',
  ],
  [
    'S1: p10 a10vA p11\nS2: p10 p11 a11vB\nS3: p11',
    '11;10;A;;p10_a10:A_p11/11;11;B;;p10_p11_a11:B/11;;;;p11',
  ],
  [
    '| | n_p | n_a | v_a |\n|-|-|-|-|\n| A | 3 | 2 | foo |\n| B | 3 | - | - |\n| C | 1 | 1 | bar |',
    '3;2;foo/3/1;1;bar',
  ],
  ['\tA1\tA2\tA3\npromised\t3\t3\t1\naccepted\t(2, x)\t-\t(1, y)', '3;2;x/3/1;1;y'],
  [
    'a1: BallotNum = <2,1>, AcceptNum = <1,2>, AcceptVal = 7\na2: BallotNum = <2,1>, AcceptNum = <0,0>, AcceptVal = ⊥',
    '2.1;1.2;7/2.1',
  ],
  ['A1 = {promised: 5, accepted: {n: 3, v: "red"}}\nA2 = {promised: 5, accepted: null}', '5;3;red/5'],
  ['[(1, "x"), None, (2, "y")]', ';1;x/-/;2;y'],
  ['A1: <5, 3, x>\nA2: <5, -, ->\nA3: <3, 3, x>', '5;3;x/5/3;3;x'],
  ['A1: promise(5), accept(3, x)\nA2: promise(5)', '5;3;x/5'],
  [
    'Alice: accepted "pizza" in round 2\nBob: accepted "sushi" in round 1\nCarol: nothing yet',
    ';2;pizza/;1;sushi/-',
  ],
  ['A1: (3, x), A2: (3, x), A3: (⊥, ⊥)', ';3;x/;3;x/-'],
  ['Acceptor | Promised | Accepted (n, v)\n1 | 4 | (2, A)\n2 | 4 | none\n3 | 2 | (2, A)', '4;2;A/4/2;2;A'],
  ['A1: rnd=3 vrnd=2 vval=b (down)\nA2: rnd=3 vrnd=0 vval=null', '3;2;b;crashed/3;0'],
];

const samples = (
  [
    [raft, RAFT],
    [vr, VR],
    [paxos, PAXOS],
  ] as readonly (readonly [Protocol, readonly Sample[]])[]
).flatMap(([protocol, list]) => list.map(([text, state]) => ({ protocol, text, state })));

function read(text: string, protocol: Protocol): string {
  const { readings, problem } = readPaste(text, protocol);
  return problem ?? encodeGrid(readings[0]!.grid);
}

test.each(samples)('reads $text', ({ protocol, text, state }) => expect(read(text, protocol)).toBe(state));

describe('no token is lost silently', () => {
  /** Everything that the form shows, or undefined if it refuses the text. */
  function shown(text: string, protocol: Protocol): string | undefined {
    const { readings, problem } = readPaste(text, protocol);
    if (problem !== undefined) expect(problem).toMatch(/^Line \d+, column \d+: |^A state has/);
    return problem === undefined ? JSON.stringify(readings[0]) : undefined;
  }

  test.each(samples)('a word or number added anywhere to $text is shown or refused', ({ protocol, text }) => {
    const lost: string[] = [];
    for (const { index } of text.matchAll(/(?<=[\s,()[\]{}|])|(?=[\s,()[\]{}|])|^|$/g))
      for (const token of ['zebra', '37']) {
        const changed = `${text.slice(0, index)} ${token} ${text.slice(index)}`;
        if (shown(changed, protocol)?.includes(token) === false) lost.push(changed);
      }
    expect(lost).toEqual([]);
  });

  test.each(samples)('every number in $text matters', ({ protocol, text }) => {
    const before = shown(text, protocol);
    const changes = [...text.matchAll(/\d+/g)].map(
      ({ index, 0: digits }) => `${text.slice(0, index)}37${text.slice(index + digits.length)}`,
    );
    expect(changes.filter((changed) => shown(changed, protocol) === before)).toEqual([]);
  });

  test.each([raft, vr, paxos] as readonly Protocol[])(
    'shuffled pieces of the samples never crash the $id reader',
    { tags: 'slow' },
    (protocol) => {
      const pieces = samples.map(({ text }) => text.split(/\b/));
      let accepted = 0;
      for (let seed = 0; seed < 3000; seed++) {
        const pick = <T>(list: readonly T[], n: number): T =>
          list[Math.floor(roll(seed, n, 0, 0) * list.length)]!;
        const base = pick(pieces, 0);
        const text = base
          .map((piece, i) =>
            roll(seed, i, 1, 0) < 2 / base.length ? pick(['', ...pick(pieces, 2 * i + 1)], 2 * i + 2) : piece,
          )
          .join('');
        if (shown(text, protocol) !== undefined) accepted++;
      }
      expect(accepted).toBeGreaterThan(100);
    },
  );
});
