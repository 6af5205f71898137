/**
 * Generates the layer diagram in ARCHITECTURE.md from the imports. With --check it writes nothing, and fails
 * if the diagram is stale or an import violates .dependency-cruiser.cjs.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { spawnSync } from 'node:child_process';
import layers from './layers.cjs';

const file = 'ARCHITECTURE.md';
const start = '<!-- layers:start -->';
const end = '<!-- layers:end -->';

/** From the top. */
const names = Object.keys(layers).reverse();

/** @param {string} path */
const layerOf = (path) => /^src\/([^/]+)\//.exec(path)?.[1];

/**
 * The imports between layers; tests do not count.
 * @returns {{ edges: [string, string][], forbidden: string[] }}
 */
function survey() {
  const { stdout, stderr, status } = spawnSync(
    process.execPath,
    ['node_modules/dependency-cruiser/bin/dependency-cruise.mjs', 'src', '--output-type', 'json'],
    { encoding: 'utf8', maxBuffer: 1 << 28 },
  );
  if (status !== 0 && !stdout.startsWith('{')) throw new Error(`dependency-cruiser failed: ${stderr}`);
  /**
   * @type {{
   *   modules: { source: string, dependencies: { resolved: string }[] }[],
   *   summary: { violations: { from: string, to: string, rule: { name: string } }[] },
   * }}
   */
  const { modules, summary } = JSON.parse(stdout);
  /** @type {Set<string>} */
  const found = new Set();
  for (const { source, dependencies } of modules) {
    const from = layerOf(source);
    if (!from || /\.test\.tsx?$/.test(source)) continue;
    for (const { resolved } of dependencies) {
      const to = layerOf(resolved);
      if (to && to !== from) found.add(`${from} ${to}`);
    }
  }
  /** @type {[string, string][]} */
  const edges = [];
  for (const from of names) for (const to of names) if (found.has(`${from} ${to}`)) edges.push([from, to]);
  const forbidden = summary.violations.map(({ from, to, rule }) => `${rule.name}: ${from} → ${to}`);
  return { edges, forbidden };
}

const { edges, forbidden } = survey();

/**
 * Whether a layer can be reached through another one, so that its own arrow would add nothing.
 * @param {[string, string]} edge
 * @returns {boolean}
 */
const isImplied = ([from, to]) =>
  edges.some(
    ([origin, via]) =>
      origin === from &&
      names.indexOf(via) > names.indexOf(from) &&
      (edges.some(([a, b]) => a === via && b === to) || isImplied([via, to])),
  );

function draw() {
  return [
    '```mermaid',
    'flowchart RL',
    ...edges.filter((edge) => !isImplied(edge)).map(([from, to]) => `  ${from} --> ${to}`),
    '```',
  ].join('\n');
}

const page = readFileSync(file, 'utf8');
const [opening, closing] = [page.indexOf(start), page.indexOf(end)];
if (opening < 0 || closing < opening) {
  console.error(`${file} has no place for the diagram: it needs the lines ${start} and ${end}.`);
  process.exit(1);
}
const redrawn = `${page.slice(0, opening + start.length)}\n\n${draw()}\n\n${page.slice(closing)}`;

const isCheck = process.argv.includes('--check');
if (isCheck && forbidden.length > 0) {
  console.error(`Imports that are not allowed:\n${forbidden.join('\n')}`);
  process.exitCode = 1;
} else if (redrawn === page) console.log(`The diagram in ${file} is up to date.`);
else if (isCheck) {
  console.error(`The diagram in ${file} is out of date: run \`npm run diagram\` and commit the result.`);
  process.exitCode = 1;
} else {
  writeFileSync(file, redrawn);
  console.log(`Redrew the diagram in ${file}.`);
}
