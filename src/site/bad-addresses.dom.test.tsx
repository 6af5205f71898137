// @vitest-environment dom
/** A wrong address gives a working page or a helpful error. */
import { expect, it } from 'vitest';
import { all, eventually, hrefOf, text, withCleanPage } from '../../tools/testing/dom.ts';
import { scheduleLink, scheduleWithout } from '../../tools/testing/lab-links.ts';
import { openLab } from '../../tools/testing/lab-page.ts';
import { openPage } from '../../tools/testing/pages.tsx';

withCleanPage();

const real = `#/lab/${scheduleLink(scheduleWithout('SW-VOTE1'), 'SW-VOTE1')}`;

const addresses = {
  'that are truncated': [0.1, 0.3, 0.4, 0.5, 0.6, 0.7, 0.8, 0.9, 0.95, 0.99].map((part) =>
    real.slice(0, Math.floor(real.length * part)),
  ),
  'with invalid numbers': [
    'seed=-1',
    'seed=1e9',
    'seed=99999999999999',
    'at=-5',
    'at=NaN',
    'at=1.5',
    'seed=0x10',
    'at=',
  ].map((pair) => `#/lab/raft/five?${pair}`),
  'of missing pages': [
    '#/nowhere',
    '#/lab/zab',
    '#/lab/raft/nine',
    '#/lab/__proto__/constructor',
    '#/lab/toString',
    '#/lesson/nothing',
    '#/lesson/__proto__',
    '#/lesson/raft-one-leader/nowhere',
    '#/lesson/raft-one-leader/split?beat=99',
    '#/lesson/raft-one-leader/split?from=99999&do=1.1.crash.S1',
    '#/lesson/raft-one-leader/split?from=3&do=3.1.crash.S9&at=4',
    '#lab',
    '#////',
    '#?do=1',
  ],
  'with invalid actions': [
    '0.0.crash.S9',
    '0.0.crash',
    '0.0.explode.S1',
    '0.0.drop.S1-99',
    '0.0.deliver.',
    '0.-5.crash.S1',
    '0.1e12.crash.S1',
    '99999999999.0.crash.S1',
    '9999999.0.crash.S1',
    '0.0.cut.S1>S1>S2',
    '0.0.switch.NOPE.off',
    '0.0.fire.S1.nothing',
    '0.0.network.9e9.-1.5',
    '0.0.network.50.10',
    '0.0.wait.1e8',
    '~~~~',
    '0.0.given.S1.x',
    '0.0.switch.constructor.off',
    '0.0.fire.S1.toString',
    '0.0.crash.__proto__',
  ].map((userActions) => `#/lab/raft/five?do=${userActions}`),
  'with invalid side-by-side runs': [
    '#/beside',
    '#/beside/raft',
    '#/beside/raft/five/zab/one',
    '#/beside/__proto__/x/constructor/y',
    '#/beside/raft/five/paxos/9001?do=0.0.crash.S9&vdo=0.0.crash.S1',
    '#/beside/raft/five?at=-1',
    '#/beside/paxos/three?o=quorums:none&vo=phase1:99',
    '#/beside/raft/five/multi-paxos/five?vdo=0.0.switch.SW-VOTE1.off',
  ],
  'with invalid clusters': [
    '#/lab/raft/five?o=server:0',
    '#/lab/paxos/three?o=acceptor:0',
    '#/lab/two-phase-commit?o=coordinator:0,participant:0',
    '#/lab/shuttle?o=box:9',
    '#/lab/consensus/flood?o=rule:by%20hand',
  ],
};

function outcome(): string {
  if (text('h1') === 'Page not found')
    return text('[role=alert]') !== '' && hrefOf('Go to the home page') === '#/' ? 'explained' : 'a dead end';
  const parts = ['.network [data-node]', '.playback-play, .lesson-nav .button-primary, .hero button'];
  return parts.every((part) => all(part).length > 0) ? 'playable' : text();
}

it.for(Object.entries(addresses))('handles addresses %s', { tags: 'slow' }, async ([, hashes]) => {
  for (const hash of hashes) {
    await openPage(hash);
    await eventually(() => expect(outcome(), hash).toMatch(/^(explained|playable)$/));
  }
});

it('reports the damaged action of a link', async () => {
  await openLab('raft/five?do=0.0.crash.S1~1.0.crash.S9');
  expect(text('[role=alert]')).toContain('S9');
  await openLab('raft/five?do=0.0.switch.constructor.off');
  expect(text('[role=alert]')).toContain('no switch called constructor');
  await openLab('raft/five?do=0.0.crash.S1~1.0.drop.S1%3ES2.7');
  expect(text('[role=alert]')).not.toBe('');
});
