/** The facts of users' protocols: declared, derived from the run, or read from the view model. */
import { describe, expect, it } from 'vitest';
import { listEvents } from '../app/explanation/event-list.ts';
import { answerTo } from '../playback/explanation/answers/questions.ts';
import { openSetup } from '../playback/lab/open-setup.ts';
import { askAbout, NO_REPAIRS } from '../protocols/kit/states/ask.ts';
import { stateModelOf } from '../protocols/kit/states/model.ts';
import type { Script } from '../protocols/kit/states/witness.ts';
import { act, advance, latest, startRun } from '../simulator/drivers/run.ts';
import { setupOf } from '../simulator/drivers/setup.ts';
import { KEY_EVENT_CATEGORIES } from '../engine/key-event.ts';
import { explainedEventAt } from '../simulator/timeline/evidence.ts';
import { keyEventsOf } from '../simulator/timeline/key-events.ts';
import { waitsAt } from '../simulator/timeline/waits.ts';
import { outcomeAt } from '../playback/explanation/situation.ts';
import { promptsOf } from '../playback/lab/prompts.ts';
import { workloadOf } from '../playback/lab/workload.ts';
import { openScenario } from '../playback/player/scenario.ts';
import { defineProtocol, type Node, type Protocol, rulesFor, send, set, type StateModel } from './index.ts';
import { keyEventText } from '../views/narration/key-event-text.ts';

interface State {
  readonly role: string;
  readonly votes: number;
}
const { onCommand, onMessage } = rulesFor<State, { readonly type: 'Ask' } | { readonly type: 'Vote' }>();
const text = { cite: 'Test', says: 'A rule.' };

/** An election that counts its votes in a number, so that its state does not say who voted. */
const election = (declarations: object, rest: object = {}): Protocol =>
  defineProtocol({
    id: 'election',
    title: 'Election',
    cite: 'Test',
    kinds: {
      server: {
        letter: 'S',
        initial: () => ({ role: 'follower', votes: 0 }),
        durable: () => [],
        timers: () => ({}),
        rules: {
          ASK: onCommand({
            ...text,
            then: ({ peers }) => [
              set({ role: 'candidate' }),
              ...peers.map((peer) => send(peer, { type: 'Ask' } as const)),
            ],
          }),
          VOTE: onMessage('Ask', { ...text, then: ({ from }) => [send(from, { type: 'Vote' })] }),
          COUNT: onMessage('Vote', {
            ...text,
            then: ({ self: { votes } }) => [
              set({ votes: votes + 1, ...(votes === 1 && { role: 'leader' }) }),
            ],
          }),
        },
        ...declarations,
      },
    },
    properties: {},
    scenarios: [{ id: 'five', title: 'Five', says: 'Five servers.', nodes: { server: 5 } }],
    ...rest,
  });

function elected(protocol: Protocol) {
  const run = startRun(protocol, setupOf(protocol, { nodes: { server: 5 } }));
  act(run, { kind: 'command', node: 'S1', command: 'go' }, 'workload');
  advance(run, Infinity);
  const { branch } = run;
  const { events } = keyEventsOf({ protocol, branch, start: 0 });
  const { world } = latest(run);
  const texts = listEvents(protocol, branch, events).map((one) => one.text);
  return { branch, events, texts, world, first: world.nodes[0]! };
}

const role = { role: (state: State) => state.role };

describe('with only a role declared', () => {
  const protocol = election(role);
  const { branch, events } = elected(protocol);

  it('reports the election once, although the leader has no epoch and takes further steps', () => {
    expect(events).toMatchObject([{ kind: 'elected', subject: 'S1' }]);
  });

  it('finds the messages that made up the quorum', () => {
    const { rule, evidence } = explainedEventAt(protocol, branch, events[0]!.index)!;
    const votes = branch.moments.filter(({ message }) => message?.body.type === 'Vote');
    expect(rule).toBe('COUNT');
    expect(evidence).toEqual(votes.slice(0, 2));
  });

  it('knows whom the candidate is waiting for', () => {
    const { index, message } = branch.moments.find((one) => one.message?.body.type === 'Vote')!;
    const missing = ['S2', 'S3', 'S4', 'S5'].filter((id) => id !== message!.from);
    expect(waitsAt(protocol, branch, index)).toEqual([
      { node: 'S1', request: 'Ask', had: [message!.from], missing },
    ]);
  });
});

describe('keyEvent', () => {
  const reporting = (found: object): Protocol =>
    election(role, {
      keyEvent: ({ action }: { action: { kind: string } }) => (action.kind === 'command' ? found : undefined),
    });

  it.each(Object.keys(KEY_EVENT_CATEGORIES))('words "%s" from a subject and a value alone', (kind) => {
    const protocol = reporting({ kind, subject: 'S1', value: 'cat' });
    const { branch, events } = elected(protocol);
    const texts = events.map((event) => keyEventText(protocol, branch, event));
    expect(texts).toEqual([expect.stringMatching(/^\S.*\S\.$/)]);
    expect(texts[0]).not.toMatch(/undefined|false/);
  });

  it('explains a wrong kind or subject', () => {
    expect(() => elected(reporting({ kind: 'elcted', subject: 'S1' }))).toThrow(
      /unknown kind "elcted".*elected/,
    );
    expect(() => elected(reporting({ kind: 'elected' }))).toThrow(/subject of "elected", but gave undefined/);
  });
});

