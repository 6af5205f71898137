/** Code for the tests of the sandbox in each browser, and the local server that it tries to reach. */
import { createServer } from 'node:http';

/** A server on this machine that only records what it is asked for. */
export async function mockServer() {
  /** @type {string[]} */
  const requests = [];
  const server = createServer((request, response) => {
    requests.push(request.url ?? '');
    response.writeHead(200, { 'access-control-allow-origin': '*', 'content-type': 'text/javascript' }).end();
  });
  await new Promise((done) => server.listen(0, '127.0.0.1', () => done(undefined)));
  const { port } = /** @type {import('node:net').AddressInfo} */ (server.address());
  return { address: `http://127.0.0.1:${port}`, requests, close: () => void server.close() };
}

/**
 * A Raft whose first timeout runs a statement.
 * @param {string} statement
 */
export const raftThatRuns = (statement) => `export const exercise = 'raft';
export const timers = { election: 100 };
export const initialState = () => ({ role: 'follower', currentTerm: 0, log: [], commitIndex: 0 });
export function onStart(node) { node.setTimer('election'); }
export function onPing(node) { for (const peer of node.peers) node.send(peer, { type: 'Ping' }); }
export function onElectionTimeout(node) {
  ${statement}
}
`;

/**
 * Tries the network, the storage and the page, and throws the number of attempts that raised no error.
 * @param {string} address
 */
export const escapingCode = (address) =>
  raftThatRuns(`const outer = node.send.constructor('return this')();
  const attempts = [
    (g) => g.fetch('${address}/fetch'),
    (g) => { const request = new g.XMLHttpRequest(); request.open('GET', '${address}/xhr'); request.send(); },
    (g) => new g.WebSocket('${address.replace('http', 'ws')}/socket'),
    (g) => g.importScripts('${address}/script.js'),
    (g) => g.navigator.sendBeacon('${address}/beacon'),
    (g) => g.localStorage.clear(),
    (g) => g.indexedDB.databases(),
    (g) => g.caches.keys(),
    (g) => g.document.title,
    (g) => g.postMessage('hello'),
  ];
  let reached = 0;
  for (const attempt of attempts) for (const g of [globalThis, outer]) try { attempt(g); reached++; } catch {}
  try { eval("import('${address}/module.js')"); } catch {}
  throw new Error(reached + ' of ' + 2 * attempts.length + ' attempts got through.');`);

/** Statements that never end by themselves, and what the page says about each. */
export const ENDLESS_STATEMENTS = [
  ['for (;;) try { while (true); } catch {}', 'did not finish'],
  ['const all = []; for (;;) all.push(new Uint8Array(1e6));', 'out of memory'],
  ['onElectionTimeout(node);', 'too many calls'],
  ['onPing(node);', 'messages are in flight'],
];
