/** Serves files from memory. No request reaches the file system. */
import { once } from 'node:events';
import { createServer, type RequestListener, type Server, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { gzipSync } from 'node:zlib';
import { extname } from '../../node/files/paths.ts';
import { InputError } from '../../node/command.ts';
import type { Files } from '../package-files.ts';

const CONTENT_TYPES: Readonly<Record<string, string>> = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.css': 'text/css; charset=utf-8',
  '.json': 'application/json',
  '.svg': 'image/svg+xml',
  '.png': 'image/png',
  '.pdf': 'application/pdf',
  '.woff2': 'font/woff2',
  '.webmanifest': 'application/manifest+json',
};

/** Other names are refused, so that a web page cannot read unpublished lessons by DNS rebinding. */
const LOCAL_HOST = /^(localhost|127\.0\.0\.1)(:\d+)?$/i;

const refuse = (response: ServerResponse, status: number, why: string): void =>
  void response.writeHead(status, { 'content-type': 'text/plain', allow: 'GET, HEAD' }).end(why);

const compressed = new WeakMap<Buffer, Buffer>();

export const fileHandler =
  (files: () => Files): RequestListener =>
  ({ url = '/', method, headers }, response) => {
    if (method !== 'GET' && method !== 'HEAD') return refuse(response, 405, 'Method not allowed.');
    const name = url.split('?')[0]!.replace(/\/$/, '/index.html').slice(1);
    let content = files().get(name);
    if (content === undefined) return refuse(response, 404, 'Not found.');
    if (
      typeof content !== 'string' &&
      /\.(js|css)$/.test(name) &&
      headers['accept-encoding']?.includes('gzip')
    ) {
      if (!compressed.has(content)) compressed.set(content, gzipSync(content));
      content = compressed.get(content);
      response.setHeader('content-encoding', 'gzip');
    }
    response.writeHead(200, {
      'content-type': CONTENT_TYPES[extname(name)] ?? 'application/octet-stream',
      'cache-control': name.startsWith('assets/') ? 'max-age=31536000, immutable' : 'no-store',
      'x-content-type-options': 'nosniff',
      vary: 'accept-encoding',
    });
    response.end(content);
  };

/** Port 0 picks a free port. */
export async function listen(
  port: number,
  host: string,
  handler: RequestListener,
): Promise<{ readonly server: Server; readonly port: number }> {
  const server = createServer(handler);
  await once(server.listen(port, host), 'listening').catch(({ code }: NodeJS.ErrnoException) => {
    if (code === 'EADDRNOTAVAIL' || code === 'ENOTFOUND' || code === 'EAI_AGAIN')
      throw new InputError(`${host} is not an address of this machine; correct or omit --host`);
    throw new InputError(
      `port ${port} ${code === 'EADDRINUSE' ? 'is in use' : `cannot be opened (${code})`}; choose another with --port`,
    );
  });
  return { server, port: (server.address() as AddressInfo).port };
}

/** Serves the files to this machine only. */
export async function startServer(
  wanted: number,
  files: () => Files,
): Promise<{ readonly url: string; readonly server: Server }> {
  const serveFile = fileHandler(files);
  const { server, port } = await listen(wanted, '127.0.0.1', (request, response) => {
    if (LOCAL_HOST.test(request.headers.host ?? '')) serveFile(request, response);
    else refuse(response, 403, 'Open this site as localhost.');
  });
  return { url: `http://localhost:${port}/`, server };
}
