/** What ordinary clicks in lessons and labs are said to change. */
import { describe, expect, it } from 'vitest';
import { falseClaims } from '../../../tools/testing/claims/verify.ts';
import { bundledLesson } from '../../../tools/testing/what-ifs.ts';
import { readActions } from '../../course/lesson/language/claim-expression.ts';
import { type Action, linksBetween } from '../../engine/action.ts';
import { act, advance, forkRun, latest, type Run, tick, type Workload } from '../../simulator/drivers/run.ts';
import { nodeOf } from '../../engine/world.ts';
import { allProtocols } from '../../protocols/index.ts';
import { endOf } from '../../simulator/timeline/messages.ts';
import { workloadOf } from '../lab/workload.ts';
import { createLessonPlayer } from '../player/lesson-player.ts';
import { openScenario } from '../player/scenario.ts';
import { answerTo, questionsAbout } from './answers/questions.ts';
import type { Explanation } from './explanation.ts';
import { explainOutcome } from './outcomes/outcome.ts';

const protocols = await allProtocols();

const wordsOf = ({ headline, reasons }: Explanation) => `${headline}. ${reasons.join(' ')}`;

function after(from: Run, actions: readonly Action[], workload?: Workload, topic?: readonly string[]) {
  const run = forkRun(from, latest(from).index, 1);
  const start = latest(run).index;
  const cause = actions.map((action) => act(run, action)).at(-1)!;
  if (cause.world.held) act(run, { kind: 'hold', held: false });
  const query = {
    run,
    start,
    cause,
    from: latest(run).index,
    workload,
    topic,
    hidden: run.protocol.viewModel.hidden,
  };
  const found = explainOutcome(query);
  expect(falseClaims(found, query)).toEqual([]);
  return found;
}

/** The run at the end of each stop of a step. */
function stopsOf(place: string): readonly Run[] {
  const [id, step] = place.split('/');
  const lesson = bundledLesson(id!);
  const lessonPlayer = createLessonPlayer(
    lesson,
    protocols[lesson.protocol]!,
    lesson.beside && { protocol: protocols[lesson.beside.protocol]! },
  );
  const { player, playback } = lessonPlayer;
  const runs = playback.stops.flatMap((stop, i) => {
    if (step !== undefined && lesson.steps[stop.step]!.id !== step) return [];
    lessonPlayer.go(i);
    return forkRun({ protocol: player.protocol, branch: playback.branch }, stop.to, 1);
  });
  player.close();
  expect(runs.length).toBeGreaterThan(0);
  return runs;
}

function lab(id: string, scenario = protocols[id]!.scenarios[0]!.id) {
  const protocol = protocols[id]!;
  const { run } = openScenario(
    protocol,
    protocol.scenarios.find((one) => one.id === scenario)!,
  );
  return { run, workload: workloadOf(protocol) };
}

/** Runs a lab until a message of this type is in flight, and drops those to these nodes. */
function dropping(id: string, type: string, to?: readonly string[]) {
  const { run, workload } = lab(id);
  const inFlight = () =>
    latest(run).world.inFlight.filter((one) => one.body.type === type && one.from !== one.to);
  while (inFlight().length === 0) tick(run, Infinity, workload);
  const dropped = to ? inFlight().filter((one) => to.includes(one.to)) : inFlight().slice(0, 1);
  return after(
    run,
    dropped.map(({ id: message }) => ({ kind: 'drop', message })),
    workload,
  );
}

const crash = (node: string): Action => ({ kind: 'crash', node });

describe('what happens in both futures is no effect', () => {
  it.each([300, 900, 2500])('when a follower crashes %i ms into the lab', (time) => {
    const { run, workload } = lab('raft');
    advance(run, time, Infinity, workload);
    expect(wordsOf(after(run, [crash('S3')], workload))).toMatch(
      /^(S4 carries|The others carry) on without S3\. S4 needs 3 of the 5 .*\. S3 misses/,
    );
  });

  it('when a watcher crashes', () => {
    for (const run of stopsOf('dead-or-slow/longer'))
      expect(wordsOf(after(run, [crash('W1')]))).not.toMatch(/W2 (suspects|trusts)/);
  });

  it('when a server is paused after it has voted', () => {
    const found = after(stopsOf('raft-one-leader/majority')[0]!, [{ kind: 'pause', node: 'S2' }]);
    expect(wordsOf(found)).toMatch(/^S3 is elected, with or without S2’s pause\. S2 had already sent its/);
    expect(found.subject.messages.find(({ message }) => message.from === 'S2')?.label).toBe('sent earlier');
  });

  it('when the cluster was stuck already', () => {
    const { run } = lab('raft');
    for (const node of ['S1', 'S2', 'S3']) act(run, crash(node));
    advance(run, 1000);
    expect(after(run, [crash('S4')]).headline).toBe('Nobody can be elected, with or without S4’s crash');
  });
});

