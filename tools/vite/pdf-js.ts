/** Adapts pdf.js to the content security policy, and packs it for the single file. */
import { build, type Plugin } from 'vite';

const READER = 'src/features/teach/lectures/decks/pdf.ts';

/**
 * Without WebAssembly, pdf.js imports its JPEG 2000 decoder from an address that it computes. This names the module instead, so
 * that it is bundled.
 */
export const jpeg2000Decoder = (): Plugin => ({
  name: 'parley-jpeg-2000',
  transform: {
    filter: { id: /pdfjs-dist\/legacy\/build\/pdf\.worker\.mjs/ },
    handler(code) {
      const computed = /import\(\s*\/\*webpackIgnore: true\*\/\s*\/\*@vite-ignore\*\/\s*path\)/;
      if (!computed.test(code)) this.error('pdf.js loads its JPEG 2000 decoder in another way now');
      return { code: code.replace(computed, "import('../../wasm/openjpeg_nowasm_fallback.js')"), map: null };
    },
  },
});

/** pdf-lib does not declare that its modules have no side effects, so its unused parts would be bundled. */
export const PDF_LIB = /node_modules[/\\]@cantoo[/\\]pdf-lib[/\\]/;

export const usedPartsOfPdfLib = (): Plugin => ({
  name: 'parley-pdf-lib',
  apply: 'build',
  transform: { filter: { id: PDF_LIB }, handler: (code) => ({ code, map: null, moduleSideEffects: false }) },
});

/** Keeps pdf.js out of the single file's program. */
export const withoutPdfReader = (): Plugin => ({
  name: 'parley-without-pdf-reader',
  apply: 'build',
  enforce: 'pre',
  resolveId: {
    filter: { id: /\/pdf\.ts$/ },
    async handler(source, importer) {
      const { id = '' } = (await this.resolve(source, importer, { skipSelf: true })) ?? {};
      return id.endsWith(READER) ? id.replace(/pdf\.ts$/, 'enclosed-pdf.ts') : undefined;
    },
  },
});

/** `pdf.ts` with its worker as one classic script, which `enclosed-pdf.ts` starts. */
export async function pdfReaderScript(root: string, plugins: readonly Plugin[]): Promise<string> {
  // Only code for Node.js and for WebAssembly reads it.
  const transform = { define: { 'import.meta.url': '""' } };
  const built = await build({
    root,
    configFile: false,
    logLevel: 'error',
    publicDir: false,
    plugins: [...plugins, usedPartsOfPdfLib()],
    worker: {
      format: 'iife',
      plugins: () => [jpeg2000Decoder()],
      rolldownOptions: { transform, output: { codeSplitting: false } },
    },
    build: {
      write: false,
      target: 'es2022',
      lib: { entry: READER, name: 'parleyPdf', formats: ['iife'] },
      rolldownOptions: { transform },
    },
  });
  const [result] = Array.isArray(built) ? built : [built];
  const chunk = result && 'output' in result ? result.output.find(({ type }) => type === 'chunk') : undefined;
  if (chunk?.type !== 'chunk') throw new Error('the PDF reader came out as nothing');
  return chunk.code;
}
