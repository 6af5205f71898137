import { expect, it } from 'vitest';
import { countWords, firstWords, wrapPieces } from './segments.ts';

it('counts words with and without spaces', () => {
  expect(['', ' S1 sends PRE-PREPARE for X=1. ', 'S1已经崩溃。'].map(countWords)).toEqual([0, 5, 3]);
});

it('shortens a text between two words', () => {
  expect(firstWords('The leader crashes', 14)).toBe('The leader');
  expect(firstWords('Raft 已经崩溃', 8)).toBe('Raft 已经');
  expect(firstWords('Führungswahl', 4)).toBe('Führ');
});

it('wraps after spaces and between Chinese words', () => {
  expect(wrapPieces('term 2 已经崩溃')).toEqual(['term ', '2 ', '已经', '崩溃']);
});
