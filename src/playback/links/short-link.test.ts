import { deflateSync, Inflate } from 'fflate';
import { lessons } from 'virtual:lessons';
import { describe, expect, it, vi } from 'vitest';
import { course, play } from '../../../tools/release/test-support.ts';
import { act, advance, latest } from '../../simulator/drivers/run.ts';
import { enabled, faults } from '../../engine/enabled.ts';
import { roll } from '../../engine/random.ts';
import { stopOutlinesOf } from '../../course/lesson/stops.ts';
import { openScenario } from '../player/scenario.ts';
import { allProtocols, protocolCalled } from '../../protocols/index.ts';
import { userActionsOf, writeUserActions } from '../../simulator/timeline/user-actions.ts';
import { addressOf } from '../../stored/links/open-lesson.ts';
import { writeRoute } from './route.ts';
import { LONGEST_UNPACKED, pack, packLesson, unpack } from './short-link.ts';

/** The URL of a lab with this many random user actions at random times. */
async function labWith(id: string, userActions: number, seed: number): Promise<string> {
  const protocol = (await protocolCalled(id))!;
  const scenario = protocol.scenarios[seed % protocol.scenarios.length]!;
  const { run, start } = openScenario(protocol, scenario, { seed, options: {} });
  for (let n = 0; n < userActions; n++) {
    const { world } = latest(run);
    advance(run, world.now + 40 * roll(seed, n, 1), 60);
    const now = latest(run).world;
    const choices = [...faults(now), ...enabled(now)];
    const action = choices[Math.floor(roll(seed, n, 2) * choices.length)];
    if (action) act(run, action, 'user', Math.max(now.now, now.now + roll(seed, n, 3)));
  }
  const { cluster } = latest(run).world.setup;
  return writeRoute({
    page: 'lab',
    protocol: id,
    scenario: scenario.id,
    seed,
    options: '',
    userActions: writeUserActions(cluster, userActionsOf(run.branch, start)),
    at: latest(run).index,
  });
}

