/** Ships pdf.js's 168 character maps in a few zip files, because some hosts limit the number of a site's files. */
import { readdirSync, readFileSync } from 'node:fs';
import { zipSync } from 'fflate';
import type { Plugin } from 'vite';

const NAME = 'virtual:character-maps';
const FOLDER = 'node_modules/pdfjs-dist/cmaps';

/** A fixed time keeps an archive's hash, and therefore its name, the same in every build. Zip files store local time. */
const MODIFIED = new Date(2000, 0, 1);

/** A PDF usually needs the maps of only one language, and the largest, for UTF-8 and UTF-32, hardly ever. */
function groupOf(name: string): string {
  if (/UTF(8|32)/.test(name)) return 'rare';
  if (name.includes('GB')) return 'simplified-chinese';
  if (/CNS|B5/.test(name)) return 'traditional-chinese';
  return /KS|Korea/.test(name) ? 'korean' : 'japanese';
}

interface MapArchive {
  readonly name: string;
  readonly maps: readonly string[];
  readonly source: Uint8Array;
}

function mapArchives(): readonly MapArchive[] {
  const all = readdirSync(FOLDER)
    .filter((name) => name.endsWith('.bcmap'))
    .sort();
  return [...new Set(all.map(groupOf))].map((group) => {
    const maps = all.filter((name) => groupOf(name) === group);
    const files = Object.fromEntries(maps.map((name) => [name, readFileSync(`${FOLDER}/${name}`)]));
    // The extension keeps a tool that unpacks the site's zip from unpacking these too.
    return { name: `cmaps-${group}.bin`, maps, source: zipSync(files, { mtime: MODIFIED }) };
  });
}

export const characterMaps = (): Plugin => ({
  name: 'parley-character-maps',
  resolveId: (id) => (id === NAME ? `\0${NAME}` : undefined),
  load: {
    filter: { id: new RegExp(`${NAME}$`) },
    handler() {
      const { command } = this.environment.config;
      const entries = mapArchives().map(({ name, maps, source }) => {
        // The development server cannot emit a file.
        const url =
          command === 'build'
            ? `import.meta.ROLLUP_FILE_URL_${this.emitFile({ type: 'asset', name, source })}`
            : `'data:application/zip;base64,${Buffer.from(source).toString('base64')}'`;
        return `{ maps: ${JSON.stringify(maps)}, url: ${url} }`;
      });
      return `export const archives = [${entries.join(', ')}];`;
    },
  },
});
