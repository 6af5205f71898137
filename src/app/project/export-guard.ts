/** The single-file app has only the built-in protocols, so it cannot play a lesson about a project's protocol. */
import { protocolsNamedIn } from '../../course/lesson/parser/parse.ts';
import { protocols } from '../../protocols/index.ts';
import { loadProject } from './project.ts';

/** Rejects with a message for the user if the lesson needs one of the project's protocols. */
export async function requireBuiltInProtocols(markdown: string): Promise<void> {
  const named = protocolsNamedIn(markdown, { protocols: Object.keys(protocols) });
  const added = (await loadProject())?.protocols.find(({ id }) => named.includes(id));
  if (added)
    throw new Error(
      `${added.title} is not built in, so a single HTML file cannot run this lesson. Share a link to this site instead.`,
    );
}
