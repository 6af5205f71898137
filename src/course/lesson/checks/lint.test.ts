import { describe, expect, it } from 'vitest';
import { raft } from '../../../protocols/raft/raft.ts';
import { lint } from './lint.ts';
import { parseLesson } from '../parser/parse.ts';
import { checkClaims } from './check-claims.ts';

/** The lint hints for a lesson with this body and front matter. */
function hints(body: string, { nodes = '[S1, S2, S3]', minutes = 1 } = {}): readonly string[] {
  const text = `---\nid: x\ntitle: X\nprotocol: raft\nlevel: beginner\nminutes: ${minutes}\nobjectives: [a]\ncluster:\n  nodes: ${nodes}\n---\n\n${body}\n`;
  const parsed = parseLesson(text);
  if (!parsed.ok) throw new Error(parsed.problems.map(({ message }) => message).join('\n'));
  const playback = checkClaims(parsed.lesson, raft);
  expect(playback.problems).toEqual([]);
  return lint(parsed.lesson, raft, playback).map(({ line, message }) => `${line}: ${message}`);
}

const notes = '\n> [!key]\n> k\n\n> [!speaker]\n> s\n';
const act = '\n```do\nelect S1\nsettle\n```\n';
const step = (id: string, inside = act, more = '') => `## ${id} {#${id} time=1m${more}}\n${inside}`;
const question = (option = 'yes') =>
  `\n\`\`\`predict\nq\n- [x] ${option} := leaders are 0\n- [ ] no := leaders are 1\nWhy: w\n\`\`\`\n`;

describe('lint hints', () => {
  it('are empty for a well-formed lesson', () => {
    expect(hints(step('a') + notes)).toEqual([]);
  });

  it('accept a long step that only explains', () => {
    expect(hints(step('a', `\n${'word '.repeat(60)}\n`) + notes)).toEqual([]);
  });

  it('name a panel that the protocol lacks', () => {
    expect(hints(step('a', act, ' show=logs,machine') + notes)).toEqual([]);
    for (const attribute of [' show=logs,certificates', ' focus=certificates'])
      expect(hints(step('a', act, attribute) + notes)).toEqual([
        '12: Raft has no panel "certificates", so it is left out',
      ]);
  });

  it('name an action that skips a running timer', () => {
    const late = (timers: string, arrival: string): readonly string[] =>
      hints(
        step(
          'a',
          `\n\`\`\`do\nelect S1\n${timers}\ndelay AppendEntries S1 -> S2 by 1s\n${arrival}\n\`\`\`\n`,
        ) + notes,
      );
    expect(late('release timers', 'deliver AppendEntries S1 -> S2')).toEqual([
      expect.stringMatching(/^18: the clock moves 9\d\d ms past the heartbeat timer of S1 without firing it/),
    ]);
    expect(late('release timers', 'deliver AppendEntries S1 -> S3')).toEqual([]);
    expect(late('release timers', 'wait 1100ms')).toEqual([]);
    expect(late('hold timers', 'deliver AppendEntries S1 -> S2')).toEqual([]);
  });

  it('compare step durations with the front matter', () => {
    expect(hints(step('a') + notes, { minutes: 3 })).toEqual([
      '1: the steps take 1 minutes in total, but the front matter says 3',
    ]);
    expect(hints(`${step('a')}## b {#b}\n\n\`\`\`do\nheal\n\`\`\`\n${notes}`)).toContainEqual(
      expect.stringMatching(/"b" has no duration/),
    );
    expect(hints(`## a {#a time=6m}\n${act}${notes}`, { minutes: 6 })).toEqual(['12: "a" takes 6 minutes']);
  });

  it('ask for a question at least every fourth step', () => {
    const four = ['a', 'b', 'c', 'd'].map((id) => step(id, '\n```do\nheal\n```\n'));
    expect(hints(four.join('\n') + notes, { minutes: 4 })).toEqual([
      expect.stringMatching(/4 steps in a row have no question/),
    ]);
    expect(hints([...four.slice(0, 3), step('d', question() + notes)].join('\n'), { minutes: 4 })).toEqual(
      [],
    );
  });

  it('ask for a key point and a speaker note', () => {
    expect(hints(step('a'))).toEqual([
      '1: the lesson has no key point',
      '1: the lesson has no speaker notes',
    ]);
  });

  it('flag long options', () => {
    expect(hints(step('a', question('word '.repeat(15))) + notes)).toEqual([
      expect.stringMatching(/this option has 15 words/),
    ]);
  });

  it('flag clusters too large for a projector', () => {
    expect(hints(step('a') + notes, { nodes: '10' })).toEqual([
      expect.stringMatching(/^1: 10 nodes are too many/),
    ]);
    expect(hints(step('a', act, ' show=network,logs') + notes, { nodes: '8' })).toEqual([
      expect.stringMatching(/^1: 8 nodes with logs/),
    ]);
    expect(hints(step('a') + notes, { nodes: '8' })).toEqual([]);
  });

  it('flag too many epoch colors, and epochs that share a color', () => {
    const writes = (count: number) =>
      `\n\`\`\`do\n${Array.from({ length: count }, (_, i) => `elect S${1 + (i % 2)}\nsettle\nwrite x to S${1 + (i % 2)}\nsettle`).join('\n')}\n\`\`\`\n`;
    expect(hints(step('a', writes(6)) + notes)).toEqual([]);
    expect(hints(step('a', writes(7)) + notes)).toEqual([expect.stringMatching(/shows 7 terms at once/)]);
    expect(hints(step('a', writes(9)) + notes)).toEqual([
      expect.stringMatching(/term 1 beside term 9, which have the same color/),
    ]);
  });
});
