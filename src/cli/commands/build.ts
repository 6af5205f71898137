/** `parley build`: writes the course and a project as a static site. */
import { resolve } from '../../node/files/paths.ts';
import { readClassServer, serverReminder } from '../class/address-options.ts';
import { type Command, EXIT, InputError, onlyPositional, UsageError } from '../../node/command.ts';
import { prebuiltSite } from '../package-files.ts';
import { compileInWorker } from '../project/compile-in-worker.ts';
import { printProject, type Project } from '../project/project.ts';
import { requireFolder } from '../project/sources.ts';
import { siteWith } from '../site/assemble.ts';
import { readBaseUrl } from '../site/pages/base-url.ts';
import { pageFiles } from '../site/pages/site-pages.ts';
import { withVoting } from '../site/voting.ts';
import { writeSite } from '../site/write.ts';

export const build: Command = {
  usage: `[DIR] [--out FOLDER] [--base-url URL] [--class-server URL]

Writes the course as a static site. Only unmodified files of an earlier build are replaced.
  DIR              add the lessons and protocols in this folder
  --out FOLDER     where to write; default: site
  --base-url URL   the address it will have, for link previews and a sitemap
  --class-server URL
                   the address of a running parley class, for voting by phone`,
  options: { out: 'string', 'base-url': 'string', 'class-server': 'string' },
  async run(args) {
    const folder = onlyPositional(args, 'folder');
    const out = args.last('out') ?? 'site';
    if (out === '') throw new UsageError('--out needs a value');
    const baseUrl = readBaseUrl(args.last('base-url'));
    const classServer = readClassServer(args.last('class-server'), baseUrl);
    let site = prebuiltSite();
    let added: Project | undefined;
    if (folder !== undefined) {
      requireFolder(folder);
      const project = await compileInWorker(folder, 'students');
      printProject(project);
      if (project.errors.length > 0) {
        console.error('nothing was written');
        return Math.max(...project.errors.map(({ exitCode }) => exitCode));
      }
      // Built sites are not searched for sources, so the next build would silently lose this file.
      const source = [...project.lessons, ...project.protocols].find(({ file }) =>
        resolve(file).startsWith(`${resolve(out)}/`),
      );
      if (source) throw new InputError(`${out} contains ${source.file}; choose a separate folder with --out`);
      site = siteWith(site, project);
      added = project;
    }
    if (classServer !== undefined) site = withVoting(site, classServer);
    const { pagesWith } = await import('../site/pages/project-pages.ts');
    site = new Map([...site, ...pageFiles(site, await pagesWith(added), baseUrl)]);
    writeSite(out, site);
    console.log(`wrote ${site.size} files to ${out}`);
    if (classServer !== undefined) console.log(serverReminder(classServer, baseUrl));
    return EXIT.ok;
  },
};