it('says who is elected when a crash changes the elections to come', () => {
  // S1 is down, and only S2 has b. Without another crash, S4 would win term 3 and S2 term 4.
  const run = stopsOf('raft-figure-8/two').at(-1)!;
  const outcomes = ['S2', 'S3', 'S4', 'S5'].map((node) => after(run, [crash(node)]));
  const winners = ['S4', 'S2', 'S2', 'S2'];
  expect(outcomes.map(({ headline }) => headline)).toEqual([
    'S4 is elected',
    ...Array<string>(3).fill('S2 is elected, and b is carried over'),
  ]);
  for (const [i, { subject, outcome, reasons }] of outcomes.entries()) {
    const { protocol, branch } = outcome.forecast.run;
    const { world } = branch.moments[subject.at]!;
    expect(protocol.facts.node(nodeOf(world, winners[i]!), world).leads).toBe(true);
    expect(reasons.join(' ')).not.toMatch(/does not send|Without/);
  }
  expect(wordsOf(outcomes[1]!)).toMatch(
    /^S2 is elected, and b is carried over\. S4 is rejected: S2’s log is more up to date\. S2 wins term 4 with/,
  );
});

it('says that a crash stops the repair of a log', () => {
  const repairing = stopsOf('raft-log-repair').filter(
    (run) => after(run, [crash('S3')]).headline === 'The log of S3 is not repaired',
  );
  expect(repairing.length).toBeGreaterThan(2);
  expect(wordsOf(after(repairing[0]!, [crash('S3')]))).toMatch(
    /S3 is down, so it does not get S1’s .*\. Otherwise, S3 would replace .* with/,
  );
});

it('blames the returning follower’s term for the fall of a healthy leader', () => {
  const { run, workload } = lab('raft');
  advance(run, 600, Infinity, workload);
  act(run, { kind: 'cut', links: linksBetween(['S2'], ['S1', 'S3', 'S4', 'S5', 'C1']) });
  advance(run, 2000, Infinity, workload);
  expect(wordsOf(after(run, [{ kind: 'heal' }], workload))).toMatch(
    /^S2’s higher term makes S4 step down\. S2 has raised its term to \d+ by timing out/,
  );
});

it('says that another value is chosen', () => {
  const { run, workload } = lab('paxos');
  advance(run, 20, Infinity, workload);
  expect(after(run, [crash('P1')], workload).headline).toBe('dog is chosen instead of cat');
});

it('promises that a choice stands only while the protocol is whole', () => {
  const finals = stopsOf('paxos-four-phases').map((run) => ({
    isWeakened: latest(run).world.off.length > 0,
    isPromised:
      latest(run).world.nodes.some(({ id, up }) => id === 'P2' && up) &&
      wordsOf(after(run, [crash('P2')])).includes('can change that'),
  }));
  expect(finals).toContainEqual({ isWeakened: false, isPromised: true });
  expect(finals).not.toContainEqual({ isWeakened: true, isPromised: true });
});

describe('a dropped message', () => {
  it('is drawn with the retry that replaces it', () => {
    const found = dropping('paxos', 'Accept', ['A2', 'A3']);
    expect(wordsOf(found)).toMatch(
      /^P1 sends the lost Accept again\. P1’s retransmit timer expires.*cat is chosen, but \d+ ms later/,
    );
    expect(
      found.subject.messages
        .map(({ message, ended, label }) => `${message.to} ${endOf(ended!)}: ${label}`)
        .sort(),
    ).toEqual(['A2 delivered: sent again', 'A2 lost: lost', 'A3 delivered: sent again', 'A3 lost: lost']);
    expect(found.rule?.id).toBe('PR.6');
  });

  it.each([
    [
      'paxos',
      'Prepare',
      /^P1 has a quorum without that message\. P1 needs 2 of the 3 acceptors, and A1 and A2 answer/,
    ],
    ['raft', 'ClientRequest', /^C1 sends the lost ClientRequest again\. C1’s retry timer expires/],
    ['raft', 'AppendEntries', /^A later heartbeat from S4 makes up for the loss/],
    [
      'raft',
      'AppendEntriesReply',
      /^S4 has a quorum without that message\. S4 needs 3 of the 5 servers, itself included, and it hears from S\d and S\d\./,
    ],
    ['vr', 'Prepare', /^S1’s NewState makes up for the loss.*X=1 is committed all the same/],
    ['pbft', 'Commit', /has a quorum without that message.*needs 3 of the 4 replicas/],
    ['two-phase-commit', 'Yes', /decide abort instead of commit\. P2’s Yes does not reach C\. C times out/],
    ['generals', 'Order', /with or without the loss\. A missing message counts as RETREAT/],
  ])('in %s, %s', (id, type, words) => {
    const found = dropping(id, type);
    expect(wordsOf(found)).toMatch(words);
    expect(found.subject.messages.filter(({ label }) => label === 'lost')).toHaveLength(1);
  });
});

