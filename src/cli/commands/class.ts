/** `parley class`: serves the course to the network, with rooms in which students vote. */
import { homedir } from 'node:os';
import { join } from '../../node/files/paths.ts';
import { CLASS_LIMITS } from '../../features/teach/class/logic/limits.ts';
import { isWildcard, joinRedirect, siteAddresses } from '../../features/teach/class/node/addresses.ts';
import { openMemoryStore } from '../../features/teach/class/node/memory-store.ts';
import { withVoting } from '../site/voting.ts';
import { serveRooms } from '../../features/teach/class/node/sockets.ts';
import { totalsFolder } from '../../features/teach/class/node/totals.ts';
import { StartupError } from '../../features/teach/class/node/startup-error.ts';
import {
  DEFAULT_CLASS_PORT,
  isLoopback,
  JOIN_PAGE,
  lecturerRoute,
} from '../../playback/links/class-addresses.ts';
import { readOrigin } from '../class/address-options.ts';
import { classContent } from '../class/content.ts';
import { newPassword, passwordBeside, readPassword } from '../class/password.ts';
import { privateLecture } from '../class/private-lecture.ts';
import { type Command, EXIT, InputError, portOption, UsageError } from '../../node/command.ts';
import { printable } from '../../node/printable.ts';
import { fileHandler, listen } from '../site/server.ts';

function checkedUrl(option: string, value: string | undefined, scheme: 'http' | 'redis'): string | undefined {
  if (value === undefined || (new RegExp(`^${scheme}s?://[^/]`).test(value) && URL.canParse(value)))
    return value;
  throw new UsageError(`--${option} must be an address that starts with ${scheme}:// or ${scheme}s://`);
}

export const classCommand: Command = {
  usage: `[LECTURE] [DIR] [options]

Serves the course to your network, and lets students vote from their phones.
  LECTURE          present this lecture (.md, .zip or exported .html); only you get its notes
  DIR              add the lessons and protocols in this folder
  --port N         default ${DEFAULT_CLASS_PORT}; 0 picks a free port
  --host ADDRESS   listen only on this address; default 0.0.0.0
  --url URL        the address to show to students; default: this machine's
  --journal FILE   where votes are saved for a restart; default ~/.parley/class-PORT.jsonl
  --redis URL      share rooms with other servers through Redis or Valkey, instead of a journal
  --secret-file FILE
                   ask for the password in this file to open a room, instead of a generated one
  --allow-origin URL
                   accept the site at this address, built with --class-server; may be repeated
  --trust-proxy    take clients' addresses from X-Forwarded-For`,
  options: {
    port: 'number',
    host: 'string',
    url: 'string',
    journal: 'string',
    redis: 'string',
    'secret-file': 'string',
    'allow-origin': 'string',
    'trust-proxy': 'boolean',
  },
  async run(args) {
    const host = args.last('host') ?? '0.0.0.0';
    const publicUrl = checkedUrl('url', args.last('url'), 'http')?.replace(/\/?([?#].*)?$/, '/');
    const redis = checkedUrl('redis', args.last('redis'), 'redis');
    if (redis !== undefined && args.has('journal'))
      throw new UsageError('use --redis or --journal, not both');
    const chosenPassword = args.has('secret-file') ? readPassword(args.last('secret-file')!) : undefined;
    const origins = args.all('allow-origin').map(readOrigin);
    const { site, lecture } = await classContent(args);
    const files = withVoting(site);
    const serveFile = fileHandler(() => files);
    /** It is known once the store is open. A password that the administrator chose is never handed out. */
    let generatedPassword: string | undefined;
    const served =
      lecture && privateLecture(lecture.archive, publicUrl === undefined, serveFile, () => generatedPassword);
    // Listen first: a second server on this port must fail before it touches the journal.
    const { server, port } = await listen(portOption(args, DEFAULT_CLASS_PORT), host, (request, response) => {
      const location = joinRedirect(request.url ?? '', JOIN_PAGE);
      if (location !== undefined) response.writeHead(302, { location }).end();
      else (served?.handler ?? serveFile)(request, response);
    });
    const journal = args.last('journal') ?? join(homedir(), '.parley', `class-${port}.jsonl`);
    const addresses = (): readonly string[] =>
      publicUrl === undefined ? siteAddresses(host, port) : [publicUrl];
    try {
      const backend =
        redis === undefined
          ? { store: await openMemoryStore(journal, CLASS_LIMITS.records) }
          : await (await import('../../features/teach/class/node/redis-store.ts')).openRedis(redis);
      if (chosenPassword === undefined)
        generatedPassword =
          'sharedPassword' in backend ? await backend.sharedPassword(newPassword()) : passwordBeside(journal);
      serveRooms(server, {
        ...backend,
        limits: CLASS_LIMITS,
        url: () => addresses()[0]!,
        trustProxy: args.has('trust-proxy'),
        secret: chosenPassword ?? generatedPassword!,
        origins,
        onRefusedOrigin: (origin) =>
          console.error(
            `refused a page of ${printable(origin.slice(0, 200))}; if that site is yours, name it with --allow-origin`,
          ),
      });
    } catch (error) {
      server.close();
      throw error instanceof StartupError ? new InputError(error.message) : error;
    }
    const [first, ...others] = addresses();
    const local = siteAddresses(isWildcard(host) ? 'localhost' : host, port)[0]!;
    const route = served?.route ?? (generatedPassword === undefined ? '' : lecturerRoute(generatedPassword));
    console.log(`Lecturer: ${publicUrl ?? local}${route}\nStudents: ${first}join`);
    // Over plain HTTP, only the local address works offline.
    if (publicUrl !== undefined) console.log(`On this machine, the lecturer can also use ${local}${route}`);
    if (others.length > 0) console.log(`If phones cannot open it, try --url ${others.join(' or ')}`);
    if (isLoopback(first!))
      console.log('Only this machine can open that address. Check the network, --host and --url.');
    if (origins.length > 0) console.log(`Pages of ${origins.join(' and ')} may use this server.`);
    if (generatedPassword !== undefined)
      console.log(
        `The lecturer's address lets a browser open rooms. Any other asks for this password: ${generatedPassword}`,
      );
    console.log(
      `The lecturer's browser keeps each room's totals, under Teach.${redis === undefined ? ` When a room ends, the phones' totals are also saved in ${totalsFolder(journal)}.` : ''}`,
    );
    if (lecture)
      console.log(`The lecturer's address presents ${lecture.summary} with your notes, so do not share it.`);
    console.log(
      `${lecture ? 'Open it' : "Open the lecturer's address, present a lesson or lecture"}, and press U to open a room. Press Ctrl+C here to stop.`,
    );
    return EXIT.ok;
  },
};
