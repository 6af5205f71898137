/** The linter keeps logic away from the view model. This looks for the comparisons that it has no rule for. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { filesBelow } from './node/files/paths.ts';
import { protocols } from './protocols/index.ts';

const IDS = Object.keys(protocols).join('|');
const ID = String.raw`(protocol\.id|\bprotocol)`;

const FORBIDDEN = [
  ['compares a protocol’s id', `${ID} [!=]== '(${IDS})'`, "setup.protocol === 'vr'"],
  ['switches on a protocol’s id', String.raw`switch \([\w.]*${ID}\)`, 'switch (world.setup.protocol) {'],
  [
    'looks a protocol up in a table',
    String.raw`\b[A-Z_]{3,}(\[|\.(get|has|includes)\()[\w.]*${ID}[\])]`,
    'ELECTING.includes(protocol.id)',
  ],
  [
    'compares a protocol’s word',
    String.raw`(?<!typeof [\w.]*)(\bepoch|protocol\.title|positionName) [!=]== '\w`,
    "protocol.epoch === 'view'",
  ],
] as const;

const EXCEPTIONS = [
  // What earlier releases stored.
  'links/state-fields.ts',
  // The defaults of users' protocols that declare nothing.
  'api/facts-from-view-model.ts',
  // Short labels for the protocols that its chart compares.
  'cost/CostPage.tsx',
  // A link to the exercise of the same name.
  'summary/SummaryPage.tsx',
];

const sources = filesBelow('src')
  .map((file) => `src/${file}`)
  .filter((file) => /(?<!\.test)\.tsx?$/.test(file) && !EXCEPTIONS.some((name) => file.endsWith(name)))
  .map((file) => [file, readFileSync(file, 'utf8')] as const);

it.each(FORBIDDEN)('no module %s', (_, source, example) => {
  const pattern = new RegExp(source);
  expect(example).toMatch(pattern);
  expect(sources.flatMap(([file, text]) => (pattern.test(text) ? file : []))).toEqual([]);
});
