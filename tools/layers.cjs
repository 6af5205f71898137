const WITHOUT_PAGES = ['engine', 'protocols', 'api', 'simulator', 'course', 'playback', 'stored'];

/**
 * The folders of `src`, lowest first. Each may import the folders in `uses` and the listed packages. Each of its `parts` may
 * import only the parts before it. The import rules and the diagram in ARCHITECTURE.md are made from this table.
 * @type {Record<string, { uses: string[], parts?: string[], packages?: string[] }>}
 */
module.exports = {
  engine: { uses: [] },
  protocols: { uses: ['engine'] },
  api: { uses: ['engine', 'protocols/kit'], packages: ['valibot'] },
  simulator: { uses: ['engine'], parts: ['timeline', 'drivers', 'liveness'] },
  views: {
    uses: ['engine', 'simulator/timeline'],
    packages: ['@floating-ui/dom', 'd3-*', 'framer-motion', 'react', 'react-dom'],
  },
  course: {
    uses: ['engine', 'protocols', 'simulator'],
    parts: ['encoding', 'lesson', 'lecture'],
    packages: [
      ...['mdast*', 'micromark-extension-*', 'image-meta', 'temml', 'yaml', 'fflate', 'valibot'],
      ...['@cantoo/pdf-lib', 'js-base64'],
    ],
  },
  playback: {
    uses: ['engine', 'protocols', 'simulator', 'course', 'views/narration', 'views/shared/subject'],
    parts: ['player', 'lab', 'links', 'explanation'],
    packages: ['fflate', 'react', 'valibot', 'zustand'],
  },
  stored: { uses: ['engine', 'protocols', 'simulator', 'course', 'playback'], packages: ['valibot'] },
  node: { uses: ['engine', 'course', 'playback', 'stored'] },
  app: {
    uses: [...WITHOUT_PAGES, 'views'],
    parts: [
      ...['shell', 'project', 'own-lessons', 'workbench', 'explanation', 'course', 'glossary', 'stop'],
      ...['share', 'controls', 'presentation', 'dialogs', 'lesson', 'task', 'summary', 'puzzles', 'lab'],
    ],
    packages: ['*'],
  },
  features: {
    uses: [...WITHOUT_PAGES, 'views', 'node', 'app'],
    parts: [
      ...['export', 'checker', 'lab-setup', 'comparisons', 'reference', 'practice', 'search'],
      ...['editor', 'build', 'recorder'],
      ...['teach/embed', 'teach/class', 'teach/lectures', 'teach/demos', 'teach/assign'],
      ...['teach/class-setup', 'teach/overview'],
    ],
    packages: ['*'],
  },
  cli: {
    uses: [...WITHOUT_PAGES, 'views/narration', 'views/panels/pseudocode', 'node', 'features'],
    packages: [
      ...['socket.io', '@socket.io/redis-streams-adapter', 'ioredis', 'rate-limiter-flexible', 'valibot'],
      ...['@resvg/resvg-wasm', 'esbuild', 'fast-png', 'fflate', 'image-meta', 'pdfjs-dist', 'yaml'],
    ],
  },
  site: { uses: [...WITHOUT_PAGES, 'views', 'app', 'features'], packages: ['*'] },
};
