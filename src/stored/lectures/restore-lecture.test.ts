import { describe, expect, it } from 'vitest';
import { CURRENT_RELEASE } from '../../course/lesson/course/version.ts';
import { withItemsAt } from '../../course/lecture/edits.ts';
import { newItem } from '../../course/lecture/lecture.ts';
import { parseLecture } from '../../course/lecture/parse.ts';
import { writeLecture } from '../../course/lecture/write.ts';
import { restoreLecture } from './restore-lecture.ts';

/** Its id has one meaning in 0.8.0, and another in 0.9.0. */
const REUSED = '## {step=paxos-four-phases/promise}\n';
const ONLY_OLD = '## {step=paxos-four-phases/known}\n';
const ONLY_NEW = '## {step=paxos-four-phases/highest}\n';

const parse = (body: string, head = '') => parseLecture(`---\nlecture: 1\n${head}\n---\n${body}`);
const releasesIn = async (body: string, head?: string) =>
  (await restoreLecture(parse(body, head).lecture!)).items.map(({ release }) => release);

describe('a written release', () => {
  it.each([
    ['0.8.0', '0.8.0'],
    ['0.9', '0.9.0'],
    ['0.10', '0.10.0'],
    ['"v0.9.1"', '0.9.0'],
    ['0.8.0 # last year', '0.8.0'],
  ])('%s is read as %s', async (written, release) => {
    expect(await releasesIn(REUSED, `release: ${written}`)).toEqual([release]);
  });

  it.each([
    [REUSED, 'release: latest', 3],
    [REUSED, 'release: 0.1', 3],
    ['## {step=a/b release=soon}', '', 5],
    ['## A slide {release=0.8.0}', '', 5],
  ])('is refused with its line in %j with %j', (body, head, line) => {
    expect(parse(body, head).problems).toMatchObject([{ line }]);
  });

  it.each(['', 'release: 0.8.0'])('stays apart from that of an added step, after %j', (head) => {
    const old = parse(REUSED + REUSED, head).lecture!;
    const lecture = withItemsAt(old, 2, [newItem('step', 'paxos-four-phases/promise')]);
    const again = parseLecture(writeLecture(lecture));
    expect(again).toMatchObject({ lecture, problems: [] });
    const before = old.items[0]!.release;
    expect(again.lecture!.items.map(({ release }) => release)).toEqual([before, before, CURRENT_RELEASE]);
  });
});

it.each([
  ['nothing tells', REUSED, [undefined]],
  ['the title of 0.8.0', `## Phase 1b: Promise ${REUSED.slice(3)}`, ['0.8.0']],
  ['the title of 0.9.0', `## A proposer that does not adopt ${REUSED.slice(3)}`, ['0.9.0']],
  ['another step that only 0.8.0 had', REUSED + ONLY_OLD, ['0.8.0', '0.8.0']],
  ['another step that only 0.9.0 had', REUSED + ONLY_NEW, ['0.9.0', '0.9.0']],
  ['a page, which 0.8.0 could not show', `${REUSED}## {page=a.pdf/1}`, ['0.9.0', undefined]],
  ['steps of both', REUSED + ONLY_OLD + ONLY_NEW, [undefined, '0.8.0', '0.9.0']],
  ['a step on which they agree', '## A follower falls behind {step=raft-diverging-logs/nap}', ['0.9.0']],
  [
    'a file that somebody wrote',
    '## {step=raft-diverging-logs/nap}\n## {demo=cap}',
    [CURRENT_RELEASE, CURRENT_RELEASE],
  ],
  ['a written step of a merged lesson', '## {step=raft-old-leaders/told}', ['0.10.0']],
])('infers a missing release from %s', async (_, body, releases) => {
  expect(await releasesIn(body)).toEqual(releases);
});

describe('a demonstration', () => {
  const DEMO = '## Repairing a follower’s log {demo=log-repair}\n';

  it.each([
    [DEMO, '', ['0.10.0']],
    [DEMO + REUSED, '', ['0.10.0', undefined]],
    [DEMO + REUSED, 'release: 0.8.0', ['0.10.0', '0.8.0']],
    [DEMO, 'release: 1.0', ['1.0.0']],
    ['## {demo=log-repair release=0.10}', 'release: 1.0', ['0.10.0']],
  ])('in %j with %j is from %j', async (body, head, releases) => {
    expect(await releasesIn(body, head)).toEqual(releases);
  });

  it.each([
    ['', []],
    [DEMO, ['0.10.0']],
    [REUSED, [undefined]],
  ])('records this release when it is added after %j', async (body, before) => {
    const text = writeLecture(
      withItemsAt(parse(body).lecture!, before.length, [newItem('demo', 'figure-8')]),
    );
    const { items } = await restoreLecture(parseLecture(text).lecture!);
    expect(items.map(({ release }) => release)).toEqual([...before, CURRENT_RELEASE]);
  });
});

it.each(['"a/b@0.9.0,a/c@0.10.0"', '“a/b@0.9.0,a/c@0.10.0”'])(
  'reads and writes what an item replaced: %s',
  (written) => {
    const lecture = parse(`## {step=a/d was=${written}}`).lecture!;
    expect(lecture.items).toMatchObject([{ was: 'a/b@0.9.0,a/c@0.10.0' }]);
    expect(parseLecture(writeLecture(lecture))).toMatchObject({ lecture, problems: [] });
  },
);
