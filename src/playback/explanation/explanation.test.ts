import { describe, expect, it } from 'vitest';
import { bundledLesson } from '../../../tools/testing/what-ifs.ts';
import { act, advance, forkRun, latest, type Run } from '../../simulator/drivers/run.ts';
import { teachingOf } from '../../engine/teaching.ts';
import { workloadOf } from '../lab/workload.ts';
import { openScenario } from '../player/scenario.ts';
import { allProtocols } from '../../protocols/index.ts';
import { endOf } from '../../simulator/timeline/messages.ts';
import { falseClaims } from '../../../tools/testing/claims/verify.ts';
import { contextAt } from './claims/claim.ts';
import { kept } from './claims/safety.ts';
import type { Explanation } from './explanation.ts';
import { answerTo, questionsAbout } from './answers/questions.ts';
import { isOvertaken, lastAction, outcomeAt } from './situation.ts';

const protocols = await allProtocols();

/** `where` is a protocol, optionally with the scenario whose script comes first. */
function played(where: string, script: string): Run {
  const [id, name] = where.split('/');
  const protocol = protocols[id!]!;
  const own = protocol.scenarios.find((one) => one.id === name);
  return openScenario(protocol, {
    ...(own ?? protocol.scenarios[0]!),
    script: [...(own?.script ?? []), ...script.split('; ').filter(Boolean)],
  }).run;
}

function outcomeOf(run: Run, start = 0) {
  const { index } = latest(run);
  const found = outcomeAt({ run, index, start });
  const cause = lastAction(run.branch, start, index);
  expect(falseClaims(found, { run, start, cause, from: cause?.index ?? index })).toEqual([]);
  return found;
}
const wordsOf = ({ headline, reasons, safety, advice }: Explanation) =>
  [`${headline}.`, ...reasons, safety?.says, advice].join(' ');
const arrowsOf = ({ subject }: Explanation) =>
  subject.messages
    .map(({ message, ended }) => `${message.from}>${message.to} ${ended ? endOf(ended) : 'in flight'}`)
    .sort();

