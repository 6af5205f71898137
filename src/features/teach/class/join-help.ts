/** What to check when phones cannot join, or none has. */
import { isLoopback } from '../../../playback/links/class-addresses.ts';
import { separateServer } from '../../../app/shell/class-server.ts';

export interface JoinHelp {
  readonly title: string;
  /** Backticks enclose what is typed in a terminal. */
  readonly checks: readonly string[];
  /** No phone can join, so a QR code would only mislead. */
  readonly isUnreachable: boolean;
}

const unreachable = (...checks: readonly string[]): JoinHelp => ({
  title: 'Phones cannot reach this room',
  checks,
  isUnreachable: true,
});

const unjoined = (...checks: readonly string[]): JoinHelp => ({
  title: 'Nobody has joined yet',
  checks,
  isUnreachable: false,
});

const onlyHere = (address: string): string => `Only this computer can open ${new URL(address).host}.`;

/** `link` is the address in the QR code. */
export function joinHelp(link: string, isUnjoined: boolean): JoinHelp | undefined {
  const server = separateServer();
  if (isLoopback(link))
    return server === undefined
      ? unreachable(
          onlyHere(link),
          'Connect this computer to the students’ network.',
          'If you started `parley class` with `--host` or `--url`, restart it without them. Behind a proxy, give its address with `--url`.',
        )
      : unreachable(onlyHere(link), 'Present from the address at which the site is published.');
  if (server !== undefined && isLoopback(server))
    return unreachable(
      onlyHere(server),
      'Build the site with the server’s public address in `--class-server`.',
    );
  if (!isUnjoined) return undefined;
  const { protocol, port, host } = new URL(link);
  // `parley class` has no TLS of its own, so HTTPS means a server behind a proxy, and not a laptop.
  if (server !== undefined || protocol === 'https:')
    return unjoined(
      `Phones must reach ${[...new Set([host, new URL(server ?? link).host])].join(' and ')}.`,
      'Try the campus Wi-Fi instead of mobile data, or the reverse.',
      ...(server === undefined ? [] : ['If Chrome asks about the local network, choose Allow.']),
    );
  return unjoined(
    'Phones must be on this computer’s Wi-Fi.',
    `Allow port ${port || 80} in its firewall, and turn off any VPN.`,
    'Campus Wi-Fi may keep devices apart. Try a hotspot.',
    'If the terminal lists other addresses, try `--url`.',
  );
}
