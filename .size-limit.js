import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { dirname } from 'node:path';

/**
 * The scripts needed to open a lesson, according to Vite's manifest: the entry, which has the lesson page,
 * the protocol, its figure, their static imports, and the script that preloads them.
 */
// A protocol's teaching loads after the lesson has started.
const protocol = /^src\/protocols\/([^/]+)\/(?!teaching\.ts)[^/]+\.ts$/;

/** @typedef {{ file: string, name?: string, imports?: string[] }} Chunk */

/** @returns {Record<string, Chunk>} */
function readManifest() {
  const manifestPath = 'dist/.vite/manifest.json';
  if (!existsSync(manifestPath)) throw new Error(`${manifestPath} is missing: run \`npm run build\` first.`);
  return JSON.parse(readFileSync(manifestPath, 'utf8'));
}

const manifest = readManifest();
const preloading = readdirSync('dist/assets').filter((file) => file.startsWith('preload-'));

/** The figures with which a lesson may begin: the scenery that a protocol or its folder declares, or else the ring, and the logs or the ballot board. @param {string} played its manifest key */
function figuresOf(played) {
  const folder = dirname(played);
  const others = readdirSync(folder).map((file) => `${folder}/${file}`);
  const source = [played, ...others.filter((file) => /(?<!\.test)\.ts$/.test(file) && !manifest[file])]
    .map((file) => readFileSync(file, 'utf8'))
    .join('');
  const scenery = /\bscenery: '([\w-]+)'/.exec(source)?.[1];
  return scenery ? [scenery] : ['ring', /\bboardNodes\b/.test(source) ? 'network/board' : 'logs'];
}

/** @param {string} played the protocol's manifest key @param {string} figure a scenery, or the name of a chunk */
function initialScripts(played, figure) {
  /** @type {Set<string>} */
  const files = new Set(preloading.map((file) => `dist/assets/${file}`));
  /** @param {string} name */
  const add = (name) => {
    const chunk = manifest[name];
    if (!chunk || files.has(`dist/${chunk.file}`)) return;
    files.add(`dist/${chunk.file}`);
    chunk.imports?.forEach(add);
  };
  const picture = Object.keys(manifest).find(
    (key) => key === `src/views/figures/${figure}/View.tsx` || manifest[key]?.name === figure,
  );
  if (!picture) throw new Error(`the manifest has no ${figure}`);
  ['index.html', played, picture].forEach(add);
  return [...files].filter((file) => file.endsWith('.js'));
}

const sizeOf = (/** @type {readonly string[]} */ files) =>
  files.reduce((sum, file) => sum + statSync(file).size, 0);

/** Compression is slow, so only the four largest uncompressed sets are measured. */
export default Object.keys(manifest)
  .filter((name) => protocol.test(name))
  .flatMap((name) =>
    figuresOf(name).map((figure) => ({
      name,
      figure,
      path: initialScripts(name, figure),
    })),
  )
  .sort((a, b) => sizeOf(b.path) - sizeOf(a.path))
  .slice(0, 4)
  .map(({ name, figure, path }) => ({
    name: `scripts before a lesson of ${name.replace(/^.*\/|\.ts$/g, '')} (${figure}), brotli, at most 260 kB`,
    path,
    limit: '260 kB',
  }));
