/** The worker of pdf.js, which starts to listen when it is loaded. */
import 'pdfjs-dist/legacy/build/pdf.worker.mjs';
