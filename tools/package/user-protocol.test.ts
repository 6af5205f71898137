/** What a user's protocol gets from its declarations: a drawing, and a printed trace. */
import { describe, expect, it } from 'vitest';
import { glyphsOf } from '../../src/api/message-styles.ts';
import { latest, type Run } from '../../src/simulator/drivers/run.ts';
import type { Protocol } from '../../src/engine/protocol.ts';
import { openScenario } from '../../src/playback/player/scenario.ts';
import { eventAt } from '../../src/simulator/timeline/timeline.ts';
import { hueOfTone } from '../../src/views/shared/drawing/epoch.ts';
import { printedStep } from '../../src/views/narration/printed-step.ts';
import { declaredTendermint, protocolIn } from './tendermint.ts';
import { tutorial } from './tutorial.ts';
import { keyEventTitle } from '../../src/views/narration/key-event-text.ts';

const tendermint = await protocolIn(declaredTendermint);
const INPUTS = ['submit a to V1', 'submit b to V2', 'submit a to V3', 'submit b to V4'];

const play = (protocol: Protocol, script: readonly string[]): Run =>
  openScenario(protocol, { ...protocol.scenarios[0]!, script }).run;

function firstNodeOf(protocol: Protocol, script: readonly string[]) {
  const { world } = latest(play(protocol, script));
  const node = world.nodes[0]!;
  return { display: protocol.viewModel.nodeDisplay(node, world), log: protocol.viewModel.log(node) };
}

describe('the default drawing', () => {
  it('shows the role, epoch and decision', () => {
    expect(firstNodeOf(tendermint, []).display).toEqual({
      role: 'idle',
      mark: 'none',
      epoch: { word: 'round', number: 0 },
    });
    expect(firstNodeOf(tendermint, [...INPUTS, 'settle']).display).toMatchObject({
      role: 'precommit',
      badge: 'decided a',
      decision: { text: 'a' },
    });
  });

  it('counts 0 and false as decisions, and crowns a leader', async () => {
    for (const value of ['0', 'false']) {
      const source = declaredTendermint
        .replace('=> state.decision', `=> ${value}`)
        .replace('=> state.step', "=> 'Leader'");
      expect(firstNodeOf(await protocolIn(source), []).display).toMatchObject({
        mark: 'crown',
        decision: { text: value },
      });
    }
  });

  it('only fills in what the definition’s own view model leaves out', async () => {
    const own = "viewModel: { nodeDisplay: () => ({ role: 'mine', mark: 'crown' }) }, scenarios:";
    const { display } = firstNodeOf(await protocolIn(declaredTendermint.replace('scenarios:', own)), []);
    expect(display).toEqual({ role: 'mine', mark: 'crown', epoch: { word: 'round', number: 0 } });
  });

  it.each([
    ['state.history', 0],
    ['Log.of(state.history)', 0],
    ['state.history.map((value) => ({ value, epoch: 2 }))', 2],
  ])('shows the log %s', async (code, epoch) => {
    const source = tutorial.fixed.replace(
      'log: (state) => state.history',
      `committed: () => 1, log: (state) => ${code}`,
    );
    const protocol = await protocolIn(`import { Log } from 'parley';\n${source}`);
    const { log } = firstNodeOf(protocol, ['submit a to S1', 'submit b to S1']);
    expect(log).toMatchObject({ first: 1, last: 2, commit: 1 });
    expect([0, 1, 2, 3].map((index) => log!.cell(index))).toEqual([
      undefined,
      { index: 1, epoch, text: 'a' },
      { index: 2, epoch, text: 'b' },
      undefined,
    ]);
  });

  it('reports decisions, appends and commits as key events', async () => {
    const titlesOf = (protocol: Protocol, script: readonly string[]) => {
      const { branch } = play(protocol, script);
      return branch.moments.slice(1).flatMap(({ index }) => {
        const event = protocol.facts.keyEvent(eventAt(branch, index)!, null, null);
        return event ? [keyEventTitle(protocol, branch, index, event)] : [];
      });
    };
    expect(titlesOf(tendermint, [...INPUTS, 'settle']).toSorted()).toEqual(
      ['V1', 'V2', 'V3', 'V4'].map((id) => `${id} decides a`),
    );
    const chain = await protocolIn(
      tutorial.fixed.replace('epoch: null', 'committed: (state) => state.acked'),
    );
    expect(titlesOf(chain, ['submit a to S1', 'deliver Update S1 -> S2', 'deliver Ack S2 -> S1'])).toEqual([
      'S1 appends a',
      'S2 appends a',
      'S1 commits a',
    ]);
  });

  it('gives each message type its own glyph and color', () => {
    const displays = play(tendermint, [...INPUTS, 'settle']).branch.moments.flatMap(({ world }) =>
      world.inFlight.map((message) => tendermint.viewModel.messageDisplay(message, world)),
    );
    expect(new Set(displays.map(({ glyph }) => glyph))).toEqual(
      new Set(['Proposal', 'Prevote', 'Precommit']),
    );
    expect(new Set(displays.map(({ tone }) => hueOfTone(tone).ink)).size).toBe(3);
  });

  it.each([
    ['Update Ack', 'Update Ack'],
    ['RequestVote AppendEntries', 'Vote Append'],
    ['Prepare PrepareOk Promise', 'Prepare Ok Promise'],
    ['RequestVote RequestVoteReply Reply', 'RequestVote RequestVoteReply Reply'],
    ['START_VIEW VIEW-CHANGE', 'START CHANGE'],
  ])('shortens %s', (names, glyphs) => {
    expect(glyphsOf(names.split(' ')).join(' ')).toBe(glyphs);
  });
});

describe('a printed step', () => {
  function lastStepOf(protocol: Protocol, script: readonly string[]): readonly string[] {
    const run = play(protocol, script);
    return printedStep(protocol, eventAt(run.branch, latest(run).index)!).map((line) =>
      line.replace(/^t=\d+ ms/, '').trim(),
    );
  }

  it('shows the message, the changes and what was sent', () => {
    expect(lastStepOf(tendermint, [...INPUTS, 'deliver Proposal V1 -> V3'])).toEqual([
      'V3: receives Proposal(round 0, value a) from V1.  [T.2]',
      'step propose → prevote; sends Prevote(round 0, value a) to V1 V2 V4',
    ]);
  });

  it('names its node once', () => {
    expect(lastStepOf(tendermint, [...INPUTS, 'fire step of V3'])[0]).toBe(
      'V3: its step timer expires.  [T.5]',
    );
  });

  it('shows what a crash loses, and what a dropped message said', async () => {
    const forgetful = await protocolIn(declaredTendermint.replace("'locked', ", ''));
    expect(lastStepOf(forgetful, [...INPUTS, 'settle', 'crash V3'])).toEqual([
      'V3: crashes and loses its volatile state.',
      'locked a → —',
    ]);
    expect(lastStepOf(tendermint, [...INPUTS, 'drop Proposal V1 -> V3'])).toEqual([
      'The Proposal from V1 to V3 is dropped.  Proposal(round 0, value a)',
    ]);
  });

  it('shortens a long value to its two ends', async () => {
    const writes = Array.from({ length: 60 }, (_, i) => `submit w${i} to S1`);
    const [, ...details] = lastStepOf(await protocolIn(tutorial.fixed), writes);
    expect(details[0]).toMatch(/^history w0 .*….* w58 → w0 .*….* w59$/);
    expect(Math.max(...details.map(({ length }) => length))).toBeLessThan(110);
  });
});
