/** `parley serve`: serves the course on localhost, with a project that reloads as it changes. */
import { type Command, EXIT, onlyPositional, portOption, SERVE_PORT } from '../../node/command.ts';
import { prebuiltSite } from '../package-files.ts';
import { printProject } from '../project/project.ts';
import { requireFolder } from '../project/sources.ts';
import { watchProject } from '../project/watch.ts';
import { siteWith } from '../site/assemble.ts';
import { withLiveReload, withModulesOf, withoutOfflineCache } from '../site/live.ts';
import { startServer } from '../site/server.ts';

export const serve: Command = {
  usage: `[DIR] [--port N]

Serves the course on localhost.
  DIR        add the lessons and protocols in this folder, and reload when they change
  --port N   default ${SERVE_PORT}; 0 picks a free port`,
  options: { port: 'number' },
  async run(args) {
    const folder = onlyPositional(args, 'folder');
    const port = portOption(args, SERVE_PORT);
    if (folder !== undefined) requireFolder(folder);

    const prebuilt = prebuiltSite();
    let built = prebuilt;
    let site = withoutOfflineCache(folder === undefined ? prebuilt : withLiveReload(prebuilt, ''));
    const { url } = await startServer(port, () => site);
    if (folder !== undefined)
      await watchProject(folder, (project) => {
        const errors = project.errors.map(({ text }) => text).join('\n');
        const previous = built;
        built = siteWith(prebuilt, project);
        site = withoutOfflineCache(withLiveReload(withModulesOf(previous, built), errors));
        printProject(project, url);
        console.log('');
      });
    console.log(`Parley is running at ${url} (press Ctrl+C to stop)`);
    return EXIT.ok;
  },
};
