import { expect, it } from 'vitest';
import { withClassServer, withoutClassServer } from './class-page.ts';

const page = (sources = '', meta = '') =>
  `<head><meta content="connect-src &#39;self&#39;${sources}; worker-src &#39;self&#39;">${meta}</head>`;
const meta = (content: string) => `<meta name="parley-class" content="${content}">`;

it.each([
  ['https://vote.example/cs/', ' wss://vote.example/cs/socket.io/'],
  ['http://localhost:4290/', ' ws://localhost:4290/socket.io/'],
])('adds only the WebSocket of %s to the policy', (server, source) => {
  expect(withClassServer(page(), server)).toBe(page(source, meta(server)));
});

it('leaves nothing of the server of an earlier build', () => {
  const built = withClassServer(page(), 'https://vote.example/');
  expect([withoutClassServer(built), withClassServer(built)]).toEqual([page(), page('', meta('on'))]);
});

it('fails rather than write a site that cannot connect', () => {
  expect(() => withClassServer('<head></head>', 'https://vote.example/')).toThrow('no connect-src');
});
