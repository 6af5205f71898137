/**
 * The folders of `src`, lowest first. Each may import the folders in `uses` and the listed packages. Each of its `parts` may
 * import only the parts before it. The import rules and the diagram in ARCHITECTURE.md are made from this table.
 * @type {Record<string, { uses: string[], parts?: string[], packages?: string[] }>}
 */
module.exports = {
  engine: { uses: [] },
  protocols: { uses: ['engine'] },
  api: { uses: ['engine', 'protocols/kit'], packages: ['valibot'] },
  simulator: { uses: ['engine'], parts: ['timeline', 'drivers', 'checker'] },
  views: {
    uses: ['engine', 'simulator/timeline'],
    packages: ['@floating-ui/dom', 'd3-*', 'framer-motion', 'react', 'react-dom'],
  },
  course: {
    uses: ['engine', 'protocols', 'api', 'simulator'],
    parts: ['encoding', 'lesson', 'practice', 'lecture', 'exercise', 'recording'],
    packages: [
      ...['mdast*', 'micromark-extension-*', 'image-meta', 'temml', 'yaml', 'fflate', 'valibot'],
      ...['@jitl/quickjs-*', 'quickjs-emscripten-core', 'sucrase', '@cantoo/pdf-lib', 'js-base64'],
    ],
  },
  playback: {
    uses: ['engine', 'protocols', 'simulator', 'course', 'views/narration', 'views/shared/subject'],
    parts: ['player', 'lab', 'links', 'voting', 'explanation'],
    packages: ['fflate', 'react', 'socket.io-client', 'valibot', 'zustand'],
  },
  stored: { uses: ['engine', 'protocols', 'simulator', 'course', 'playback'], packages: ['valibot'] },
  node: {
    uses: [
      'engine',
      'protocols',
      'api',
      'simulator',
      'course',
      'playback',
      'stored',
      'views/narration',
      'views/panels/pseudocode',
    ],
    parts: ['files', 'class-server', 'cli'],
    packages: [
      ...['socket.io', '@socket.io/redis-streams-adapter', 'ioredis', 'rate-limiter-flexible', 'valibot'],
      ...['@resvg/resvg-wasm', 'esbuild', 'fast-png', 'fflate', 'image-meta', 'pdfjs-dist', 'yaml'],
    ],
  },
  app: {
    uses: ['engine', 'protocols', 'api', 'simulator', 'views', 'course', 'playback', 'stored'],
    parts: [
      'shell',
      ...inside('parts', 'project own-lessons workbench explanation course glossary stop'),
      ...inside('parts', 'share controls presentation video dialogs checker'),
      ...inside('learn', 'lesson papers reference exam search practice task summary puzzles'),
      ...inside('experiment', 'lab side-by-side cost quorums'),
      ...inside('create', 'editor build recording'),
      ...inside('teach', 'embed class lectures demos assign class-setup overview'),
      'root',
    ],
    packages: ['*'],
  },
};

/** @param {string} group @param {string} folders */
function inside(group, folders) {
  return folders.split(' ').map((folder) => `${group}/${folder}`);
}
