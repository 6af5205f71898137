/** Exports the app and one lesson as a single HTML file that works offline. */
import { DECKS_ELEMENT } from '../../course/lecture/encoded-deck.ts';
import { titleIn } from '../../course/lesson/files/title.ts';
import { save } from '../shell/download.ts';
import {
  type AssignmentFormat,
  ELEMENT,
  enclosed,
  PDF_READER,
  PDF_RESOURCES,
} from '../../playback/links/embedded-source.ts';
import { fileName, kilobytes } from './files.ts';
import { loadProject } from '../project/project.ts';
import { isParleyPage } from '../../playback/links/page-marks.ts';

const TEMPLATE_MISSING =
  'This copy of Parley was built without parley.html, which the export needs. Run “npm run build” to create it.';

/** The placeholder that `tools/vite/single-file.ts` leaves for the lesson. */
const PLACE = '<!--lesson-->';

/** Whether this page is the single file itself. */
const isSingle = import.meta.env.MODE === 'single';

/** Downloads the students' copy and returns a status message. Rejects if the template is unavailable. */
export async function exportHtml(markdown: string): Promise<string> {
  if (await loadProject())
    await (await import('../project/export-guard.ts')).requireBuiltInProtocols(markdown);
  const { studentsLesson } = await import('../../stored/lessons/for-students.ts');
  const page = await singleFileWith(await studentsLesson(markdown), titleIn(markdown) ?? 'Untitled');
  const name = fileName(markdown, 'html');
  save(page, name);
  return `${name} (${kilobytes(page.size)} kB) runs from any disk, without a network. It is for students, so it has no speaker notes.`;
}

interface Extras {
  readonly assignment?: AssignmentFormat | undefined;
  /** The HTML of the elements with a lecture's decks and what they need. */
  readonly decks?: string;
  readonly hasPdf?: boolean;
}

function withoutPdfReader(html: string): string {
  const at = html.indexOf(`<script type="text/plain" id="${PDF_READER}">`);
  const end = '</script>';
  const after = html.indexOf(end, at) + end.length;
  // Without the element, the match is this function's own text in the program, which is the last script.
  return at < 0 || !html.includes(end, after) ? html : html.slice(0, at) + html.slice(after);
}

/** Inserts a lesson or lecture into the template. */
export async function singleFileWith(
  markdown: string,
  title: string,
  { assignment, decks = '', hasPdf }: Extras = {},
): Promise<Blob> {
  const program = isSingle ? itself() : await fetched();
  const at = program.indexOf(PLACE);
  if (at < 0) throw new Error(TEMPLATE_MISSING);
  const head = program
    .slice(0, at)
    // A package checks that its LMS can be reached.
    .replace("default-src 'none'", (none) => (assignment === 'scorm' ? `${none}; connect-src 'self'` : none))
    .replace(/<title>[^<]*<\/title>/, () => `<title>${asText(title)} · Parley</title>`);
  const rest = program.slice(at + PLACE.length);
  return new Blob(
    [head, PLACE, enclosed(markdown, assignment), decks, hasPdf ? rest : withoutPdfReader(rest)],
    {
      type: 'text/html;charset=utf-8',
    },
  );
}

/** Fetches the template that is served next to the page. */
async function fetched(): Promise<string> {
  const answer = await fetch('./parley.html').catch(() => undefined);
  if (answer?.status === 404) throw new Error(TEMPLATE_MISSING);
  const template = answer?.ok ? await answer.text() : '';
  if (template.includes(PLACE)) return template;
  // Some hosts answer for a missing file with the home page.
  throw new Error(
    isParleyPage(template)
      ? TEMPLATE_MISSING
      : 'The export needs a file that has not been downloaded yet. Connect to the network, reload in case your login has expired, and try again, or save the lesson as .md.',
  );
}

/** Rebuilds the template from this document by removing runtime changes. */
function itself(): string {
  const page = document.documentElement.cloneNode(true) as HTMLElement;
  for (const { name } of [...page.attributes]) if (name !== 'lang') page.removeAttribute(name);
  page.lang = 'en';
  page.querySelector('#root')?.replaceChildren();
  for (const id of [ELEMENT, DECKS_ELEMENT, PDF_RESOURCES]) page.querySelector(`script#${id}`)?.remove();
  // Chrome's translator adds a style sheet from its own server.
  for (const link of page.querySelectorAll('link[href^="https:"]')) link.remove();
  // Remove dialogs and tooltips.
  for (const child of [...(page.querySelector('body')?.children ?? [])])
    if (child.id !== 'root' && !/^(NOSCRIPT|SCRIPT)$/.test(child.tagName)) child.remove();
  return `<!doctype html>\n${page.outerHTML}\n`;
}

const asText = (text: string): string =>
  text.replace(/[&<>]/g, (character) => ({ '&': '&amp;', '<': '&lt;', '>': '&gt;' })[character] ?? '');
