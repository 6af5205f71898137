/** Chrome asks before a public site connects to a private address, and a refusal looks like an outage. */
import { isLoopback } from '../../../playback/links/class-addresses.ts';
import { separateServer } from '../../../app/shell/class-server.ts';

/** The advice, in Chrome's words. It is empty if the class server sent this page, which then needs no permission. */
export function permissionAdvice(): string {
  const server = separateServer();
  if (server === undefined) return '';
  const [access, setting] = isLoopback(server)
    ? ['other apps and services on this device', 'Apps on device']
    : ['other devices on your local network', 'Local network'];
  return `If Chrome asks to access ${access}, choose Allow. If you have blocked that, allow “${setting}” in this site’s settings.`;
}
