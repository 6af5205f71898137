/* Enforces the layers of tools/layers.cjs. Tests may import anything, but only tests may import them. */

const { readdirSync } = process.getBuiltinModule('node:fs');
const layers = module.require('./tools/layers.cjs');

const test = '\\.test\\.tsx?$';
const layer = (name) => `^src/${name}/`;
/** A package, or its types. */
const npm = (name) => `^node_modules/(@types/)?${name.replace('*', '[^/]*')}(/|$)`;

/** A rule file is a module of a protocol that has a text module of the same name. */
const ruleFiles = readdirSync(`${__dirname}/src/protocols`, { recursive: true })
  .map((path) => /^([^/]+)\/text\/([^/]+)\.ts$/.exec(String(path).replaceAll('\\', '/')))
  .flatMap((found) => (found ? [`^src/protocols/${found[1]}/${found[2]}\\.ts$`] : []));

/** Of the modules that match `among`, those that match `from` may import only the `allowed` ones. */
const only = (name, from, among, allowed) => ({
  name,
  severity: 'error',
  from: { path: from, pathNot: test },
  to: { path: among, pathNot: allowed },
});

/** A side tool keeps what needs no page in `logic`, and what needs Node.js in `node`. */
const toolLogic = layer('features/([^/]+|teach/[^/]+)/logic');
const toolCommands = layer('features/([^/]+|teach/[^/]+)/node');
const inNode = [layer('(node|cli)'), toolCommands];

const listed = Object.entries(layers).flatMap(
  ([name, { parts }]) => parts?.map((part) => `${name}/${part}`) ?? name,
);

/** @type {import('dependency-cruiser').IConfiguration} */
module.exports = {
  forbidden: [
    ...Object.entries(layers).flatMap(([name, { uses, parts = [], packages = [] }]) => {
      const own = parts.map((part) => layer(`${name}/${part}`));
      return [
        only(`layer: ${name}`, layer(name), '^(src|tools|node_modules)/', [
          ...[name, ...uses].map(layer),
          ...packages.map(npm),
        ]),
        ...own.map((part, i) => only(`order of parts: ${name}`, part, layer(name), own.slice(0, i + 1))),
      ];
    }),
    {
      name: 'add-the-folder-to-tools/layers.cjs',
      severity: 'error',
      from: { path: '^src/', pathNot: [test, ...listed.map(layer)] },
      to: {},
    },
    only('logic-needs-no-page', toolLogic, '^(src/(views|app|features)/|node_modules/react)', toolLogic),
    only('commands-need-no-page', inNode, '^(src/(views|app|features)/|node_modules/react)', [
      toolLogic,
      toolCommands,
      layer('views/(narration|panels/pseudocode)'),
    ]),
    {
      name: 'no-commands-in-the-page',
      severity: 'error',
      from: { path: '^src/', pathNot: [test, ...inNode] },
      to: { path: inNode },
    },
    only(
      'protocols-share-only-the-kit',
      layer('protocols/([^/]+)'),
      layer('protocols'),
      layer('protocols/($1|kit)'),
    ),
    only(
      'no-particular-protocol',
      [layer('(playback|stored|course)'), ...inNode],
      layer('protocols/[^/]+'),
      layer('protocols/kit'),
    ),
    only(
      'views-are-independent',
      layer('views/((?:figures|panels)/[^/]+)'),
      layer('views/(figures|panels)/[^/]+'),
      layer('views/$1'),
    ),
    // The sequence diagram borrows one column of the certificates table.
    only(
      'shared-parts-know-no-view',
      layer('views/(shared|narration)'),
      layer('views/(figures|panels)'),
      'certificates/display',
    ),
    only('controls-are-generic', layer('views/ui'), '^src/', layer('views/ui')),
    only(
      'lessons-open-without-the-checker',
      layer('(course/lesson|playback/player)'),
      layer('simulator'),
      layer('simulator/(timeline|drivers)'),
    ),
    {
      name: 'no-wording-in-rules',
      severity: 'error',
      comment:
        'A rule records what happened in notes. Its text module words them, and the node kind joins the two.',
      from: { path: [...ruleFiles, '^src/protocols/[^/]+/[^/]+-steps\\.ts$'] },
      to: { path: ['^src/protocols/[^/]+/text/', '/(words|byzantine-narration)\\.ts$'] },
    },
    {
      name: 'no-view-model-in-logic',
      severity: 'error',
      comment: 'Logic reads facts, so that rewording cannot change behavior.',
      from: {
        path: [
          layer('(features/checker/logic|simulator/(liveness|drivers)|playback/(lab|explanation/analysis))'),
          '^src/simulator/timeline/(key-events|evidence|waits)\\.ts$',
          '^src/protocols/.*(facts|key-events)\\.ts$',
        ],
        pathNot: test,
      },
      to: { path: ['view-model', 'display\\.ts$', '^src/protocols/[^/]+/text/'] },
    },
    {
      name: 'no-test-imports',
      severity: 'error',
      comment: 'A test may import anything, and nothing else may import a test.',
      from: { pathNot: test },
      to: { path: test },
    },
    {
      name: 'no-circular',
      severity: 'error',
      comment: 'Merge the modules of an import cycle, or extract what they share.',
      from: {},
      to: { circular: true },
    },
    {
      name: 'no-orphans',
      severity: 'error',
      comment: 'This module is unused.',
      from: {
        orphan: true,
        pathNot: [
          test,
          '\\.d\\.ts$',
          '^src/site/main\\.tsx$',
          '^src/app/shell/service-worker/worker\\.ts$',
          'live-client\\.ts$',
        ],
      },
      to: {},
    },
    {
      name: 'no-undeclared-packages',
      severity: 'error',
      comment: 'Source may import only the packages that package.json lists.',
      from: { path: '^src/', pathNot: test },
      to: {
        dependencyTypes: ['npm-no-pkg', 'npm-unknown', 'npm-optional', 'npm-peer'],
        dependencyTypesNot: ['type-only'],
        pathNot: '^node_modules/@types/',
      },
    },
    {
      name: 'no-node-in-the-page',
      severity: 'error',
      comment: 'The page runs in a browser.',
      from: { path: '^src/', pathNot: [test, ...inNode] },
      to: { dependencyTypes: ['core'] },
    },
    {
      name: 'no-unresolvable',
      severity: 'error',
      comment: 'This import cannot be resolved.',
      from: {},
      to: { couldNotResolve: true, pathNot: '^virtual:|^mdast$|\\?(raw|url|inline|worker)' },
    },
  ],
  options: {
    doNotFollow: { path: 'node_modules' },
    tsPreCompilationDeps: true,
    tsConfig: { fileName: 'tsconfig.json' },
    enhancedResolveOptions: {
      exportsFields: ['exports'],
      conditionNames: ['import', 'browser', 'default', 'types'],
      extensions: ['.ts', '.tsx', '.mjs', '.js', '.json', '.css', '.md'],
    },
  },
};
