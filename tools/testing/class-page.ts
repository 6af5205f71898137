/** Stands in for the page of a site with a class server. */
import { vi } from 'vitest';
import { OWN_SERVER } from '../../src/playback/links/class-addresses.ts';

export function stubClassPage(server = OWN_SERVER, address = 'https://cs.example/parley/'): void {
  vi.stubGlobal('document', { head: { querySelector: () => ({ content: server }) } });
  vi.stubGlobal('location', new URL(address));
}
