/** Takes the place of `pdf.ts` in the single file, where pdf.js is a separate element that exports without a PDF leave out. */
import { PDF_READER } from '../../../../playback/links/embedded-source.ts';
import type * as Reader from './pdf.ts';

const globals = globalThis as { parleyPdf?: typeof Reader };

/** The policy allows the element's text as a script by its hash. */
function startReader(): void {
  const textContent = document.querySelector(`script#${PDF_READER}`)?.textContent;
  const script = Object.assign(document.createElement('script'), { textContent });
  document.head.append(script);
  script.remove();
}

function reader(): typeof Reader {
  if (!globals.parleyPdf) startReader();
  if (!globals.parleyPdf) throw Object.assign(new Error('this page has no PDF reader'), { name: 'NoReader' });
  return globals.parleyPdf;
}

export const openPdf: typeof Reader.openPdf = async (...args) => await reader().openPdf(...args);

export const copyPages: typeof Reader.copyPages = async (...args) => await reader().copyPages(...args);