describe('an outcome', () => {
  it.each([
    [
      'raft',
      'elect S1; crash S2',
      'unchanged',
      /^S1 carries on without S2\. S1 needs 3 of the 5 servers, and still reaches itself, S3, S4 and S5\.\s*$/,
    ],
    [
      'raft',
      'elect S1; crash S1',
      'recovers',
      /^(S\d) takes over from S1\. S1 is down, so \1 stops hearing from it.*\1 wins term/,
    ],
    ['raft', 'elect S1; partition S1 S2 | S3 S4 S5 C1', 'recovers', /S1 still believes that it leads/],
    ['tickets', 'crash M1; crash Ana; crash Ben', 'unchanged', /^No client is left/],
    [
      'raft/three',
      'elect S1; submit X=1 to S1; cut S1 -> S3; cut S2 -> S3',
      'open',
      /^One leader after another is deposed. S3 keeps timing out without winning/,
    ],
    [
      'raft',
      'elect S1; partition S1 | S2 S3 S4 S5 C1; elect S2; settle; crash S3',
      'unchanged',
      /^S2 carries on without S3\..*reaches itself, S4 and S5\./,
    ],
    [
      'groups',
      'wait 10ms; crash P1',
      'recovers',
      /^View 2 is installed with P2, P3, P4 and P5\..*exclude a process whose heartbeats stop/,
    ],
    ['detector/three', 'crash P', 'recovers', /^W1, W2 and W3 suspect P/],
    ['vr/five', 'settle; crash S2; crash S1', 'recovers', /S3 takes over/],
    ['pbft', 'submit X=1 to C1; crash S1', 'recovers', /S1 is down, so a request waits too long/],
    [
      'pbft',
      'crash S1',
      'recovers',
      /^S2 would take over at the next request.*S1 is down, so a request waits/,
    ],
    [
      'raft',
      'elect S1; partition S1 | S2 S3 S4 S5 C1; elect S2; settle; crash S3; crash S4',
      'stuck',
      /S1 still believes that it leads, because it has not heard of S2’s term 2/,
    ],
    [
      'tickets/three',
      'crash M1; crash M2; crash Ben',
      'stuck',
      /^Ana’s next request would not complete.*but M1 is down/,
    ],
    ['two-phase-commit', 'crash P1', 'recovers', /decide abort.*A commit needs every vote/],
    ['generals/loyal', 'crash L2', 'unchanged', /L1 and L3 decide ATTACK/],
    [
      'generals/lieutenant',
      'crash L2',
      'violated',
      /IC2.*The cause is the traitor L3 and the crash of L2.*4 generals tolerate 1/,
    ],
    [
      'two-phase-commit',
      'switch off TSW-MAJORITY; crash P1',
      'violated',
      /a weakened protocol: The coordinator commits when a majority has voted yes/,
    ],
    ['consensus', 'crash P1', 'open', /^P2, P3, P4 and P5 have not decided yet/],
  ])('in %s after “%s” is %s', (where, script, kind, words) => {
    const found = outcomeOf(played(where, script));
    expect(wordsOf(found)).toMatch(words);
    expect(found.kind).toBe(kind);
  });

  it('does not call a run stuck that is only unlucky', () => {
    const run = played('raft', '');
    act(run, { kind: 'network', loss: 0.97 });
    expect(outcomeOf(run)).toMatchObject({
      kind: 'open',
      headline: 'No result so far',
      offer: { label: 'Make the network reliable' },
    });
  });

  it('admits that committed data is gone when every replica has lost its memory', () => {
    const run = played('vr/three', 'settle; crash S1; crash S2; crash S3');
    expect(outcomeOf(run).reasons).toEqual([
      'S3 loses the last copy of X=1, which is committed at op-number 1.',
      'More replicas have crashed at once than the protocol tolerates, and a crash erases what is only in memory.',
    ]);
    const unchecked = { ...run.protocol, properties: {} };
    const { scenarios } = unchecked;
    const three = scenarios.find(({ id }) => id === 'three')!;
    const script = [...(three.script ?? []), 'settle', 'crash S1', 'crash S2', 'crash S3'];
    expect(outcomeOf(openScenario(unchecked, { ...three, script }).run).safety).toEqual({
      holds: false,
      says: 'X=1 was committed, but no replica holds it at that position any more.',
    });
  });

  it('names the disk that lost an acknowledged entry', () => {
    const run = played('raft/three', 'elect S1; settle; crash S3');
    act(run, { kind: 'disk', node: 'S2', syncs: false });
    act(run, { kind: 'command', node: 'S1', command: 'X=1' });
    advance(run, Infinity, 20);
    for (const node of ['S1', 'S2']) act(run, { kind: 'crash', node });
    for (const node of ['S2', 'S3']) act(run, { kind: 'restart', node });
    expect(wordsOf(outcomeOf(run))).toMatch(/is violated.*The cause is the missing fsync at S2/);
  });

  it.each([
    'generals',
    'signed',
    'paxos',
    'two-phase-commit',
    'leader',
    'ben-or',
    'broadcast',
    'leaderless',
    'shuttle',
  ])('offers to run %s again with a fault that came too late', (id) => {
    const protocol = protocols[id]!;
    const { run, start } = openScenario(protocol, protocol.scenarios[0]!);
    advance(run, Infinity, 2000, workloadOf(protocol));
    const { action } = act(run, { kind: 'crash', node: latest(run).world.nodes[1]!.id });
    const { offer } = outcomeOf(run, start);
    expect(offer).toMatchObject({ label: 'Run again with this fault', actions: [action] });
    const again = forkRun(run, offer!.from!, 1);
    act(again, action!);
    expect(outcomeOf(again).headline).not.toContain('too late');
  });

  it('repeats all late faults that are still in effect', () => {
    const run = played('two-phase-commit', '');
    advance(run, Infinity);
    for (const node of ['P1', 'P2', 'P3']) act(run, { kind: 'crash', node });
    act(run, { kind: 'restart', node: 'P2' });
    expect(outcomeOf(run).offer).toMatchObject({
      label: 'Run again with the remaining faults',
      actions: [{ node: 'P1' }, { node: 'P3' }],
    });
  });

  it('reports a violation without naming a property that the lesson has not introduced', () => {
    const run = played('generals/lieutenant', 'crash L2');
    const hidden = Object.keys(run.protocol.properties);
    expect(outcomeAt({ run, index: latest(run).index, start: 0, hidden }).headline).toBe(
      'Safety is violated',
    );
  });

  it('knows that a value is chosen although no learner does', () => {
    const run = played('paxos', 'crash L1');
    advance(run, Infinity, 200, workloadOf(run.protocol));
    for (const node of ['A1', 'A2']) act(run, { kind: 'crash', node });
    expect(wordsOf(outcomeOf(run))).toMatch(/too late.*cat had already been chosen\. No crash/);
  });

  it('leaves out the same general after the commander has crashed', () => {
    const found = outcomeOf(played('generals/loyal', 'leave out L3; crash C'));
    expect(wordsOf(found)).toMatch(/^L1 and L2 decide RETREAT instead of ATTACK.*No property is violated/);
  });

  it('is the same before and after the run has played', () => {
    const run = played('raft', 'elect S1; crash S1');
    const later = forkRun(run, latest(run).index, 1);
    advance(later, Infinity, 500);
    expect(wordsOf(outcomeOf(later))).toBe(wordsOf(outcomeOf(run)));
  });
});

