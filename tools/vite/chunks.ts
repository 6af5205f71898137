/**
 * Groups modules into chunks. By default, shared code is split into about thirty small files that compress
 * poorly; merged, they are 11 kB smaller (gzip).
 */
import type { Plugin } from 'vite';
import manifest from '../../package.json' with { type: 'json' };
import { pathOfUrl } from '../../src/node/files/paths.ts';
import { reachable } from './module-graph.ts';
import { isWorkerEntry, modulesOfWorkers } from './shared-workers.ts';

/** What a lesson needs, whatever its protocol: the engine, timeline, players and workbench. */
const WORKBENCH = new RegExp(
  [
    '/src/(engine|simulator/timeline)/(?!evidence|waits|highlights|faulty)',
    '/src/simulator/drivers/(run|replay|setup|script)\\.ts',
    '/src/playback/player/(player|clock|cursor|transport|navigation|branching)\\.ts',
    // Small helpers that nearly all protocols use.
    '/src/protocols/kit/(protocol|rule-text|phrases|judging|decided|scenarios|field|client-view-model|reads|members|replicas|options|replica-view-model|client-facts|message-display|fact-claims|client-kinds|leader-phrases|half-quorum)\\.ts',
    // Helpers that only panels use are left to load with the panels.
    '/src/views/shared/(drawing|motion|input|subject|labels)/(?!membership|operation-words|abbreviate|complete-view-model|latest-votes|glide|entrance|kept-messages|Symbols)[\\w-]+\\.ts',
    // Every figure draws messages and nodes.
    '/src/views/shared/(arrows/(Messages|useArrangement|annotations)|partition/cuts|node/(appearance|NodeMark))\\.ts',
    // The ring and the logs share these, and most lessons begin with one of the two.
    '/src/views/(figures/network/(NetworkNode|node-shape)|shared/value/entries)\\.ts',
    '/src/views/ui/(Button|Kbd|Tooltip|icons|clamp|placing|Dialog|Moving|lazy)\\.',
    '/src/app/parts/workbench/(Figure|Workbench|RunFigure|figure-view|partition|lazy-parts|lazy-figure-parts)\\.',
    '/src/app/(shell/(Header|keyboard)|parts/controls/(usePage|shortcuts|LessonMenuItems)|parts/dialogs/PageDialogs|parts/course/progress)\\.',
    '/src/stored/links/open-lesson\\.ts',
    '/src/course/lesson/(lesson|stops|playback/setup|playback/playback|problem)\\.ts',
    '/src/playback/player/lesson-player\\.ts',
    '/src/app/parts/stop/(LessonColumn|ProseView|audience)\\.',
    // Every page loads these as well, and one large file compresses better than two.
    '/src/protocols/index\\.ts',
    '/src/app/(root/App|shell/(address|focus|translation/react-writes))\\.',
    '/node_modules/(zustand|react-dom|scheduler)/',
  ].join('|'),
);

/** The picture of the logs. The table of logs and the legend each use some of it, which would split it into small files. */
const LOGS =
  /\/src\/views\/(shared\/(logs\/(?!SetLines)\w+|value\/useEntryFocus)|figures\/network\/logs\/(Picture|display))\.ts/;

/** What that picture shares with other figures, which must not have to load it. */
const BESIDE_LOGS = /\/src\/views\/(figures\/network\/flights|shared\/partition\/row-cuts)\.ts/;

/** What Raft shares with the exercises and recordings. Apart, these small files compress poorly. */
const RAFT_STATE = /\/src\/protocols\/raft\/(state|facts)\.ts/;

/** Helpers of a few lines that import nothing but the workbench, and that neither a worker nor a lesson's first screen needs. Each would be a file of its own. */
const SMALL_HELPERS = new RegExp(
  [
    '/src/app/([\\w-]+/)+(report-failure|reveal-picture|magnification|listed-step|duration|challenge-list|pace|is-video|words-only|panel-keys|variant|HiddenPicture|useAsync|FileButton|download)\\.ts',
    '/src/(stored/(editions/run-options|ids/positional-ids)|course/lesson/teaching-time)\\.ts',
    '/src/views/(shared/labels/operation-words|ui/(Settled|RoomFor|Select|Switch))\\.ts',
  ].join('|'),
);

