import { expect, it } from 'vitest';
import { parley } from '../../../tools/testing/command-line.ts';
import { readClassServer, readOrigin } from './address-options.ts';

it.each([
  ['https://vote.example', 'https://vote.example/'],
  [' HTTPS://Vote.Example:443/cs ', 'https://vote.example/cs/'],
  ['https://vote.example:8443/#/', 'https://vote.example:8443/'],
  ['https://wähle.example', 'https://xn--whle-loa.example/'],
  ['http://127.0.0.1:4290', 'http://127.0.0.1:4290/'],
])('reads the server %j', (text, server) => {
  expect(readClassServer(text, undefined)).toBe(server);
});

it.each([
  '',
  'vote.example',
  'wss://vote.example',
  'https://*.example',
  'https://[::1]/',
  'https://me:secret@vote.example',
  'https://vote.example/?a=1',
  'https://vote.example/#/join',
  'https://vote.example/;script-src',
  'https://a.example,b.example',
  'https://a"b.example',
  'https://vote.example/$1',
])('refuses the server %j, which is not one address in a policy', (text) => {
  expect(() => readClassServer(text, undefined)).toThrow('needs the full address');
});

it('allows plain HTTP only for a site on plain HTTP', async () => {
  expect(readClassServer('http://vote.example', 'http://cs.example/')).toBe('http://vote.example/');
  expect(() => readClassServer('http://vote.example', 'https://cs.example/')).toThrow('https://');
  expect((await parley('build', '--class-server', 'http://vote.example')).errors).toContain('browsers block');
});

it('reduces the address of a page to its origin', () => {
  expect(readOrigin('https://CS.example:443/parley/#/teach')).toBe('https://cs.example');
});

it.each([
  '*',
  'null',
  'cs.example',
  'https://*.example',
  'https://a.example/,https://b.example',
  'file:///a',
])('refuses the origin %j', (text) => expect(() => readOrigin(text)).toThrow('the address of one site'));
