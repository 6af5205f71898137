import { expect, it } from 'vitest';
import { compilePhrase } from '../../engine/phrase.ts';
import { continuationsOf, phraseOf } from './phrases.ts';
import type { Vocabulary } from './vocabulary.ts';

const entry = (pattern: string, claim?: string) => ({ phrase: compilePhrase(pattern), says: pattern, claim });
const verbs = [
  entry('crash {node} twice'),
  entry('crash {node}'),
  entry('link {node} to {node}'),
  entry('lull {nodes} for {number} rounds'),
  entry('fire {word}'),
  entry('until {text}', 'text'),
];
const vocabulary = {
  claims: [entry('{node} is up')],
  timers: ['election'],
  switches: {},
  messages: [],
} as unknown as Vocabulary;
const NODES = ['A', 'B'];

it.each([
  ['link ', ['A', 'B']],
  ['link A', ['A', 'B']],
  ['LINK A ', ['to {node2}']],
  ['link C ', []],
  ['link A to B ', []],
  ['lull A, B ', ['A', 'B', 'every node', 'every live node', 'for {number} rounds']],
  ['lull every node for 2 ', ['rounds']],
  ['lull A for x ', []],
  ['fire ', ['election']],
  ['until A ', ['is up']],
])('continues “%s” with %j', (typed, labels) => {
  expect(continuationsOf(verbs, typed, NODES, vocabulary).map(({ label }) => label)).toEqual(labels);
});

it('fills a snippet with two different nodes', () => {
  expect(continuationsOf(verbs, 'li', NODES, vocabulary).map(({ template }) => template)).toContain(
    'link ${1:A} to ${2:B}',
  );
});

it('prefers a complete phrase, and else the one that fits the most words', () => {
  expect(
    ['crash A', 'crash A twice', 'link A and', 'jump'].map((line) => phraseOf(verbs, line, NODES)?.says),
  ).toEqual(['crash {node}', 'crash {node} twice', 'link {node} to {node}', undefined]);
});
