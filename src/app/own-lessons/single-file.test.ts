import { afterEach, expect, it, vi } from 'vitest';
import { PDF_READER } from '../../playback/links/embedded-source.ts';
import { singleFileWith } from './single-file.ts';

const READER = `<script type="text/plain" id="${PDF_READER}">pdf</script>`;
const TEMPLATE = `default-src 'none'<title>Parley</title><!--lesson-->${READER}<script>app</script>`;
async function exported(
  extras?: Parameters<typeof singleFileWith>[2],
  answer = new Response(TEMPLATE),
): Promise<string> {
  vi.stubGlobal('fetch', () => Promise.resolve(answer));
  return (await singleFileWith('text', '<Q&A> $&', extras)).text();
}
afterEach(() => vi.unstubAllGlobals());

it('escapes the title, and leaves out the PDF reader unless it is needed', async () => {
  const page = await exported();
  expect(page).toContain("default-src 'none'<title>&lt;Q&amp;A&gt; $&amp; · Parley</title>");
  expect(page).toMatch(/<\/script>\s*<script>app<\/script>$/);
  expect(page).not.toContain(PDF_READER);
  expect(await exported({ hasPdf: true, decks: 'DECKS' })).toContain(`DECKS${READER}`);
});

it('lets only a SCORM package connect to its site', async () => {
  expect(await exported({ assignment: 'scorm' })).toContain("default-src 'none'; connect-src 'self'<title>");
});

it('refuses a template that is missing or has no place for the lesson', async () => {
  await expect(exported({}, new Response(TEMPLATE, { status: 404 }))).rejects.toThrow('built without');
  await expect(exported({}, new Response('<meta data-offers-updates>'))).rejects.toThrow('built without');
  await expect(exported({}, new Response('<html>Log in'))).rejects.toThrow('your login has expired');
});