describe('a short link', () => {
  it(
    'without a stop id and revision leads to every stop in less than 80 characters',
    { tags: 'slow' },
    async () => {
      const lengths: number[] = [];
      for (const { load } of Object.values(lessons)) {
        const { lesson } = await load();
        for (const { step, stopNumber } of lesson.steps.flatMap(stopOutlinesOf)) {
          const hash = writeRoute({
            page: 'lesson',
            lesson: lesson.id,
            step: lesson.steps[step]!.id,
            stopNumber,
          });
          const link = pack(hash);
          lengths.push(link.length);
          expect(unpack(link.slice(4)), hash).toEqual({ ok: true, hash });
        }
      }
      expect(lengths.length).toBeGreaterThan(200);
      expect(Math.max(...lengths)).toBeLessThan(80);
    },
  );

  it('as Share writes it leads to every stop in less than 110 characters', { tags: 'slow' }, () => {
    for (const lesson of course.values()) {
      const lessonPlayer = play(lesson);
      for (const stopIndex of lessonPlayer.playback.stops.keys()) {
        lessonPlayer.go(stopIndex);
        const hash = addressOf(lessonPlayer);
        const link = pack(hash);
        expect(link.length, hash).toBeLessThan(110);
        expect(unpack(link.slice(4))).toEqual({ ok: true, hash });
      }
    }
  });

  it(
    'holds thirty lab actions in less than 650 characters, and less than 670 with the revision',
    { tags: 'slow' },
    async () => {
      const lengths: number[] = [];
      for (const id of Object.keys(await allProtocols())) {
        for (let seed = 1; seed <= 6; seed++) {
          const hash = await labWith(id, 30, seed);
          const link = pack(hash);
          lengths.push(pack(hash.replace(/&rev=\d+$/, '')).length);
          expect(link.length, hash).toBeLessThan(670);
          expect(unpack(link.slice(4)), hash).toEqual({ ok: true, hash });
        }
      }
      // These times have full precision, which is the worst case.
      expect(Math.max(...lengths)).toBeLessThan(650);
    },
  );

  it('decodes a fixed version 1 sample', () => {
    expect(unpack('1.wxFB4LIAajwA.kAIz')).toEqual({
      ok: true,
      hash: '#/lesson/raft-log-repair/probe?beat=1',
    });
  });

  it('round-trips Unicode and long URLs', () => {
    for (const hash of ['#/', '#/lesson/ü/漢字?do=%20', `#/lab/x?do=${'~1.2.crash.S1'.repeat(900)}`])
      expect(unpack(pack(hash).slice(4))).toEqual({ ok: true, hash });
  });

  it('with a higher version is reported as newer', () => {
    for (const link of ['3.abc.defg', '3', '17.!?', '3.a.b.c.d'])
      expect(unpack(link)).toEqual({ ok: false, why: 'newer' });
  });

  it('with a missing, changed or added character is reported as damaged', () => {
    const link = pack('#/lab/raft/five?seed=7&do=12.340%2E5.crash.S1~44.612.restart.S1&at=60').slice(6);
    for (let i = 0; i < link.length; i++) {
      const other = link[i] === 'a' ? 'b' : 'a';
      for (const hurt of [link.slice(0, i) + link.slice(i + 1), link.slice(0, i) + other + link.slice(i + 1)])
        expect(unpack(`1.${hurt}`), hurt).toEqual({ ok: false, why: 'damaged' });
      // An extra character that completes no byte is harmless.
      const more = unpack(`1.${link.slice(0, i)}${other}${link.slice(i)}`);
      expect(more.ok && 'hash' in more ? pack(more.hash) : `#/s/1.${link}`).toBe(`#/s/1.${link}`);
    }
  });

  it('with a decompression bomb is rejected', () => {
    const bomb = deflateSync(new Uint8Array(30_000_000).fill(97), { level: 9 });
    const text = Buffer.from(bomb).toString('base64url');
    const mouthfuls = vi.spyOn(Inflate.prototype, 'push');
    expect(unpack(`1.${text}.aaaa`)).toEqual({ ok: false, why: 'damaged' });
    expect(mouthfuls.mock.calls.length).toBeLessThan(5);
    mouthfuls.mockRestore();
    expect(unpack(pack(`#/${'a'.repeat(LONGEST_UNPACKED + 1)}`).slice(4)).ok).toBe(false);
  });

  it('round-trips a lesson and position, and decodes a fixed version 2 sample', () => {
    const markdown = '---\nid: mine\ntitle: Übung – 漢字\n---\n## One {#one}\n';
    const link = packLesson('#/lesson/own-abc/one?beat=2&do=1.1.crash.S1', markdown).slice(4);
    expect(unpack(link)).toEqual({ ok: true, place: 'one?beat=2&do=1.1.crash.S1', markdown });
    expect(unpack(packLesson('#/lesson/own-abc', '').slice(4))).toEqual({
      ok: true,
      place: '',
      markdown: '',
    });
    expect(unpack(`${link.slice(0, 20)}${link.slice(21)}`)).toEqual({ ok: false, why: 'damaged' });
    expect(unpack('2.40oEAA.jyuY')).toEqual({ ok: true, place: '', markdown: 'a' });
  });

  it('with a decompression bomb as its lesson is rejected', () => {
    const bomb = deflateSync(new Uint8Array(30_000_000).fill(97), { level: 9 });
    expect(unpack(`2.${Buffer.from(bomb).toString('base64url')}.aaaa`)).toEqual({
      ok: false,
      why: 'damaged',
    });
  });

  it('to another short link is rejected', () => {
    expect(unpack(pack('#/s/1.abc.defg').slice(4)).ok).toBe(false);
  });

  it('never throws on random input', () => {
    const letters = 'ABCabc019-_.%~/?=&#é\u0000 ';
    for (let n = 0; n < 2_000; n++) {
      const alphabet = roll(n, 3) < 0.6 ? letters.slice(0, 11) : letters;
      const length = Math.floor(roll(n, 1) ** 6 * 3_000);
      let junk = roll(n, 2) < 0.7 ? '1.' : '';
      for (let i = 0; i < length; i++) junk += alphabet[Math.floor(roll(n, i, 4) * alphabet.length)];
      if (roll(n, 5) < 0.7) junk += '.abcd';
      expect(unpack(junk).ok).toBe(false);
    }
    expect(unpack('1.'.repeat(3_000_000)).ok).toBe(false);
  });
});