describe('“Why?”', () => {
  const ask = (run: Run, question: string) => answerTo(run, latest(run).index, question);
  const idsAbout = (run: Run, node: string) =>
    questionsAbout(run, latest(run).index, node).map(({ id }) => id);

  it('never suggests in the lesson on Figure 8 that a majority of copies is enough', () => {
    const answers = stopsOf('raft-figure-8')
      .flatMap((run) => ask(run, 'entry.2.S2') ?? [])
      .filter(({ headline }) => headline.includes('not committed'));
    expect(answers.length).toBeGreaterThan(3);
    for (const answer of answers)
      expect(wordsOf(answer)).toMatch(
        /later leader (makes are not enough|may not commit it by counting)|Another entry/,
      );
  });

  it('does not call the entry overwritten that has displaced another', () => {
    for (const run of stopsOf('pbft-three-phases/third'))
      expect(ask(run, 'entry.1.S1')?.reasons.join(' ') ?? '').not.toMatch(
        /S1[^.]* overwritten it|has been overwritten/,
      );
  });

  it('shows an election at its own moment', () => {
    const run = stopsOf('five-servers/two').at(-1)!;
    const leader = latest(run).world.nodes.find(
      (node) => run.protocol.facts.node(node, latest(run).world).leads,
    )!.id;
    const { at, messages } = ask(run, `role.${leader}`)!.subject;
    expect(at).toBeLessThan(latest(run).index);
    expect(messages.at(-1)!.ended!.index).toBe(at);
  });

  it('is not offered about a last step, although its links still open', () => {
    const { run, workload } = lab('raft');
    advance(run, 600, Infinity, workload);
    act(run, crash('S4'));
    expect(idsAbout(run, 'S4')).toEqual([]);
    expect(ask(run, 'step.S4')?.headline).toBe('Why did S4 take its last step?');
  });

  it('tells what a blocked participant waits for', () => {
    const { run } = lab('two-phase-commit', 'coordinator-dies');
    advance(run, 2000);
    expect(idsAbout(run, 'P1')[0]).toBe('waiting.P1');
    expect(wordsOf(ask(run, 'waiting.P1')!)).toMatch(
      /waits for the outcome.*C is down\. A participant that has voted yes may not decide alone/,
    );
  });
});

describe('an effect is not hidden', () => {
  it('when a paused node loses a message', () => {
    const { run } = lab('vr');
    advance(run, 10);
    act(run, { kind: 'pause', node: 'S2' });
    advance(run, 200);
    const { id } = latest(run).world.inFlight.find(({ to }) => to === 'S2')!;
    expect(wordsOf(after(run, [{ kind: 'drop', message: id }]))).toMatch(
      /^The loss affects no result\. S2 is paused, so it would not have read/,
    );
  });

  it('when the only client resumes its requests', () => {
    const { run, workload } = lab('raft');
    advance(run, 600, Infinity, workload);
    while (run.protocol.waiting!(latest(run).world).length > 0) tick(run);
    act(run, { kind: 'pause', node: 'C1' });
    advance(run, 1200, Infinity, workload);
    expect(wordsOf(after(run, [{ kind: 'resume', node: 'C1' }], workload))).toMatch(
      /^X=\d+ is committed\. C1 is back/,
    );
  });

  it('when it averts a violation', () => {
    const [run] = stopsOf('two-phase-commit-blocks/gone');
    const sides = [{ run: run!, since: 0 }];
    const script = readActions(
      'reset then switch off TSW-WAIT then begin then collect votes then crash C after reaching P3 then settle',
      sides,
    );
    if (script.ok) script.play(sides);
    expect(after(run!, [{ kind: 'restart', node: 'C' }]).safety?.says).toBe(
      'Agreement would be violated without C’s restart.',
    );
  });
});