describe('a stall', () => {
  it.each([
    [
      'raft',
      'crash S3; crash S4; crash S5',
      /^Nobody can be elected\. S3, S4 and S5 are down\. S\d needs votes from 3 of the 5/,
      'Restart S5',
    ],
    ['raft', 'crash S2; crash S3; crash S4; crash S5', /it is alone/, 'Restart S2 and S5'],
    [
      'raft',
      'elect S1; crash S3; crash S4; pause S5',
      /^Nothing new can be committed.*S5 is paused/,
      'Resume S5',
    ],
    [
      'raft',
      'hold timers; submit X=1 to C1',
      /^C1’s request cannot complete\. .*while the timers are paused/,
      'Let the timers run',
    ],
    ['pbft', 'partition S1 S2 | S3 S4', /S1 needs 3 of the 4 replicas/, 'Heal the network'],
    ['pbft', 'crash S2; S3 becomes Byzantine and stays silent', /S2 is down, and S3 is silent/, 'Restart S2'],
    [
      'vr',
      'crash S2; crash S3',
      /Undoing the faults does not help: S2 and S3 have lost their state/,
      undefined,
    ],
    [
      'vr',
      'crash S2; crash S3; restart S2; restart S3',
      /S2 and S3 are still recovering.*Undoing the faults does not help/,
      undefined,
    ],
    [
      'vr',
      'partition C1 | S1 S2 S3; submit X=1 to C1',
      /S1, S2 and S3 are still a quorum, but C1 is cut off/,
      'Heal the network',
    ],
    ['paxos', 'crash A1; crash A2', /P1 needs promises from 2 of the 3 acceptors/, 'Restart A2'],
    ['paxos', 'crash P1; crash P2', /P1 and P2 are down, so nobody is left/, 'Restart P2'],
    ['two-phase-commit/coordinator-dies', '', /C is down.*may not decide alone/, 'Restart C'],
    ['register/three', 'crash S1; crash S2', /C1 needs 2 of the 3 replicas/, 'Restart S2'],
    ['two-phases/three', 'crash S1; crash S2', /C1 needs 2 of the 3 replicas/, 'Restart S2'],
    ['leaderless', 'crash S1; crash S2', /needs 3 of the 4/, 'Restart S2'],
    ['byzantine-paxos', 'crash S1; crash S2', /needs 3 of the 4/, 'Restart S2'],
    ['groups', 'crash P1; crash P2; crash P3', /needs 3 of the 5 members/, 'Restart P3'],
    [
      'ben-or',
      'crash P1; crash P2',
      /P3 needs 2 of the 3 processes.*does not let P1 and P2 rejoin/,
      undefined,
    ],
  ])('in %s after “%s” has its reason and its repair', (where, script, words, label) => {
    const found = outcomeOf(played(where, script));
    expect(wordsOf(found)).toMatch(words);
    expect([found.kind, found.offer?.label]).toEqual(['stuck', label]);
  });

  it.each([
    [
      'elect S1; crash S1; crash S2',
      /^Nobody can be elected\. S3 waits for answers to its RequestVote, but S1 and S2 are down/,
    ],
    ['elect S1; crash S3; crash S2', /S1 would wait for the others, but S2 and S3 are down/],
  ])('in a protocol that declares neither quorums nor waiting has its reason after “%s”', (script, words) => {
    const { waiting: _, quorum: __, ...raft } = protocols.raft!;
    const own = { ...raft, id: 'own', facts: { ...raft.facts, quorums: () => [] } };
    const { run } = openScenario(own, {
      ...raft.scenarios[0]!,
      nodes: { server: 3 },
      script: script.split('; '),
    });
    expect(wordsOf(outcomeOf(run))).toMatch(words);
    expect(outcomeOf(run).offer?.label).toBe('Restart S2');
  });

  it('shows the one vote, and the three requests that went nowhere', () => {
    const found = outcomeOf(played('raft', 'crash S3; crash S4; crash S5; timeout S1'));
    expect(arrowsOf(found)).toEqual([
      'S1>S3 undeliverable',
      'S1>S4 undeliverable',
      'S1>S5 undeliverable',
      'S2>S1 delivered',
    ]);
  });
});

