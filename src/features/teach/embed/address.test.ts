import { describe, expect, test } from 'vitest';
import { fullAddress, readEmbedParams } from './address.ts';
import { keyMessage, turnMessage, pageTurnOf } from './keys.ts';
import { layOut } from './layout.ts';

const HERE = 'https://parley.example/';

describe('embed parameters', () => {
  test('moves embed from the hash to the query', () => {
    expect(readEmbedParams(`${HERE}#/lesson/a/b?embed&beat=1`).address).toBe(
      `${HERE}?embed=1#/lesson/a/b?beat=1`,
    );
    expect(readEmbedParams(`${HERE}?embed=1#/lab/raft`).address).toBe(`${HERE}?embed=1#/lab/raft`);
  });

  test('accepts the lesson and step as query parameters', () => {
    expect(readEmbedParams(`${HERE}?embed=1&lesson=a&step=b%2Fc`).address).toBe(
      `${HERE}?embed=1#/lesson/a/b%2Fc`,
    );
  });

  test.each([
    ['presentation', 'presentation'],
    ['hall', 'presentation'],
    ['other', 'page'],
  ])('reads look=%s as %s', (value, look) => {
    expect(readEmbedParams(`${HERE}?embed=1&look=${value}#/lesson/a`).look).toBe(look);
  });

  test('keeps the start of a step range during navigation', () => {
    const first = readEmbedParams(`${HERE}?embed=1&look=hall&to=9#/lesson/a/b%2Fc?beat=1`);
    expect(first).toMatchObject({ look: 'presentation', from: 'b/c', to: '9' });
    expect(readEmbedParams(first.address.replace('/a/b%2Fc', '/a/d'))).toMatchObject({
      from: 'b/c',
      to: '9',
    });
    expect(readEmbedParams(`${HERE}?embed=1#/lesson/a/b`)).toMatchObject({
      look: 'page',
      from: '',
      to: undefined,
    });
  });

  test('ignores invalid values', () => {
    const { host, session, theme } = readEmbedParams(`${HERE}?embed&host=evil&session=a%20b&theme=__proto__`);
    expect([host, session, theme]).toEqual(['page', undefined, undefined]);
    expect(readEmbedParams(`${HERE}?embed&host=reveal&session=s-1&theme=dark`)).toMatchObject({
      host: 'reveal',
      session: 's-1',
      theme: 'night',
    });
  });

  test('drops embed parameters from the link to the full app', () => {
    expect(fullAddress(`${HERE}?embed=1&theme=dark#/lesson/a`)).toBe(`${HERE}#/lesson/a`);
  });
});

test('forwards keys in each deck’s message format', () => {
  const press = { key: 'b', code: 'KeyB', shiftKey: false };
  expect(keyMessage('reveal', press)).toBe('{"method":"triggerKey","args":[66]}');
  expect(keyMessage('slidev', press)).toBeUndefined();
  expect(keyMessage('page', press)).toMatchObject({ parley: 1, type: 'key', key: 'b' });
  expect(turnMessage('reveal', 'prev')).toBe('{"method":"prev"}');
  expect(turnMessage('slidev', 'next')).toEqual({ target: 'slidev', type: 'navigate', operation: 'next' });
  expect(pageTurnOf({ key: ' ', code: 'Space', shiftKey: true })).toBe('prev');
});

test('chooses the layout by frame size', () => {
  expect(layOut({ width: 320, height: 240 }, true).arrangement).toBe('short');
  expect(layOut({ width: 390, height: 640 }, true).arrangement).toBe('stacked');
  expect(layOut({ width: 960, height: 600 }, true)).toMatchObject({ arrangement: 'beside', low: false });
});

test('ignores the session of a graded exercise', () => {
  expect(readEmbedParams('https://parley.example/?embed&host=splice&session=a').session).toBeUndefined();
});

test('keeps the panels when a frame grows taller within one arrangement', () => {
  for (const [width, from, to] of [
    [700, 440, 660],
    [960, 440, 900],
    [420, 760, 1200],
    [960, 920, 1200],
  ] as const)
    for (let height = from; height <= to; height++)
      expect(layOut({ width, height }, true).low, `${width} × ${height}`).toBe(false);
});
