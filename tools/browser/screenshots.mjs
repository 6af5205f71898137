/**
 * Visual comparison: `npm run pictures -- --against REV` builds both versions, takes screenshots of each kind
 * of page, and lists the differences. `--only WORD` selects a subset. No baselines are committed, because
 * font rendering varies between machines.
 */
import { execFileSync } from 'node:child_process';
import {
  createReadStream,
  existsSync,
  mkdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { extname, join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { chromium } from '@playwright/test';
import { program } from '../programs.mjs';
import { findChromium } from './chromium.mjs';

/** @typedef {import('@playwright/test').Page} Page */
/** @typedef {{ name: string, at: string, size?: keyof typeof sizes, theme?: 'night', enter?: (page: Page) => Promise<unknown>, full?: boolean }} Subject */

const sizes = {
  page: { width: 1440, height: 900 },
  small: { width: 1280, height: 720 },
  square: { width: 1024, height: 768 },
  phone: { width: 390, height: 844 },
  frame: { width: 800, height: 450 },
};

/** @param {Page} page */
const present = (page) => page.getByRole('button', { name: 'Present' }).click();

/** @param {string} name @param {string} at @param {Omit<Subject, 'name' | 'at'>} [more] @returns {Subject} */
const lab = (name, at, more) => ({ name: `lab-${name}`, at: `#/lab/${at}`, ...more });
/** @param {string} name @param {string} at @param {Omit<Subject, 'name' | 'at'>} [more] @returns {Subject} */
const lesson = (name, at, more) => ({ name: `lesson-${name}`, at: `#/lesson/${at}`, ...more });

/** Steps captured in presentation mode, at both projector sizes. */
const halls = {
  raft: 'raft-diverging-logs/nap',
  many: 'raft-six-followers/wrong',
  machines: 'raft-reading/cut',
  pair: 'raft-why-every-rule/far',
  paxos: 'paxos-four-phases/bound',
  'paxos-pair': 'paxos-remember/word',
  camp: 'generals-treacherous-commander/majority',
  camps: 'generals-seven/lists',
  signal: 'shuttle/third',
  commit: 'two-phase-commit-blocks/gone',
};

/** @type {readonly Subject[]} */
const subjects = [
  { name: 'front', at: '#/' },
  { name: 'front-phone', at: '#/', size: 'phone', theme: 'night' },
  { name: 'front-small', at: '#/', size: 'small' },
  { name: 'end', at: '#/end/raft-one-leader', size: 'small' },
  lab('raft', 'raft/five?at=60'),
  lab('raft-night', 'raft/five?at=60', { theme: 'night', size: 'small' }),
  lab('raft-phone', 'raft/five?at=60', { size: 'phone' }),
  lab('raft-seven', 'raft/seven?at=90', { size: 'square' }),
  lab('raft-diverged', 'raft/diverged?mode=paused', { size: 'small' }),
  lab('multi-paxos', 'multi-paxos/gap?at=70'),
  lab('paxos', 'paxos/duel?at=24'),
  lab('paxos-phone', 'paxos/duel?at=24', { size: 'phone', theme: 'night' }),
  lab('paxos-small', 'paxos/9001', { size: 'square' }),
  lab('generals', 'generals/four?at=9'),
  lab('generals-seven', 'generals/seven?at=40', { size: 'small', theme: 'night' }),
  lab('generals-phone', 'generals/four?at=9', { size: 'phone' }),
  lab('signed', 'signed/four?at=9', { size: 'square' }),
  lab('shuttle', 'shuttle/history?at=12'),
  lab('consensus', 'consensus/five?at=14', { size: 'small' }),
  lab('commit', 'two-phase-commit/told-one?at=9'),
  lab('break', 'raft/five?mode=find', { size: 'small' }),
  lesson('raft', 'raft-diverging-logs/nap'),
  lesson('raft-night', 'raft-diverging-logs/nap', { size: 'small', theme: 'night' }),
  lesson('raft-square', 'raft-replication/knows', { size: 'square' }),
  lesson('raft-phone', 'raft-diverging-logs/nap', { size: 'phone' }),
  lesson('raft-many', 'raft-six-followers/wrong', { size: 'small' }),
  lesson('raft-members', 'raft-membership/new'),
  lesson('raft-pair', 'raft-why-every-rule/far'),
  lesson('raft-pair-small', 'raft-why-every-rule/far', { size: 'small' }),
  lesson('paxos', 'paxos-four-phases/bound'),
  lesson('paxos-pair', 'paxos-remember/word', { size: 'square' }),
  lesson('paxos-phone', 'paxos-four-phases/bound', { size: 'phone' }),
  lesson('camp', 'generals-treacherous-commander/majority', { size: 'small' }),
  lesson('camps', 'generals-three/eyes'),
  lesson('camps-phone', 'generals-three/eyes', { size: 'phone' }),
  lesson('signal', 'shuttle/third', { size: 'small' }),
  ...Object.entries(halls).flatMap(([name, at]) => [
    lesson(`${name}-hall`, at, { size: 'small', enter: present }),
    lesson(`${name}-hall-square`, at, { size: 'square', enter: present }),
  ]),
  lesson('raft-hall-night', halls.raft, { size: 'page', theme: 'night', enter: present }),
  { name: 'beside', at: '#/beside/raft/five/multi-paxos/five?at=400000' },
  { name: 'beside-phone', at: '#/beside/raft/five/multi-paxos/five?at=400000', size: 'phone' },
  { name: 'frame-lesson', at: '?embed=1#/lesson/raft-diverging-logs/nap', size: 'frame' },
  { name: 'frame-lab', at: '?embed=1#/lab/paxos/duel?at=24', size: 'frame' },
  { name: 'frame-pair', at: '?embed=1#/lesson/raft-why-every-rule/far', size: 'square' },
  { name: 'frame-phone', at: '?embed=1#/lesson/generals-om-zero/silence', size: 'phone' },
  { name: 'frame-hall', at: '?embed=1&look=hall#/lesson/raft-diverging-logs/nap', size: 'frame' },
  { name: 'speaker', at: '#/speaker/0123456789abcdef01234567/raft-diverging-logs/nap' },
  { name: 'handout', at: '#/handout/raft-one-leader?notes=1', full: true },
  { name: 'handout-camps', at: '#/handout/generals-three', full: true },
  { name: 'cost', at: '#/cost' },
  { name: 'papers', at: '#/papers', full: true },
  { name: 'write', at: '#/write', size: 'small' },
  {
    name: 'editor',
    at: '#/write',
    enter: async (page) => {
      await page.locator('.write-gallery button').first().click();
      await page.locator('.findings-head > span', { hasText: 'all true' }).waitFor();
    },
  },
  {
    name: 'share',
    at: '#/lesson/raft-diverging-logs/nap',
    size: 'small',
    enter: (page) => page.keyboard.press('q'),
  },
  { name: 'legend', at: '#/lab/paxos/duel?at=24', size: 'small', enter: (page) => page.keyboard.press('?') },
  {
    name: 'menu',
    at: '#/lab/generals/four?at=9',
    enter: (page) => page.locator('[data-node]').first().click(),
  },
];

const TYPES = { '.html': 'text/html', '.js': 'text/javascript', '.css': 'text/css', '.svg': 'image/svg+xml' };

/** Serves a built page on a port of its own. @param {string} dist */
async function serve(dist) {
  const server = createServer((request, response) => {
    const path = new URL(request.url ?? '/', 'http://localhost').pathname;
    const file = join(dist, path === '/' ? 'index.html' : path);
    if (!existsSync(file)) return response.writeHead(404).end();
    response.setHeader(
      'content-type',
      TYPES[/** @type {keyof typeof TYPES} */ (extname(file))] ?? 'application/octet-stream',
    );
    return createReadStream(file).pipe(response);
  });
  await new Promise((done) => server.listen(0, '127.0.0.1', () => done(undefined)));
  const { port } = /** @type {import('node:net').AddressInfo} */ (server.address());
  return { address: `http://127.0.0.1:${port}/`, close: () => server.close() };
}

/** Waits until the page has loaded and is stable for 20 frames. @param {Page} page */
const settle = (page) =>
  page.evaluate(async () => {
    await document.fonts.ready;
    let [last, calm] = ['', 0];
    for (let i = 0; i < 900 && calm < 20; i++) {
      await new Promise(requestAnimationFrame);
      for (const motion of document.getAnimations())
        if (motion.playState === 'running' && Number.isFinite(motion.effect?.getComputedTiming().endTime))
          motion.finish();
      const isWhole = !document.querySelector('.figure-panels:empty, .panels-waiting');
      const now = document.body.innerHTML;
      calm = isWhole && now === last ? calm + 1 : 0;
      last = now;
    }
    await document.fonts.ready;
  });

/** Takes screenshots of a build. @param {string} dist @param {string} folder @param {readonly Subject[]} wanted */
async function take(dist, folder, wanted) {
  mkdirSync(folder, { recursive: true });
  const { address, close } = await serve(dist);
  const left = [...wanted];
  const work = async () => {
    for (let subject = left.shift(); subject; subject = left.shift()) {
      const { name, at, size = 'page', theme = 'paper', enter, full = false } = subject;
      const context = await browser.newContext({
        viewport: sizes[size],
        reducedMotion: 'reduce',
        serviceWorkers: 'block',
        colorScheme: theme === 'night' ? 'dark' : 'light',
      });
      const page = await context.newPage();
      try {
        await page.goto(`${address}${at}`);
        await page
          .locator(at.includes('handout') ? 'article.sheet .paper-picture svg' : '#main, .embed, .presenter')
          .first()
          .waitFor();
        await settle(page);
        if (enter) {
          await enter(page);
          await settle(page);
        }
        await page.mouse.move(1, 1);
        await page.screenshot({ path: join(folder, `${name}.png`), fullPage: full, animations: 'disabled' });
      } catch (error) {
        console.error(`${name}: ${String(error).split('\n')[0]}`);
      }
      await context.close();
    }
  };
  await Promise.all([work(), work()]);
  close();
}

/** Runs in the page. Returns the fraction of differing pixels and a marked side-by-side PNG. */
const compare = /** @param {readonly [string, string]} urls */ async (urls) => {
  const [before, after] = await Promise.all(
    urls.map(async (url) => createImageBitmap(await (await fetch(url)).blob())),
  );
  if (!before || !after) throw new Error('two pictures are needed');
  const [width, height] = [Math.max(before.width, after.width), Math.max(before.height, after.height)];
  const canvas = Object.assign(document.createElement('canvas'), { width: 2 * width + 8, height });
  const context = /** @type {CanvasRenderingContext2D} */ (
    canvas.getContext('2d', { willReadFrequently: true })
  );
  context.drawImage(before, 0, 0);
  context.drawImage(after, width + 8, 0);
  const [a, b] = [
    context.getImageData(0, 0, width, height).data,
    context.getImageData(width + 8, 0, width, height),
  ];
  let count = 0;
  for (let i = 0; i < a.length; i += 4) {
    const apart = Math.max(...[0, 1, 2].map((k) => Math.abs((a[i + k] ?? 0) - (b.data[i + k] ?? 0))));
    if (apart < 24) continue;
    count++;
    b.data[i] = 255;
  }
  context.putImageData(b, width + 8, 0);
  return { share: count / (width * height), picture: count > 0 ? canvas.toDataURL() : '' };
};

/** Builds a revision, once. @param {string} root @param {string} rev */
function build(root, rev) {
  const tree = join(root, `tree-${rev}`);
  const dist = join(root, `dist-${rev}`);
  if (existsSync(dist)) return dist;
  execFileSync('git', ['worktree', 'add', '--detach', tree, rev], { stdio: 'ignore' });
  try {
    symlinkSync(resolve('node_modules'), join(tree, 'node_modules'));
    execFileSync(...program('vite', 'build', '--outDir', dist), { cwd: tree, stdio: 'ignore' });
  } finally {
    execFileSync('git', ['worktree', 'remove', '--force', tree]);
  }
  return dist;
}

const { values } = parseArgs({
  options: { against: { type: 'string', default: 'HEAD' }, only: { type: 'string', default: '' } },
});
const wanted = subjects.filter(({ name }) => new RegExp(values.only).test(name));
const root = join(tmpdir(), 'parley-pictures');
const rev = execFileSync('git', ['rev-parse', '--short', values.against], { encoding: 'utf8' }).trim();
const browser = await chromium.launch({
  executablePath: findChromium(),
  args: ['--disable-gpu', ...(process.getuid?.() === 0 ? ['--no-sandbox'] : [])],
});
const before = join(root, rev);
const missing = wanted.filter(({ name }) => !existsSync(join(before, `${name}.png`)));
if (missing.length > 0) await take(build(root, rev), before, missing);

const now = join(root, 'now');
execFileSync(...program('vite', 'build', '--outDir', join(root, 'dist-now'), '--emptyOutDir'), {
  stdio: 'ignore',
});
await take(join(root, 'dist-now'), now, wanted);

const differ = join(root, 'differ');
rmSync(differ, { recursive: true, force: true });
mkdirSync(differ, { recursive: true });
const page = await browser.newPage();
const url = /** @param {string} file */ (file) =>
  `data:image/png;base64,${readFileSync(file).toString('base64')}`;
const found = [];
for (const { name } of wanted) {
  const files = [before, now].map((folder) => join(folder, `${name}.png`));
  if (!files.every((file) => existsSync(file))) {
    found.push({ name, share: 1 });
    continue;
  }
  const { share, picture } = await page.evaluate(
    compare,
    /** @type {const} */ ([url(files[0] ?? ''), url(files[1] ?? '')]),
  );
  if (share > 0) found.push({ name, share });
  if (picture) writeFileSync(join(differ, `${name}.png`), Buffer.from(picture.split(',')[1] ?? '', 'base64'));
}
await browser.close();
for (const { name, share } of found.sort((a, b) => b.share - a.share))
  console.log(`${(100 * share).toFixed(2).padStart(6)} %  ${name}`);
console.log(
  `${wanted.length} pictures against ${rev}: ${found.length} differ${found.length > 0 ? `, see ${differ}` : ''}`,
);
