/** Stands in for pdf.js's worker in the built command. The package's site has that megabyte already. */
import { readdirSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { packagePath } from '../node/files/package-path.ts';

const name = readdirSync(packagePath('dist/assets')).find((file) => /^pdf\.worker-.*\.js$/.test(file));
if (name === undefined) throw new Error('the PDF reader is missing from dist; run npm run build');
await import(pathToFileURL(packagePath(`dist/assets/${name}`)).href);