describe('“Why?”', () => {
  const ask = (run: Run, question: string) => answerTo(run, latest(run).index, question)!;

  it('shows the votes that elected a leader, long afterward', () => {
    const run = played('raft', 'elect S2 with S1 S4');
    advance(run, Infinity, 5000);
    const answer = ask(run, 'role.S2');
    expect(arrowsOf(answer)).toEqual(['S1>S2 delivered', 'S4>S2 delivered']);
    expect(answer.rule?.step).toBe('raft-one-leader/majority');
  });

  it('says that a leader has been replaced without knowing it', () => {
    const run = played('raft', 'elect S1; partition S1 | S2 S3 S4 S5 C1; elect S2');
    expect(wordsOf(ask(run, 'role.S1'))).toMatch(/S2 leads term 2, but S1 has not heard of it/);
  });

  it('shows the earlier request that took a vote', () => {
    const answer = ask(
      played('raft', 'timeout S1; timeout S2; deliver RequestVote S1->S3; deliver RequestVote S2->S3'),
      'refusal.S3',
    );
    expect(wordsOf(answer)).toMatch(/already voted for S1/);
    expect(arrowsOf(answer)).toEqual(['S1>S3 delivered', 'S2>S3 delivered', 'S3>S2 in flight']);
  });

  it('tells an entry on a majority from a committed one', () => {
    const run = played('raft/figure-8', '');
    expect(ask(run, 'entry.1.S1').headline).toMatch(/ is committed$/);
    expect(ask(run, 'entry.2.S1')).toMatchObject({
      headline: expect.stringContaining('on a majority, but not committed') as string,
      rule: { step: 'raft-figure-8/why' },
    });
  });

  it('says why a proposer gave up its own value', () => {
    const run = played('paxos', '');
    advance(run, Infinity, 500, workloadOf(run.protocol));
    const answer = ask(run, 'vote.P2');
    expect(wordsOf(answer)).toMatch(/^Why does P2 propose cat\?.*may already be chosen/);
    expect(answer.subject.messages.map(({ message }) => message.body.type)).toEqual(['Promise', 'Promise']);
  });

  it('shows the orders that a lieutenant counted', () => {
    const run = played('generals/four', '');
    advance(run, Infinity);
    expect(questionsAbout(run, latest(run).index, 'L1')[0]!.asks).toBe('Why did L1 decide RETREAT?');
    expect(wordsOf(ask(run, 'decision.L1'))).toMatch(/No order has a majority/);
    expect(arrowsOf(ask(run, 'decision.L1'))).toEqual([
      'C>L1 delivered',
      'L2>L1 delivered',
      'L3>L1 delivered',
    ]);
  });

  it.each([
    '',
    'role',
    'role.S9',
    'event.0',
    'event.999999',
    'entry.0.S1',
    'entry.7.S1',
    'entry.1.C1',
    'constructor.S1',
  ])('has no answer to “%s”', (question) => {
    expect(ask(played('raft', 'elect S1'), question)).toBeUndefined();
  });
});

// Otherwise an answer would cite whichever rule ran first in the step that commits.
it('knows the commit rule of every protocol that commits entries', () => {
  const committing = Object.values(protocols).filter(({ commitment }) => commitment);
  expect(committing.filter((one) => !teachingOf(one).commitRule).map(({ id }) => id)).toEqual([]);
});

