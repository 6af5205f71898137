import { expect, it } from 'vitest';
import { stubClassPage } from '../../../../tools/testing/class-page.ts';
import { classServer } from '../../../app/shell/class-server.ts';
import { joinAddress } from './join-address.ts';
import { joinHelp } from './join-help.ts';
import { permissionAdvice } from './local-network.ts';

const [LAPTOP, SITE, SERVER] = [
  'http://192.0.2.1:4290/',
  'https://cs.example/parley/',
  'https://vote.example/',
];

it('sends students to the address that a laptop reports', () => {
  stubClassPage(undefined, 'http://localhost:4290/');
  expect(joinAddress('BCDFG', LAPTOP)).toEqual({
    link: `${LAPTOP}join.html#/join/BCDFG`,
    typed: '192.0.2.1:4290/join',
  });
});

it('keeps a published site and its server, whatever the link says', () => {
  stubClassPage(
    SERVER,
    `${SITE}?class-server=https://other.example/#/lesson/a?server=https://other.example/`,
  );
  expect(classServer()).toBe(SERVER);
  expect(joinAddress('BCDFG', LAPTOP)).toEqual({
    link: `${SITE}join.html#/join/BCDFG`,
    typed: `${SITE}join.html`,
  });
});

it.each<readonly [string, string | undefined, string]>([
  ...['localhost', '127.0.0.2', '[::1]', '0.0.0.0'].map(
    (host) => [`http://${host}/`, undefined, '--host'] as const,
  ),
  ['http://localhost/', SERVER, 'published'],
  [SITE, 'http://localhost/', '--class-server'],
])('says at once that phones cannot use %s with the server %s', (link, server, remedy) => {
  stubClassPage(server);
  const help = joinHelp(link, false)!;
  expect(help.isUnreachable).toBe(true);
  expect(help.checks.join()).toContain(remedy);
});

it.each([
  [LAPTOP, undefined, 'port 4290'],
  ['http://127.example/', undefined, 'port 80'],
  [SERVER, undefined, 'reach vote.example.'],
  [SITE, SERVER, 'local network'],
  [SITE, SERVER, 'reach cs.example and vote.example.'],
])('advises on %s with the server %s only if nobody joins', (link, server, advice) => {
  stubClassPage(server);
  expect(joinHelp(link, false)).toBeUndefined();
  expect(joinHelp(link, true)!.checks.join()).toContain(advice);
});

it.each([
  [SERVER, /“Local network”/],
  ['http://localhost:4290/', /“Apps on device”/],
  [undefined, /^$/],
])('names the permission that Chrome needs for the server %s', (server, advice) => {
  stubClassPage(server);
  expect(permissionAdvice()).toMatch(advice);
});
