/** The addresses at which students can reach this machine. */
import { isIPv6 } from 'node:net';
import { networkInterfaces } from 'node:os';

/** Containers, virtual machines and VPNs add interfaces that phones cannot reach. */
const VIRTUAL = /^(docker|br-|bridge|veth|virbr|vmnet|vbox|u?tun|tap|wg|tailscale)/i;

export const isWildcard = (host: string): boolean => host === '0.0.0.0' || host === '::';

/** Where a request for `/join` leads, in any case and with a slash or a query. It is relative, so a proxy may add a prefix. */
export function joinRedirect(url: string, page: string): string | undefined {
  const [, rest] = /^\/join(\/[a-z]*|)(?:\?.*)?$/i.exec(url) ?? [];
  return rest === undefined
    ? undefined
    : `${rest === '' ? './' : '../'}${page}#/join${rest.length > 1 ? rest : ''}`;
}

/** The most likely one is first. */
export function siteAddresses(
  host: string,
  port: number,
  interfaces = networkInterfaces(),
): readonly string[] {
  const external = Object.entries(interfaces)
    .sort(([a], [b]) => Number(VIRTUAL.test(a)) - Number(VIRTUAL.test(b)))
    .flatMap(([, all = []]) => all)
    .filter(
      ({ family, internal, address }) => family === 'IPv4' && !internal && !address.startsWith('169.254.'),
    )
    .map(({ address }) => address);
  const hosts = isWildcard(host)
    ? external.length > 0
      ? external
      : ['localhost']
    : [isIPv6(host) ? `[${host}]` : host];
  return hosts.map((name) => `http://${name}:${port}/`);
}