it.each(Object.values(protocols).filter((one) => teachingOf(one).rules))(
  'the guide to $id names rules and steps that exist',
  (protocol) => {
    const { rules = {}, electionRule, commitRule, majorityIsNotEnough } = teachingOf(protocol);
    const known = Object.values(protocol.kinds).flatMap((kind) => Object.keys(kind.rules));
    expect(
      [...Object.keys(rules).flatMap((ids) => ids.split(' ')), electionRule, commitRule].filter(
        (id) => id && !known.includes(id),
      ),
    ).toEqual([]);
    const steps = [...Object.values(rules), ...(majorityIsNotEnough ? [majorityIsNotEnough] : [])].flatMap(
      ([step]) => step || [],
    );
    const taught = [...new Set(steps.map((step) => step.split('/')[0]!))].flatMap((id) =>
      bundledLesson(id).steps.map((step) => `${id}/${step.id}`),
    );
    expect(steps.filter((step) => !taught.includes(step))).toEqual([]);
  },
);

it('finds PBFT’s null request in the logs', () => {
  const run = played(
    'pbft',
    'submit X=1 to C1; submit X=2 to C2; S1 receives REQUEST from C1; drop all PRE-PREPARE; S1 receives REQUEST from C2; ' +
      'every node receives PRE-PREPARE from S1; S3 receives PREPARE from every node; drop all; crash S1; ' +
      'fire view-change of S2; fire view-change of S3; fire view-change of S4; settle',
  );
  expect(kept(contextAt(run), {})?.text).toBe('No committed entry is lost.');
  expect(answerTo(run, latest(run).index, 'entry.1.S2')?.headline).toBe('null is committed');
});

it.each([
  ['settle; elect S2; settle', 'It was committed in its own term, 1.'],
  [
    'drop all; crash S1; restart S1; elect S1; settle; write Y=2 to S1; settle',
    'That count alone would not commit an entry of an earlier term. It was committed together with entry 2, which is of term 2.',
  ],
])('says how an entry of an earlier term was committed: %s', (script, says) => {
  const run = played('raft/three', `elect S1; settle; write X=1 to S1; ${script}`);
  expect(answerTo(run, latest(run).index, 'entry.1.S2')!.reasons).toContain(says);
});

it('does not say that an entry was committed in its own term if a later leader counted its copies', () => {
  const run = played(
    'raft/three',
    'switch off SW-COMMIT-TERM; elect S1; settle; write X=1 to S1; drop all; crash S1; restart S1; elect S1; settle; fire heartbeat of S1; settle',
  );
  const { headline, reasons } = answerTo(run, latest(run).index, 'entry.1.S2')!;
  expect([headline, reasons[1]]).toEqual(['X=1 is committed', expect.stringMatching(/^This run uses/)]);
});

it('says that nobody knows of a commit that came after the leader’s crash', () => {
  const run = played(
    'raft/three',
    'elect S1; settle; write X=1 to S1; crash S1; S2 receives AppendEntries from S1',
  );
  const { index } = latest(run);
  for (const question of ['entry.1.S1', 'entry.1.S2', `event.${index}`])
    expect(answerTo(run, index, question)!.reasons, question).toContain(
      'No node knows at this point that it is committed.',
    );
});

it('knows that a later action of the recorded run overtakes a forecast', () => {
  const run = played('raft', 'elect S1; settle');
  const { index } = act(run, { kind: 'crash', node: 'S1' });
  advance(run, Infinity, 3);
  act(run, { kind: 'restart', node: 'S1' });
  expect([3, 4, 400].map((later) => isOvertaken(run, index, index + later))).toEqual([false, true, true]);
});

it('does not say that a leader counted copies when it believed a rival', () => {
  const run = played(
    'raft/three',
    [
      'switch off SW-VOTE-DISK; elect S3; settle; write a to S3; settle; fire heartbeat of S3; deliver AppendEntries S3->S1',
      'drop all; elect S1 with S3; drop all; crash S3; restart S3; crash S2; restart S2; elect S2 with S3; drop all',
      'fire heartbeat of S1; deliver AppendEntries S1->S2',
    ].join('; '),
  );
  expect(latest(run).broken.map(({ says }) => says)).toContain(
    'S2, leader of term 2, commits entry 1 of term 1 on the word of its rival S1.',
  );
});