/** More of them, apart from those because some figures load those. */
const PAGE_HELPERS = new RegExp(
  [
    '/src/app/shell/(class-password|autosave|backup-reminders|BackupOffer)\\.ts',
    '/src/app/parts/(course/(learning-path|solved-tasks|own-wins)|explanation/moves|presentation/(session-id|sequence)|share/link/CopyField)\\.ts',
    '/src/app/parts/(stop/(useFocusOnProblem|still-views|text-window|OptionRunButton)|workbench/(useTeaching|UndoButtons|rule-effects))\\.ts',
    '/src/app/(learn/(reference/(step-link|article/figure-pictures)|search/pages)|teach/lectures/content/numbering|create/editor/useFileDrop)\\.ts',
    '/src/course/lesson/(budgets|questions|files/action-markdown|playback/(rename-nodes|option-run)|task/task-keys)\\.ts',
    '/src/stored/editions/(releases|errata)\\.ts',
    '/src/playback/(explanation/failure-timeout|links/embedded-source|player/channels)\\.ts',
    '/src/views/(narration/role|panels/(rules/trigger-text|properties/display)|figures/network/Losses|ui/(Segmented|Notice))\\.ts',
  ].join('|'),
);

/** Markdown that is loaded as text. Each folder becomes one chunk, because some hosts limit the number of a site's files. */
const MARKDOWN_SOURCE = /\/(lessons\/[^/]+|lectures)\/[^/]+\.md\?raw$/;

/** The outlines of all releases become one chunk, for the same reason. */
const RELEASED_OUTLINE = /\/editions\/outlines\/\w+\.(steps|demos)\.json$/;

const MANIFEST = pathOfUrl(new URL('../../package.json', import.meta.url));

export function chunks(): Plugin {
  /** The part of the workbench that workers load too. */
  let simulator: ReadonlySet<string> = new Set();
  return {
    name: 'parley-chunks',
    apply: 'build',
    // The site reads only the version from it.
    load: (id) => (id === MANIFEST ? JSON.stringify({ version: manifest.version }) : undefined),
    buildEnd() {
      const inWorkers = modulesOfWorkers(this);
      const workbench = reachable(
        [...this.getModuleIds()].filter((id) => WORKBENCH.test(id)),
        (id) => this.getModuleInfo(id)?.importedIds ?? [],
      );
      simulator = new Set([...workbench].filter((id) => inWorkers.has(id)));
    },
    config: () => ({
      build: {
        rolldownOptions: {
          output: {
            // Short names, because every visitor downloads the list of chunks. The prefix avoids a leading _,
            // which some hosts do not serve.
            chunkFileNames: ({ moduleIds }) =>
              moduleIds.some(isWorkerEntry) ? 'assets/[name]-[hash].js' : 'assets/a[hash:7].js',
            assetFileNames: ({ names: [name = ''] }) =>
              name.endsWith('.css') ? 'assets/a[hash:7].css' : 'assets/[name]-[hash][extname]',
            codeSplitting: {
              groups: [
                { name: 'simulator', test: (id) => simulator.has(id), priority: 1 },
                { name: 'workbench', test: WORKBENCH },
                { name: 'raft-state', test: RAFT_STATE },
                { name: 'flights', test: BESIDE_LOGS },
                { name: 'logs', test: LOGS },
                { name: 'helpers', test: SMALL_HELPERS },
                { name: 'page-helpers', test: PAGE_HELPERS },
                { name: 'outlines', test: RELEASED_OUTLINE },
                { debugName: 'markdown', name: (id) => MARKDOWN_SOURCE.exec(id)?.[1], test: MARKDOWN_SOURCE },
              ],
            },
          },
        },
      },
    }),
  };
}
