/** The static pages of the course together with those of a project. */
import { compileFunction } from 'node:vm';
import type { Protocol } from '../../../engine/protocol.ts';
import { messageOf } from '../../../engine/words.ts';
import type { AddedContent, StaticPage } from '../../../playback/links/static-page.ts';
import { InputError } from '../../../node/command.ts';
import { handlerConsole } from '../../project/handler-console.ts';
import type { Project } from '../../project/project.ts';
import { topicOf } from '../assemble.ts';
import { type FinishedPage, loadRenderer, withImages } from './render.ts';
import { type RenderedPages, stored } from './stored.ts';

const contentOf = (project: Project): AddedContent => ({
  topic: topicOf(project),
  lessons: project.lessons.map(({ lesson }) => lesson),
  protocols: project.protocols.map((protocol) => ({
    id: protocol.id,
    title: protocol.title,
    scenario: protocol.scenario,
    async create(api) {
      // An exercise's file runs in the interpreter, as it does on the site.
      if ('exercise' in protocol) {
        const { containedProtocol } = await import('../../../features/build/node/contained-protocol.ts');
        const { wasmEngine } = await import('../../../features/build/logic/sandbox/wasm-engine.ts');
        return containedProtocol(protocol.exercise, protocol.source, wasmEngine);
      }
      const module = { exports: {} as Record<string, Protocol> };
      const contextExtensions = [{ console: handlerConsole() }];
      Reflect.apply(
        compileFunction(protocol.code, ['module', 'parleyApi'], { contextExtensions }),
        undefined,
        [module, api],
      );
      return module.exports[protocol.exportName]!;
    },
  })),
});

const addedPages = (project: Project): Promise<readonly StaticPage[]> =>
  loadRenderer()
    .addedPages(contentOf(project))
    .catch((error: unknown) => {
      throw new InputError(
        `nothing was written, because ${messageOf(error)}   hint: open it with parley serve`,
      );
    });

export async function pagesWith(project: Project | undefined): Promise<RenderedPages<FinishedPage>> {
  const { css, pages } = JSON.parse(String(stored('pages.json'))) as RenderedPages<FinishedPage>;
  const added =
    project && project.lessons.length + project.protocols.length > 0
      ? await withImages(await addedPages(project), css)
      : [];
  const byPath = new Map([...pages, ...added].map((page) => [page.path, page]));
  return { css, pages: [...byPath.values()] };
}
