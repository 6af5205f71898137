/** Provides the license notices that must ship with every build, and the manual's page on accessibility. */
import { readdirSync, readFileSync } from 'node:fs';
import { micromark } from 'micromark';
import { gfmTable, gfmTableHtml } from 'micromark-extension-gfm-table';
import type { Plugin } from 'vite';
import { join, resolve } from '../../src/node/files/paths.ts';
import { bundledPackages } from './bundled-packages.ts';

const NAME = 'virtual:notices';

interface Package {
  readonly name: string;
  readonly version: string;
  readonly license?: string;
  readonly repository?: string | { readonly url: string };
}

/** A package's repository, or else its page on npm. */
function sourceOf({ name, version, repository }: Package): string {
  const url = typeof repository === 'string' ? repository : repository?.url;
  return url === undefined
    ? `https://www.npmjs.com/package/${name}/v/${version}`
    : url
        .replace(/^git\+|\.git$/g, '')
        .replace(/^git:/, 'https:')
        .replace(/^(github:)?(?=[\w-]+\/[\w.-]+$)/, 'https://github.com/');
}

/** Parts of a package that ship under licenses of their own. */
const FURTHER_LICENSES: Readonly<Record<string, readonly string[]>> = {
  'pdfjs-dist': [
    'cmaps/LICENSE',
    'standard_fonts/LICENSE_FOXIT',
    'standard_fonts/LICENSE_LIBERATION',
    'wasm/LICENSE_OPENJPEG',
    'wasm/LICENSE_PDFJS_OPENJPEG',
  ],
};

/** Throws if the package states no license, because it must then not be shipped. */
function noticeOf(folder: string): string {
  const about = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as Package;
  const texts = readdirSync(folder)
    .filter((file) => /^(licen[cs]e|copying|copyright|notice)/i.test(file))
    .concat(FURTHER_LICENSES[about.name] ?? [])
    .map((file) => readFileSync(join(folder, file), 'utf8').trim());
  if (about.license === undefined && texts.length === 0) throw new Error(`${folder} has no license`);
  const head = `${about.name} ${about.version} · ${about.license ?? 'see below'} · ${sourceOf(about)}`;
  return [head, '-'.repeat(head.length), ...texts].join('\n');
}

/** All notices, ours first. */
export const noticesIn = (root: string): string =>
  [
    `Parley\n------\n${readFileSync(join(root, 'LICENSE'), 'utf8').trim()}`,
    ...bundledPackages(root).map((folder) => noticeOf(join(root, folder))),
  ].join('\n\n\n');

const accessibilityIn = (root: string): string =>
  micromark(readFileSync(join(root, 'docs/reference/accessibility.md'), 'utf8'), {
    extensions: [gfmTable()],
    htmlExtensions: [gfmTableHtml()],
  });

export function notices(): Plugin {
  let root = resolve('.');
  return {
    name: 'parley-notices',
    configResolved(config) {
      ({ root } = config);
    },
    resolveId: (id) => (id === NAME ? `\0${NAME}` : undefined),
    load: (id) =>
      id === `\0${NAME}`
        ? `export const notices = ${JSON.stringify(noticesIn(root))}, accessibility = ${JSON.stringify(accessibilityIn(root))};`
        : undefined,
  };
}
