/** What the title and description of each lab scenario say, in the language of lessons. */

type Trials = readonly string[];

const all = (nodes: string, claim: (node: string) => string): string =>
  nodes
    .split(' ')
    .map((node) => `? ${claim(node)}`)
    .join('; ');

const stores = (nodes: string, value: string): string =>
  all(nodes, (node) => `machine of ${node} has ${value}`);

/** The client's write is answered. */
const writes = (client: string, value: string): string =>
  `submit ${value} to ${client}; wait 3s; ! ${client} is waiting`;

const stalls = (client: string, value: string): string =>
  `submit ${value} to ${client}; wait 3s; ? ${client} is waiting`;

const FIVE = 'S1 S2 S3 S4 S5';

const healthy: Trials = [
  `${writes('C1', 'X=1')}; ${stores(FIVE, 'X=1')}; crash S1; crash S2; ${writes('C1', 'X=2')}; ${stores('S3 S4 S5', 'X=2')}`,
];
const lossy: Trials = [
  `${writes('C1', 'X=1')}; ${writes('C2', 'Y=2')}; ${stores(`${FIVE} S6 S7`, 'Y=2')}`,
  'play 5000ms; loses 12',
];

const replicated = {
  five: healthy,
  'two-clients': [
    ...healthy,
    `wait 1s; partition S1 S2 C1 | S3 S4 S5 C2; ${stalls('C1', 'X=1')}; ${writes('C2', 'X=2')}`,
  ],
  three: [`crash S1; ${writes('C1', 'X=1')}; crash S2; ${stalls('C1', 'X=2')}`],
  seven: lossy,
};

/**
 * By protocol and scenario. Each trial starts from the scenario, and is a list of a lesson's actions and these:
 *
 * - `? CLAIM` must hold, and `! CLAIM` must not. `C1 is waiting` works in every protocol with clients.
 * - `with QUERY`, first: the rest of the lab's address.
 * - `play 500ms`: runs the clock, and the lab's workload if it has one.
 * - `sent N`: the number of messages so far.
 * - `loses N`: about one message in N has been lost.
 * - `violates A B`: exactly these properties are violated at the end. By default, none is.
 */