describe('a protocol that says what its state means only by drawing it', () => {
  const nodeDisplay = ({ state }: Node<State>) => ({
    role: `${state.role} of something`,
    mark: state.role === 'leader' ? 'crown' : 'none',
    epoch: { word: 'term', number: state.votes },
    badge: 'voted cat',
  });

  it('gets its facts from its drawing', () => {
    const protocol = election({}, { viewModel: { nodeDisplay } });
    const { first, world } = elected(protocol);
    expect(protocol.facts.node(first, world)).toMatchObject({
      role: 'leader',
      leads: true,
      epoch: 4,
      vote: 'cat',
    });
  });

  it('is believed where it declares something', () => {
    const protocol = election(
      { epoch: () => 9, leads: () => false, vote: () => 'dog' },
      { viewModel: { nodeDisplay } },
    );
    const { first, world } = elected(protocol);
    expect(protocol.facts.node(first, world)).toMatchObject({ leads: false, epoch: 9, vote: 'dog' });
  });

  it('reports a change of its main field if it declares nothing', () => {
    expect(elected(election({}, { fields: { role: 'Its role.' } })).texts).toEqual([
      'S1: role candidate.',
      'S1: role leader.',
    ]);
  });
});

describe('a user’s protocol describes itself like a bundled one', () => {
  const voters = ['S1', 'S2', 'S3'];
  function afterCrash(rest: object) {
    const protocol = election({ role: ({ role }: State) => role }, rest);
    const { run } = openScenario(protocol, { ...protocol.scenarios[0]!, nodes: { server: 3 } });
    act(run, { kind: 'command', node: 'S1', command: 'go' });
    return outcomeAt({ run, index: act(run, { kind: 'crash', node: 'S3' }).index, start: 0 });
  }

  it('with its quorum and its reasons', () => {
    const teaching = { mustWait: 'Everybody has a veto.', electionRule: 'COUNT' };
    expect(afterCrash({ quorum: () => ({ voters, needed: 3 }), teaching })).toMatchObject({
      kind: 'stuck',
      reasons: [
        'S3 is down. S1 needs 3 of the 3 servers to be elected, but it can reach only itself and S2.',
        'Everybody has a veto.',
      ],
      rule: { id: 'COUNT' },
    });
  });

  it('with a model by which the lab reaches a state and asks about it', () => {
    const elect =
      (node: string): Script =>
      (recorder) => {
        recorder.perform({ kind: 'command', node, command: 'go' });
        recorder.exchange(() => true);
        recorder.step(`${node} is elected.`);
        return true;
      };
    const stateModel: StateModel = {
      kind: 'server',
      columns: [
        {
          label: 'Leads',
          blank: '0',
          problem: (cell) => (/^[01]?$/.test(cell) ? undefined : 'Write 0 or 1.'),
        },
      ],
      help: 'Mark the leader with 1.',
      example: '1',
      clusters: (server) => [{ server }],
      unsupported: () => undefined,
      gridOf: ({ nodes }) => nodes.map(({ state }) => [(state as State).role === 'leader' ? '1' : '0']),
      violation: () => undefined,
      plan: (grid) => ({ kind: 'planned', script: elect(`S${grid.flat().indexOf('1') + 1}`) }),
      questions: ({ witnessFor }) => [
        {
          asks: 'Who else can lead?',
          answers: [{ subject: 'S1', verdict: 'can', says: '', witness: witnessFor(elect('S1'))! }],
        },
      ],
    };
    const protocol = election({}, { stateModel });
    const open = (state: string) => openSetup(protocol, protocol.scenarios[0]!, 1, { 'lab.state': state });
    const { world, history } = latest(open('0/1/0').run);
    expect(stateModel.gridOf(world).flat()).toEqual(['0', '1', '0']);
    expect(askAbout(stateModelOf(protocol)!, { protocol, world, history }, NO_REPAIRS)).toMatchObject([
      { answers: [{ witness: { steps: [{ says: 'S1 is elected.' }] } }] },
    ]);
    expect(() => open('0/7/0')).toThrow(/S2.*Write 0 or 1/);
  });

  it('with its prompts and workload', () => {
    const scenario = election({}).scenarios[0]!;
    const protocol = election(
      {},
      { workload: null, teaching: { lab: { scenarios: [scenario.id], prompts: ['Crash S1.'] } } },
    );
    expect([promptsOf(protocol, scenario, false), workloadOf(protocol)]).toEqual([['Crash S1.'], undefined]);
  });

  it.each([
    [{ quorum: () => 2 }, /quorum must return \{ voters, needed \}.*returned 2/],
    [{ quorum: () => ({ voters: ['S9'], needed: 1 }) }, /ids of nodes/],
    [{ teaching: { mustwait: '' } }, /teaching.mustwait is not a known key.*mustWait/],
    [{ teaching: { rules: { 'ASK VOET': ['', 'Why.'] } } }, /unknown rule "VOET"/],
    [{ commitment: {} }, /commitment.log is missing/],
  ])('and is told what is wrong with %o', (rest, message) => expect(() => afterCrash(rest)).toThrow(message));
});

it.each([
  [true, 3],
  [false, 1],
])('counts the copies in a log that is drawn with bySlot: %s', (bySlot, count) => {
  const viewModel = {
    log: ({ id }: Node) => ({
      first: 1,
      last: 1,
      commit: 0,
      applied: 0,
      bySlot,
      cell: (index: number) => ({ index, epoch: Number(id[1]), text: 'a' }),
    }),
    decided: () => ({ word: 'chosen', through: 0, at: () => undefined }),
  };
  const protocol = election({}, { viewModel });
  const { run } = openScenario(protocol, { ...protocol.scenarios[0]!, nodes: { server: 3 } });
  expect(answerTo(run, 0, 'entry.1.S1')?.reasons[0]).toContain(`${count} of the 3 servers`);
});