it('tells a client’s retry from the entry that it repeats', () => {
  const said = stopsOf('raft-clients').flatMap((run) =>
    latest(run).world.nodes.find(({ id }) => id === 'C1')!.up ? after(run, [crash('C1')]).headline : [],
  );
  expect(said).toContain('A second copy of pay is not committed');
});

it('tells a suspicion that lasts from one that ends', () => {
  const [run] = stopsOf('dead-or-slow/longer');
  expect(after(run!, [crash('P')]).headline).toBe('W1 and W2 suspect P for good');
});

describe('the deciding fact of the run is told', () => {
  const isolate = (run: Run, node: string): Action => ({
    kind: 'cut',
    links: linksBetween(
      [node],
      latest(run).world.setup.cluster.ids.filter((id) => id !== node),
    ),
  });

  it.each([
    [
      'the proposer whose value wins',
      'paxos-duel/three',
      () => crash('A2'),
      /dog is chosen, with or without A2’s crash\. P2 needs 2 of the 3 acceptors/,
    ],

    [
      'the view that is passed over',
      'pbft-new-view/proof',
      () => crash('S3'),
      /View 2 is passed over, because it is S3’s turn and S3 is down/,
    ],
    [
      'the correct replicas that are left',
      'pbft-overlap/can',
      () => crash('S3'),
      /S1 is Byzantine, which leaves only S2 and S4 to rely on/,
    ],
    [
      'the view change of a lone backup',
      'vr-primary/client-table',
      (run: Run) => isolate(run, 'S2'),
      /S2 starts a view change, but cannot reach a quorum for it/,
    ],
    [
      'the quorum that a restart brings back',
      'five-servers/bear',
      () => ({ kind: 'restart', node: 'S5' }) as const,
      /With S5 back, S2 reaches a quorum again: itself, S1 and S5/,
    ],
    [
      'the machine that is asked in vain',
      'two-machines/talk',
      () => crash('M1'),
      /Ana would first ask M1\. But M1 is down/,
    ],
  ])('%s', (_, place, action, words) => {
    const said = stopsOf(place).flatMap((run) => {
      const move = action(run);
      const isPossible =
        !('node' in move) || nodeOf(latest(run).world, move.node).up === (move.kind === 'crash');
      return isPossible ? wordsOf(after(run, [move])) : [];
    });
    expect(said.join('\n')).toMatch(words);
  });
});

it('labels the node that misses an entry, at a moment at which the others have it', () => {
  const run = stopsOf('raft-best-leader/empty')[0]!;
  const { subject, outcome } = after(run, [crash('S4')]);
  expect(subject.nodes).toEqual([{ node: 'S4', label: 'misses entry 4 (e)' }]);
  const { nodes } = outcome.forecast.run.branch.moments[subject.at]!.world;
  expect(nodes.slice(0, 5).map((node) => run.protocol.facts.log(node)!.last)).toEqual([4, 4, 4, 3, 4]);
});

it('gives no reason for a rule that has been switched off since', () => {
  const run = stopsOf('quorums-reading/version').at(-1)!;
  const ask = () => answerTo(run, latest(run).index, 'vote.S1')!.reasons.join(' ');
  expect(ask()).toContain('The newer timestamp always wins');
  act(run, { kind: 'switch', rule: 'RSW-NEWER', on: false });
  expect(ask()).not.toContain('always wins');
});

it('says why the watcher that a stop is about does not suspect', () => {
  const [run] = stopsOf('dead-or-slow/signs');
  const silent = forkRun(run!, latest(run!).index, 1);
  if (nodeOf(latest(silent).world, 'P').up) act(silent, crash('P'));
  expect(wordsOf(after(silent, [{ kind: 'pause', node: 'W2' }], undefined, ['W2']))).toMatch(
    /^W2 does not suspect P\. W2 is paused, so (its timer stands still|it does not get P’s next heartbeat)/,
  );
});

it('does not say that one replica’s view deposes a PBFT primary', () => {
  const found = wordsOf(after(stopsOf('pbft-new-view/gaps')[0]!, [{ kind: 'restart', node: 'S1' }]));
  expect(found).toContain('S1 follows S2 and S3');
});