export const SCENARIO_CLAIMS: Readonly<Record<string, Readonly<Record<string, Trials>>>> = {
  raft: {
    ...replicated,
    'split-vote': [
      `? S5 is down; play 280ms; ? S1 is candidate; ? S2 is candidate; ? votes of S1 are 2; ? votes of S2 are 2;
       play 1000ms; ? term 1 has no leader; ? leader of term 2 is S1`,
    ],
    diverged: [
      `? leader of term 4 is S1; ? log of S1 is 1 1 1 2 2 3 4; ? log of S3 is 1 1 1 2 2 2 2; ? log of S4 is 1 1 1 2;
       play 1000ms; ? log of ${FIVE} is 1 1 1 2 2 3 4; ? leader of term 4 is S1`,
    ],
    'figure-7': [
      `? log of S1 is 1 1 1 4 4 5 5 6 6 6; ? log of S2 is 1 1 1 4 4 5 5 6 6; ? log of S3 is 1 1 1 4;
       ? log of S4 is 1 1 1 4 4 5 5 6 6 6 6; ? log of S5 is 1 1 1 4 4 5 5 6 6 6 7 7; ? log of S6 is 1 1 1 4 4 4 4;
       ? log of S7 is 1 1 1 2 2 2 3 3 3 3 3; ? not electable S3; timeout S1; settle; ? leader of term 8 is S1`,
    ],
    'figure-8': [
      `? leader of term 4 is S1; ? log of S1 S2 S3 is 1 2; ? commitIndex of S1 is 0; crash S1; restart S5;
       timeout S5; settle; timeout S5; settle; ? S5 is leader; ? log of S2 S3 is 1 3`,
    ],
    'figure-8-three': [
      '? leader of term 3 is S1; ? log of S1 S3 is 1; ? entry 1 of S1 S3 is x; ? log of S2 is 2; ? commitIndex of S1 is 0',
    ],
    'old-leader': [
      `play 1000ms; ? S1 is leader; ? term of S1 is 1; ? S3 is leader; ? term of S3 is 2; ? commit of S1 is 1;
       heal; play 500ms; ? S1 is follower; ? entry 2 of S1 S2 is c`,
    ],
    unsent: [
      '? S1 is down; ? log of S1 is 1 1; ? log of S2 S3 is 1; restart S1; elect S1; settle; ? entry 2 of S1 S2 S3 is b',
      'elect S2; write c to S2; restart S1; settle; beat S2; ? entry 2 of S1 S2 S3 is c',
    ],
    unanswered: [
      `? S1 is down; ? C1 is waiting; ? machine of S2 has ctr=1; wait 2s; ! C1 is waiting; ? machine of S2 has ctr=1`,
    ],
    joint: [
      '? S1 is leader; ? members of S1 are S1 S2 S3; ? log of S4 is nothing; play 2000ms; ? members of S3 S4 S5 are S3 S4 S5; ! S1 is leader',
    ],
    'one-in-one-out': [
      `? S1 is leader; ? members of S5 are none; switch off SW-SS3; add S5 at S1; replicate S1 -> S5; drop all; elect S2 with S3 S4; drop all; remove S1 at S2; rep S2 -> S3;
       drop all; ? commitIndex of S2 is 1; ? members of S1 S5 are ${FIVE}; ? members of S2 S3 are S2 S3 S4; violates I14`,
    ],
    disturber: [
      '? members of S4 are S2 S3 S4; ? members of S1 are S1 S2 S3 S4; ? S4 is leader; timeout S1; settle; ! S4 is leader',
      'with o=sticky:true; timeout S1; settle; ? S4 is leader',
    ],
    'far-behind': [
      '? snapshot of S1 is 5; ? log of S3 is nothing; play 500ms; ? InstallSnapshot messages were 4; ? snapshot of S3 is 5',
    ],
    'stale-read': [
      '? machine of S3 has x=2; ? machine of S1 has x=1; ? S1 is leader; ? messages in flight are 1; play 500ms; ? C2 is waiting',
    ],
    liar: [
      'play 400ms; ? S1 is Byzantine; ? entry 1 of S2 S3 is X=2; ? entry 1 of S4 S5 is X=1; violates I3 I5 I11',
    ],
  },
  paxos: {
    three: ['submit cat to P1; submit dog to P2; wait 3s; ? something is chosen; ! L1 knows nothing'],
    9001: ['? A1 A2 A3 accepted cat at 9001; ? P1 is down; play 500ms; ? P2 proposes cat'],
    duel: [
      `? A1 refused P1; accept P2 with A1 A2 A3; retry P2; prepare P2 with A1 A2 A3; accept P1 with A1 A2 A3; retry P1; prepare P1 with A1 A2 A3;
       accept P2 with A1 A2 A3; ? nothing is chosen`,
    ],
    duellists: [
      'play 20000ms; ? nothing is chosen',
      'with o=backoff:random; play 5000ms; ? something is chosen',
    ],
    unlearned: [
      '? A1 A2 accepted cat at 1; ? cat is chosen; play 1000ms; ? L1 knows nothing; propose dog by P2; settle; ? L1 knows cat',
    ],
    servers: [
      `crash S4; crash S5; play 1000ms; ${all('S1 S2 S3', (node) => `${node} knows cat`)}`,
      'crash S3; crash S4; crash S5; play 3000ms; ? nothing is chosen',
    ],
    flexible: [
      '? cat is chosen; drop Prepare P2->A1; settle; ? P2 proposes cat',
      'with o=phase1:2; drop Prepare P2->A1; drop Prepare P2->A2; settle; ? dog is chosen; violates Q P2 P2a P2b X1 X6',
    ],
    fast: [
      '? A1 A2 A3 accepted cat at 1; ? A4 A5 accepted dog at 1; ? nothing is chosen; settle; ? nothing is chosen; retry P1; settle; ? something is chosen',
    ],
    leader: [
      'play 1000ms; ? P1 acts as leader; ! P2 acts as leader; ? cat is chosen at 1; ? promises of P2 are 0',
      'crash P1; play 3000ms; ? P2 acts as leader; ? something is chosen; loses 8',
    ],
  },
  'multi-paxos': {
    ...replicated,
    gap: [
      '? S1 is down; ? slot 2 is chosen; ? slot 4 is chosen; ? slot 3 is not chosen; play 1000ms; ? NOOP is chosen at slot 3',
    ],
    'two-leaders': [
      `play 500ms; ? S1 is leader; ? S3 is leader; write A=1 to S1; write B=2 to S3; wait 300ms; ? B=2 is chosen at slot 2;
       heal; wait 1s; ! S1 is leader; ? slot 2 of S1 is B=2`,
    ],
    lamport: [
      `? commit of S2 is 134; ? S2 knows slot 138; ? S2 knows slot 139; ? S2 does not know slot 135; ? slot 136 of S3 is empty;
       run until leaders are 1; ? S2 is leader; ask C1 to write n=141 at S2; run until replies to C1 are 1; ? n=135 is chosen at slot 135;
       ? NOOP is chosen at slot 136; ? NOOP is chosen at slot 137; ? n=140 is chosen at slot 140; ? n=141 is chosen at slot 141`,
    ],
    waiting: [
      `play 1000ms; ? slot 3 is chosen; ? executed of S2 is 1; ${writes('C1', 'N=9')}; ? N=9 is chosen at slot 2; ? executed of S2 is 3`,
    ],
    'every-slot': [
      'elect S1; settle; write X=1 to S1; settle; write X=2 to S1; settle; ? Accept messages were 8; ? Prepare messages were 8',
      'with o=phase1:once; elect S1; settle; write X=1 to S1; settle; write X=2 to S1; settle; ? Prepare messages were 4',
    ],
    'everybody-counts': [
      `elect S1; settle; write X=1 to S1; settle; ? Accepted messages were 16; ${all(FIVE, (node) => `${node} knows slot 1`)}`,
    ],
  },
  vr: {
    three: [
      `? S1 is primary of view 0; wait 500ms; crash S1; ${writes('C1', 'X=2')}; ? S2 is primary of view 1`,
    ],
    five: healthy,
    'number-one-twice': [
      '? log of S1 is X=1@0; ? log of S2 is X=2@1; ? view of S1 is 0; play 1000ms; ? X=2 is committed at 1; ? view of S1 is 1',
    ],
    'other-members': [
      `? members of S1 are S1 S2 S3; ${writes('C1', 'members=S3 S4 S5')}; ${all('S3 S4 S5', (node) => `members of ${node} are S3 S4 S5`)}`,
    ],
    seven: lossy,
  },
  pbft: {
    four: [
      `settle; ? PrePrepare messages were 3; ? Prepare messages were 9; ? Commit messages were 12; ${stores('S1 S2 S3 S4', 'X=1')};
       S4 becomes Byzantine and stays silent; ${writes('C2', 'X=2')}`,
    ],
    seven: [
      'settle; sent 92; ! C1 is waiting',
      'crash S6; crash S7; wait 1s; ! C1 is waiting',
      'crash S5; crash S6; crash S7; wait 1s; ? C1 is waiting',
    ],
    'two-faces': [
      'play 50ms; ? prePrepared of S2 is 1 X=1; ? prePrepared of S3 is 1 X=2; ? prePrepared of S4 is 1 X=2; wait 100ms; ? machine of S3 has X=2; ? executed of S2 is 0',
    ],
    three: [
      'play 50ms; ? prePrepared of S2 is 1 X=1; ? prePrepared of S3 is 1 X=2; play 500ms; violates AGREE RESULT TOLD',
    ],
    silent: [
      'play 100ms; ? PrePrepare messages were 0; play 1500ms; ? view of S2 is 1; ! executed of S2 is 0',
    ],
  },
  tangaroa: {
    four: [
      `${writes('C1', 'X=1')}; S1 becomes Byzantine and stays silent; ${writes('C2', 'X=2')}; ${stores('S2 S3 S4', 'X=2')}`,
    ],
    seven: [`crash S6; crash S7; ${writes('C1', 'X=1')}; crash S5; ${stalls('C1', 'X=2')}`],
  },
  leaderless: {
    four: [
      'play 240ms; ? decided of S2 is —; play 60ms; ! decided of S2 is —; sent 72',
      'S1 becomes Byzantine and stays silent; play 1000ms; ! decided of S2 is —; ? ballot of S2 is 0',
    ],
    seven: ['play 300ms; ? decided of S2 is —; play 60ms; ! decided of S2 is —; sent 378'],
  },
  'byzantine-paxos': {
    four: [`S1 becomes Byzantine and stays silent; play 3000ms; ! decided of S2 is —; ? ballot of S2 is 1`],
    seven: [
      `S1 becomes Byzantine and stays silent; S2 becomes Byzantine and stays silent; play 3000ms; ! decided of S3 is —; ? ballot of S3 is 2`,
    ],
  },
  nakamoto: {
    four: [
      `hold timers; settle; partition M1 M2 | M3 M4; M1 finds a block; settle; ? payee at M1 M2 is Bob; M3 finds a block; settle;
       M3 finds a block; settle; heal; M3 finds a block; settle; ? finder of block 1 at M1 M2 M3 M4 is M3`,
    ],
    'double-spend': [
      'hold timers; settle; M1 finds a block; settle; M4 finds a block; settle; ? payee at M1 is Bob; ? height of M1 is 1; ! payee at M4 is Bob',
      'play 20000ms; violates PREFIX',
    ],
  },
  tickets: {
    two: [
      'Ana asks M1 for 12; settle; ? reply to Ana is 12 is Ana’s; Ben asks M2 for 12; settle; ? reply to Ben is 12 is Ana’s',
    ],
    three: [
      `crash M2; ${writes('Ana', '12')}; crash M3; ${stalls('Ben', '12')}`,
      `crash M3; ${writes('Ana', '12')}`,
    ],
  },
  consensus: {
    five: ['? P1 proposed 10; ? P2 proposed 0; ? P4 proposed 5; ? P3 P5 proposed nothing'],
    same: ['? every correct process proposed 5'],
    disagree: [
      '? P1 is down; ? P1 P2 decided 10; ? P3 received nothing from P1; ? P3 P4 P5 decided nothing; P3 decides 5; violates AGREE',
    ],
    'one-round': ['? P1 is down; next round; ? P2 decided 10; ? P3 decided 5; violates AGREE'],
    flood: ['? P1 is down; next round; ? P2 P3 decided nothing; next round; ? P2 P3 decided 10'],
    chain: [
      '? P1 is down; ? P2 is down; next round; ? P3 P4 decided nothing; next round; ? P3 P4 decided 10',
    ],
    late: ['play 2000ms; ? crashes were 0; ? P1 decided 10; ? P2 P3 decided 5; violates AGREE'],
  },
  leader: {
    three: [
      'run until P1 decided; ? P2 P3 decided nothing; crash P1; play 2000ms; ? every correct process decided',
    ],
  },
  'ben-or': {
    post: ['? configuration is bivalent'],
    coin: ['crash P1; play 5000ms; ? every correct process decided'],
  },
  detector: {
    one: [
      'play 100ms; ? beats of P is 11; ? mistakes of W1 is 0; crash P; play 100ms; ? suspects of W1 is yes',
    ],
    three: ['play 1000ms; ? P is up; ! mistakes of W1 is 0'],
  },
  groups: {
    five: [
      'P1 multicasts m; settle; crash P5; wait 1s; ? view of P1 P2 P3 P4 is 2; crash P4; wait 1s; ? view of P1 P2 P3 is 3',
    ],
  },
  register: {
    three: ['settle; ? C1 has written 7; submit X? to C2; crash S1; wait 500ms; ? C2 has read 7'],
    five: [
      '? C1 is waiting; ? C2 is waiting; settle; ? C1 has written 7; ? C2 has written 8',
      'with o=reads:1; crash S5; wait 1s; ? C1 is waiting',
    ],
  },
  'two-phases': {
    three: ['? C1 is waiting; run until locked of S1 is C1; crash C1; wait 1s; ? locked of S1 is C1'],
    five: [
      'crash S5; wait 1s; ? C1 has written 7; crash S4; crash S3; submit X? to C2; wait 1s; ? C2 has read 7',
      'crash S4; crash S5; wait 1s; ! C1 has written 7',
    ],
  },
  broadcast: {
    four: ['drop all; wait 500ms; ? acked of N1 is N2 N3 N4'],
    two: ['submit meet to N1; settle; ? acked of N1 is N2'],
  },
  'two-phase-commit': {
    three: ['sent 0; play 1000ms; ? P1 P2 P3 committed', 'P2 votes no; play 1000ms; ? P1 P2 P3 aborted'],
    'no-vote': ['play 1000ms; ? P2 voted no; ? C P1 P2 P3 aborted'],
    'coordinator-dies': [
      '? P1 P2 P3 voted yes; ? C is down; play 5000ms; ? P1 P2 P3 are in doubt; restart C; play 1000ms; ? P1 P2 P3 committed',
    ],
    'told-one': [
      '? C is down; ? P1 committed; ? P2 P3 are in doubt; play 1000ms; ? P2 timed out; ? P3 timed out; ? P2 P3 committed',
    ],
    bare: ['wait 1s; sent 0; submit begin to C; play 1000ms; ? P1 P2 P3 committed; sent 9'],
  },
  shuttle: {
    history: [
      '? GPC4 is voted out; ? the split is 3-1; play 10000ms; ? the split is 1-1-1-1; violates HEALTHY SAME-INPUT SAME-STATE',
    ],
    agreed: ['play 10000ms; ? the split is 4; ? nobody is voted out'],
    launch: [
      '? samples taken are 0; release timers; play 10000ms; ? the split is 4',
      'switch off RM-INPUTS; release timers; play 10000ms; ? the split is 1-1-1-1; violates HEALTHY SAME-INPUT SAME-STATE',
    ],
    sound: ['play 10000ms; ? the split is 4; ? nobody is voted out'],
    tie: ['? the split is 2-2; violates SAME-STATE'],
    three: ['play 10000ms; ? the split is 3; ? nobody is voted out'],
  },
  generals: {
    four: [
      'play 1000ms; ? L1 received ATTACK from C about C; ? L1 received EAT from L2 about C; ? L1 received NAP from L3 about C; ? the loyal agree',
    ],
    lieutenant: ['play 1000ms; ? the order is ATTACK; ? votes of L1 are ATTACK ATTACK EAT; ? the loyal obey'],
    s1: ['play 1000ms; ? L2 is a traitor; ? votes of L1 are ATTACK RETREAT; violates IC2'],
    s2: ['play 1000ms; ? C is a traitor; ? votes of L1 are ATTACK RETREAT; ? votes of L2 are ATTACK RETREAT'],
    s3: ['play 1000ms; ? L1 is a traitor; ? the order is RETREAT; ? votes of L2 are ATTACK RETREAT'],
    silence: ['play 1000ms; ? L3 received nothing from C about C; ? the loyal agree'],
    seven: [
      'play 1000ms; ? C is a traitor; ? L6 is a traitor; ? the loyal agree; ? round 3 took 120 messages; sent 156',
    ],
    rounds: ['play 1000ms; ? L1 L2 decide ATTACK; ? L3 L4 L5 decide RETREAT; violates IC1'],
    six: ['play 1000ms; ? L4 is a traitor; ? L5 is a traitor; violates IC2'],
    hurts: ['play 1000ms; violates IC2', 'with o=m:1; play 1000ms; ? the loyal obey'],
    ten: [
      'L9 becomes correct; play 1000ms; sent 585',
      'play 1000ms; ? the loyal obey',
      'with o=m:3; L9 becomes correct; L7 turns traitor and flips; L6 turns traitor and flips; play 1000ms; ? the loyal obey; sent 3609',
    ],
    loyal: [all('C L1 L2 L3', (node) => `no strategy of ${node} violates anything`)],
    'play-four': ['? L3 is a traitor; ? no strategy of L3 violates anything'],
    'play-three': ['? L2 is a traitor; ? some strategy of L2 violates IC2'],
  },
  signed: {
    three: [
      'play 1000ms; ? round 2 took 2 messages; sent 4; ? L1 can prove that C lies; ? L2 can prove that C lies; ? the loyal agree',
    ],
    forger: ['play 1000ms; ? L1 discarded a message from L2; ? the loyal obey'],
    late: [
      'play 1000ms; ? L2 holds ATTACK RETREAT; ? L3 holds ATTACK; violates IC1 SM-SAME',
      'with o=m:2; play 1000ms; ? the loyal agree',
    ],
    enough: [
      'run until the round is 3; ? L3 holds ATTACK; play 1000ms; ? L3 holds ATTACK RETREAT; ? the loyal agree',
    ],
    deadline: [
      '? the round is 2; finish; ? L1 discarded a message from C; ? the loyal agree',
      'switch off SSW-DEADLINE; finish; ? the loyal disagree; violates IC1 SM-SAME',
    ],
    seven: [
      `${all('C L5 L6', (node) => `${node} is a traitor`)}; run until the round is 4; ? L1 has not decided; finish; ? the loyal agree`,
    ],
    loyal: [all('C L1 L2 L3', (node) => `no strategy of ${node} violates anything`)],
    play: ['? some strategy of C L1 violates IC1'],
  },
};
