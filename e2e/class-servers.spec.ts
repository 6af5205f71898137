/** The built `parley class` loses no vote or attack when a process is killed, and serves only the site. */
import { once } from 'node:events';
import { get, type IncomingMessage } from 'node:http';
import { type AddressInfo, connect, createServer } from 'node:net';
import { pipeline } from 'node:stream';
import { expect as baseExpect } from '@playwright/test';
import type { Phone } from '../src/features/teach/class/logic/phone.ts';
import {
  openTestRoom,
  sampleChallenge as challenge,
  samplePoll as poll,
  simulatedPhone,
} from '../tools/testing/class-clients.ts';
import { type ClassProcess, type ServerProcess, startClass, unusedPort } from '../tools/testing/processes.ts';
import { startRedis } from '../tools/testing/redis.ts';
import { test } from './helpers.ts';

const expect = baseExpect.configure({ timeout: 90_000 });

const cleanups: (() => unknown)[] = [];
test.afterEach(async () => {
  for (const cleanup of cleanups.splice(0).reverse()) await cleanup();
});

async function running<T extends ServerProcess>(starting: Promise<T>) {
  cleanups.push((await starting).kill);
  return starting;
}

const isCounted = ({ store }: Phone, round = 0) =>
  store.getState().votes[`q1/${round}`]?.status === 'counted';

/** Sixty phones vote, 45 of them attack, and the server is killed at the first acknowledgment. */
async function interruptedVote(port: number, victim: ClassProcess) {
  const url = `http://127.0.0.1:${port}/`;
  const lecturer = await openTestRoom(url, victim.password);
  const phones = Array.from({ length: 60 }, () => simulatedPhone(url, lecturer.control.code));
  cleanups.push(() => [lecturer.socket, ...phones].forEach((client) => client.close()));
  await expect.poll(() => phones.every(({ store }) => store.getState().isJoined)).toBe(true);
  await lecturer.show({ poll, challenge });
  await expect.poll(() => phones.every(({ store }) => store.getState().screen.poll)).toBe(true);
  await new Promise((resolve) => {
    for (const [i, phone] of phones.slice(0, 45).entries()) {
      phone.store.subscribe(() => isCounted(phone) && resolve(victim.kill()));
      phone.vote(poll, [i % 3]);
      phone.attack(challenge.id, 'crash.S1');
    }
  });
  for (const phone of phones.slice(45)) phone.vote(poll, [0]);
  return { lecturer, phones };
}

test('a killed server comes back with every acknowledged vote, even of phones that have left', async () => {
  const port = await unusedPort();
  const start = () => running(startClass(port, '--journal', test.info().outputPath('journal')));
  const { lecturer, phones } = await interruptedVote(port, await start());
  for (const phone of phones) if (isCounted(phone)) phone.close();
  await start();
  await expect.poll(() => phones.every((phone) => isCounted(phone))).toBe(true);
  await expect.poll(lecturer.tally).toMatchObject({
    counts: [
      [30, 15, 15],
      [0, 0, 0],
    ],
  });
});

test('two servers share a room on Redis, and it survives one of them and a restart of Redis', async () => {
  const redisPort = await unusedPort();
  const redis = await running(startRedis(redisPort, test.info().outputPath()));
  const ports = [await unusedPort(), await unusedPort()];
  const servers = await Promise.all(
    ports.map((port) => running(startClass(port, '--redis', `redis://127.0.0.1:${redisPort}`))),
  );
  expect(servers[1]!.password).toBe(servers[0]!.password);
  let turn = 0;
  const balancer = createServer((client) => {
    const forward = (port: number) => {
      const upstream = connect(port, '127.0.0.1', () =>
        pipeline(client, upstream.removeAllListeners('error'), client, () => undefined),
      );
      upstream.on('error', () => (port === ports[0] ? forward(ports[1]!) : client.destroy()));
    };
    forward(ports[turn++ % 2]!);
    client.on('error', () => undefined);
  });
  await once(balancer.listen(0, '127.0.0.1'), 'listening');
  cleanups.push(() => balancer.close());

  // The lecturer and half of the phones are on the first server.
  const { lecturer, phones } = await interruptedVote((balancer.address() as AddressInfo).port, servers[0]!);
  await expect.poll(lecturer.tally).toMatchObject({ voters: [60, 0] });
  await expect.poll(() => lecturer.attacks()).toEqual([{ moves: 'crash.S1', phones: 45 }]);
  const second = { ...poll, round: 1 } as const;
  await lecturer.show({ poll: second });
  await expect.poll(() => phones.every(({ store }) => store.getState().screen.poll?.round === 1)).toBe(true);

  await redis.kill();
  for (const phone of phones) phone.vote(second, [2]);
  for (const phone of phones.slice(30)) phone.attack(challenge.id, 'crash.S2');
  expect(await lecturer.tally()).toBeUndefined();
  expect(phones.some((phone) => isCounted(phone, 1))).toBe(false);
  await running(startRedis(redisPort, test.info().outputPath()));
  await expect.poll(lecturer.tally).toMatchObject({
    counts: [
      [30, 15, 15],
      [0, 0, 60],
    ],
  });
  await expect
    .poll(() => lecturer.attacks())
    .toEqual([
      { moves: 'crash.S1', phones: 45 },
      { moves: 'crash.S2', phones: 15 },
    ]);
});

test('the class server serves only the site, and explains why it cannot start', async () => {
  const port = await unusedPort();
  const journal = ['--journal', test.info().outputPath('journal')];
  const { output, password } = await running(
    startClass(port, ...journal, '--url', 'https://vote.example/cs'),
  );
  expect(output).toContain(
    `Lecturer: https://vote.example/cs/#/teach/${password}\nStudents: https://vote.example/cs/join`,
  );
  for (const path of ['join', 'join/', 'join?x=1'])
    expect((await fetch(`http://127.0.0.1:${port}/${path}`)).url).toBe(`http://127.0.0.1:${port}/join.html`);
  await expect(startClass(0, '--secret-file', 'package.json')).rejects.toThrow('must contain one line');
  await expect(startClass(0, '--secret-file', 'missing')).rejects.toThrow('cannot read missing');
  for (const path of ['/', '/../package.json', '/%2e%2e/package.json', '/.vite/manifest.json', journal[1]!]) {
    const [response] = (await once(get({ host: '127.0.0.1', port, path }), 'response')) as [IncomingMessage];
    expect(response.resume().statusCode, path).toBe(path === '/' ? 200 : 404);
  }
  await expect(startClass(port, ...journal)).rejects.toThrow('is in use');
  await expect(startClass(0, '--redis', 'localhost')).rejects.toThrow('starts with redis://');
  await expect(startClass(0, '--redis', `redis://127.0.0.1:${await unusedPort()}`)).rejects.toThrow(
    'cannot use Redis',
  );
});
