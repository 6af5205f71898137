import { beforeEach, describe, expect, it, vi } from 'vitest';
import { isWhatIf, addToRecord, type RecordEntry, withEntry, recordOf } from './lecture-record.ts';

const kept = new Map<string, string>();

beforeEach(() => {
  kept.clear();
  vi.stubGlobal('sessionStorage', {
    getItem: (key: string) => kept.get(key) ?? null,
    setItem: (key: string, value: string) => kept.set(key, value),
  });
});

const show = (place: string): void => addToRecord('log', `#/lesson/log/${place}`, place);
const seen = (): readonly string[] => recordOf('log').map(({ hash }) => hash.replace('#/lesson/log/', ''));

describe('the lecture record', () => {
  it('lists stops in visit order without consecutive duplicates', () => {
    for (const place of ['one', 'one', 'two', 'two?beat=1', 'one', 'one']) show(place);
    expect(seen()).toEqual(['one', 'two', 'two?beat=1', 'one']);
    expect(recordOf('other')).toEqual([]);
  });

  it('keeps only the latest state of a what-if', () => {
    show('one');
    show('one?from=4&do=4.2.crash.S1&at=5');
    show('one?from=4&do=4.2.crash.S1&at=9');
    show('one?from=4&do=4.2.crash.S1~9.7.restart.S1&at=12');
    show('one');
    show('one?from=4&do=4.2.crash.S2&at=5');
    expect(seen()).toEqual([
      'one',
      'one?from=4&do=4.2.crash.S1~9.7.restart.S1&at=12',
      'one',
      'one?from=4&do=4.2.crash.S2&at=5',
    ]);
    expect(recordOf('log').filter(isWhatIf)).toHaveLength(2);
  });

  it('is limited to 400 entries', () => {
    for (let n = 0; n < 450; n++) show(`step${n}`);
    expect(seen()).toHaveLength(400);
    expect(seen().at(-1)).toBe('step449');
  });

  it('ignores missing or corrupt storage', () => {
    for (const text of ['{', '7', '[1, null, {"hash": "javascript:alert(1)"}]']) {
      kept.set('parley.seen.log', text);
      expect(recordOf('log')).toEqual([]);
    }
    vi.stubGlobal('sessionStorage', undefined);
    show('one');
    expect(recordOf('log')).toEqual([]);
  });
});

const hashesAfter = (hashes: readonly string[]) =>
  hashes
    .reduce<readonly RecordEntry[]>((seen, hash) => withEntry(seen, { hash, step: '', at: 0 }), [])
    .map(({ hash }) => hash);

it('replaces a what-if that is continued, but neither a stop nor another what-if', () => {
  expect(hashesAfter(['a', 'a', 'a?do=x&at=3', 'a?do=xy&at=4', 'a?do=z', 'a'])).toEqual([
    'a',
    'a?do=xy&at=4',
    'a?do=z',
    'a',
  ]);
});

it('keeps the last 400 entries', () => {
  const hashes = Array.from({ length: 401 }, (_, i) => String(i));
  expect(hashesAfter(hashes)).toEqual(hashes.slice(1));
});
